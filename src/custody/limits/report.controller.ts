// API routes for the reports that clauses require.
import { Controller, Get, Post } from '@nestjs/common';
import { IsUUID, Matches } from 'class-validator';
import type { Viewer } from '#kernel';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  Listing,
  Paging,
  Reading,
  Rejects,
  rowOf,
  Viewing,
  Views,
} from '#http';
import { Doc, Optional } from '#validation';
import { listDueReports, listFiledReports } from './accounts.queries.ts';
import { accountsView } from './accounts.view.ts';
import { MATERIAL_CODE } from '../lot-state/material-code.commands.ts';
import { FileReport } from './report.commands.ts';
import { DUTY_COLUMNS } from './report.schemas.ts';

class ReportListing extends Paging {
  @Doc('Only reports from the party with this id.')
  @Optional()
  @IsUUID()
  readonly party?: string;

  @Doc('Only reports required by the protocol with this code.')
  @Optional()
  @Matches(MATERIAL_CODE)
  readonly protocol?: string;

  @Doc('Only reports required by the clause with this id.')
  @Optional()
  @Matches(MATERIAL_CODE)
  readonly clause?: string;
}

const MAX_DUE = 500;
const report = rowOf(accountsView.tables.report, {
  by: { format: 'uuid', description: 'Id of the person who filed the report.' },
  late: 'Whether it was filed after its deadline.',
  statement: 'The text of the report.',
  at: 'When the report was filed.',
  key: 'A unique key for this row.',
});
const duty = rowOf(accountsView.tables.duty, DUTY_COLUMNS);

@Controller('reports')
export class ReportController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'File a report that a clause requires',
    'Report for yourself, or for a party you represent in transfers. Keepers report for facilities, and for outside parties without a representative. The next reporting period starts from this report.',
  )
  @Rejects('NotTheParty', 'InAnotherName', 'NothingToReport')
  file(@Command(FileReport) command: FileReport, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List the reports filed under a clause',
    'Newest first. Members see them all. Others see those of the parties they represent.',
  )
  @Answers('Report', report, 'page')
  async list(
    @Reading() at: Reading,
    @Listing(ReportListing) { cursor, ...filter }: ReportListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(accountsView, at);
    return answer(position, listFiledReports(tables, viewer, { ...filter, after: cursor }));
  }

  @Get('due')
  @ForLinkedPersons()
  @Describes(
    'List the reports that are due',
    'Overdue ones first, up to 500. Members see them all. Others see those of the parties they represent.',
  )
  @Answers('DueReport', duty, 'page')
  async due(@Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(accountsView, at);
    return answer(position, { rows: listDueReports(tables, viewer, MAX_DUE) });
  }
}
