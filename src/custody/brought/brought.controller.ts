// API routes for who brought what.
import { Controller, Get, Put } from '@nestjs/common';
import { IntersectionType } from '@nestjs/mapped-types';
import { IsIn, IsString, IsUUID } from 'class-validator';
import { assertMembersOnly } from '#community';
import { Names } from '#community/directory/names.service.ts';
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
  parsePeriod,
  PeriodQuery,
  Reading,
  Rejects,
  runInSteps,
  Viewing,
  Views,
} from '#http';
import type { Unit, Viewer } from '#kernel';
import { Doc, DocsFrom, Optional } from '#validation';
import { FIGURE_UNITS } from '../ledger/figures.ts';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';
import { CorrectBringer } from './bringer.commands.ts';
import { listLoads, sumBrought } from './brought.queries.ts';
import { BROUGHT, LOAD, LOAD_PARTIES } from './brought.schemas.ts';
import { broughtView, CALENDAR } from './brought.view.ts';

@DocsFrom(Paging, PeriodQuery)
class LoadListing extends IntersectionType(Paging, PeriodQuery) {
  @Doc('Only the loads of the member with this id.')
  @Optional()
  @IsUUID()
  readonly member?: string;

  @Doc('Only the loads from this source, in any spelling, that name no member. `member` replaces it.')
  @Optional()
  @IsString()
  readonly source?: string;

  @Doc('Only the material with this code.')
  @Optional()
  @IsMaterialCode()
  readonly material?: string;

  @Doc('Only kilograms, litres or pieces.')
  @Optional()
  @IsIn(FIGURE_UNITS)
  readonly unit?: Unit;
}

@Controller()
export class BroughtController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
  ) {}

  @Get('brought')
  @ForLinkedPersons()
  @Describes(
    'Get what each member or source brought in a period',
    'For members. The sums add up to `takenIn`, so they leave out loads that an outside party owned when they came. ' +
      'Without `from` and `to`, they cover all time.',
  )
  @Answers('Brought', BROUGHT)
  @Rejects('MembersOnly', 'InvalidDay', 'PeriodEndsBeforeStart')
  async sums(@Reading() at: Reading, @Listing(PeriodQuery) query: PeriodQuery, @Viewing() viewer: Viewer) {
    const { position, tables, period } = await this.read(at, query, viewer);
    const addNames = await this.names.createNameAdder(position, viewer, ['member']);
    const sums = (await runInSteps(sumBrought(tables, period))).map(addNames);
    return answer(position, { sums });
  }

  @Get('brought/loads')
  @ForLinkedPersons()
  @Describes('List the loads that `/brought` adds up', 'For members. Latest first, without those that were struck out.')
  @Answers('BroughtLoad', LOAD, 'page')
  @Rejects('MembersOnly', 'InvalidDay', 'PeriodEndsBeforeStart')
  async loads(@Reading() at: Reading, @Listing(LoadListing) query: LoadListing, @Viewing() viewer: Viewer) {
    const { position, tables, period } = await this.read(at, query, viewer);
    const page = await runInSteps(listLoads(tables, { ...query, period, after: query.cursor }));
    return this.names.answerPage(position, viewer, LOAD_PARTIES, page);
  }

  @Put('lots/:lot/bringer')
  @ForLinkedPersons()
  @Describes('Correct who brought a load', 'For keepers. It works on any load, and changes neither owner nor holder.')
  @Rejects('MayNotCorrectBringer', 'NoSuchLoad', 'BringerNotAMember', 'BringerUnchanged')
  correct(@Command(CorrectBringer) command: CorrectBringer, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  private async read(at: Reading, query: PeriodQuery, viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(broughtView, at);
    return { position, tables, period: parsePeriod(query, tables.calendar.get(CALENDAR)?.timeZone ?? 'UTC') };
  }
}
