// Routes for reporting sabotage, corroborating a report, and reading reports.
import { Controller, Get, Post } from '@nestjs/common';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Creates,
  Describes,
  ForLinkedPersons,
  Listing,
  notFound,
  Paging,
  parsePeriod,
  PathId,
  Reading,
  Rejects,
  Secrets,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { timeZoneOf } from '../day-counts/index.ts';
import { findSabotageReport, listSabotageReports } from '../defence-log/defence-log.queries.ts';
import { defenceLogView } from '../defence-log/defence-log.view.ts';
import { reportPage, reportRow, SabotageListing } from './sabotage.schemas.ts';
import { AddSabotageEvidence, CorroborateSabotage, DeclineToCorroborate, ReportSabotage } from './sabotage.commands.ts';

@Controller('sabotage')
export class SabotageController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly secrets: Secrets,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Report sabotage at a place or a facility',
    'Members only. Upload any files with `POST /evidence` first. The statement is stored encrypted. Next, other ' +
      'members confirm the report with `POST /sabotage/{sabotage}/corroborations`. Reporting also opens an ' +
      'incident or joins one, but the response lists only the events for the report and any new place.',
  )
  @Creates()
  @Rejects('MayNotReport', 'NeedsOnePlace', 'NoSuchSite', 'NotAFacility', 'EvidenceNotFiled', 'NotYetHappened')
  async report(@Command(ReportSabotage) command: ReportSabotage, @Acting() acting: Acting) {
    const done = await this.commands.run(command, acting);
    // Leave out the alarm, which comes last, because existing API clients expect the report to be the only event.
    return Object.assign(done, { events: done.events.slice(0, -1) });
  }

  @Post(':sabotage/evidence')
  @ForLinkedPersons()
  @Describes(
    'Add evidence to a sabotage report',
    'For the reporter and those who corroborated it. Upload the files with `POST /evidence` first.',
  )
  @Rejects(
    'MayNotReport',
    'NoSuchReport',
    'NotAWitness',
    'EvidenceNotFiled',
    'EvidenceAttachedAlready',
    'TooMuchEvidence',
  )
  addEvidence(@Command(AddSabotageEvidence) command: AddSabotageEvidence, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sabotage/corroborations')
  @ForLinkedPersons()
  @Describes(
    'Corroborate a sabotage report',
    'Any member but the reporter can do this once. Enough corroborations confirm the report.',
  )
  @Rejects('MayNotReport', 'NoSuchReport', 'OwnReport', 'CorroboratedAlready', 'SabotageConfirmedAlready')
  corroborate(@Command(CorroborateSabotage) command: CorroborateSabotage, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':sabotage/saw-nothing')
  @ForLinkedPersons()
  @Describes(
    'Say that you did not witness the reported sabotage',
    'The report is removed from your tasks, but you can still corroborate it later. Only you and auditors see ' +
      'this event.',
  )
  @Rejects(
    'MayNotReport',
    'NoSuchReport',
    'OwnReport',
    'CorroboratedAlready',
    'SabotageConfirmedAlready',
    'DeclinedAlready',
  )
  decline(@Command(DeclineToCorroborate) command: DeclineToCorroborate, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes(
    'List sabotage reports',
    'Newest first. For members and the facility’s representatives. With `from` or `to`, reports are selected and ' +
      'ordered by the day on which the sabotage happened.',
  )
  @Answers('SabotageReport', reportRow, 'page')
  @Rejects('InvalidDay', 'PeriodEndsBeforeStart')
  async list(
    @Reading() at: Reading,
    @Listing(SabotageListing) { cursor, ...filter }: SabotageListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    const period = parsePeriod(filter, timeZoneOf(tables));
    return answer(position, listSabotageReports(tables, viewer, this.secrets, { ...filter, period, after: cursor }));
  }

  @Get(':sabotage')
  @ForLinkedPersons()
  @Describes('Get a sabotage report, with its corroborations')
  @Answers('SabotageReportDetail', reportPage)
  async one(
    @PathId('sabotage') sabotage: string,
    @Reading() at: Reading,
    @Listing(Paging) { cursor, limit }: Paging,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    return answer(
      position,
      findSabotageReport(tables, viewer, this.secrets, sabotage, { after: cursor, limit }) ??
        notFound('sabotage', sabotage),
    );
  }
}
