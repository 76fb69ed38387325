// API routes for paydays.
import { Controller, Get, Post } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { Names } from '#community/directory/names.service.ts';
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
  LogReader,
  momentOf,
  notFound,
  Paging,
  PathId,
  Reading,
  Rejects,
  Secrets,
  timeDependentAnswer,
  Viewing,
  Views,
  ServiceClock,
} from '#http';
import type { Viewer } from '#kernel';
import { toListOptions } from '#runtime';
import { showSettlement } from './debts/settlements.schemas.ts';
import { listOpenSettlements, listSettlementsOf, settlementsView } from './debts/settlements.view.ts';
import { workOutPayday } from './next-payday.ts';
import type { ReadView } from './view-reader.ts';
import { OpenPaydays, RecordPayday, StrikeOutPayday } from './payday.commands.ts';
import { NEXT_PAYDAY, parseChoices, PAYDAY, PAYDAY_DETAIL, PreviewQuery } from './paydays.schemas.ts';
import { listStatements, paydaysView } from './paydays.view.ts';

const WRONG_PRICES = ['PricesNotUsed', 'PriceForUnknownMaterial', 'PriceStatedTwice'] as const;
const WORKING_OUT = ['AmountNotPayable', 'CostsExceedSales', 'NothingToShareAmong', ...WRONG_PRICES] as const;

@Controller('paydays')
export class PaydaysController {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly names: Names,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
    private readonly secrets: Secrets,
  ) {}

  @Get('next')
  @ForLinkedPersons()
  @Describes('Preview the next payday', 'For members. Who gets what since the last payday. Nothing is stored.')
  @Answers('NextPayday', NEXT_PAYDAY)
  @Rejects('MembersOnly', ...WORKING_OUT)
  async next(@Reading() at: Reading, @Listing(PreviewQuery) query: PreviewQuery, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position } = await this.views.read(paydaysView, at);
    const read: ReadView = async (view, asOf) => (await this.views.read(view, { asOf, waitFor: asOf })).tables;
    const now = momentOf(at, this.log, this.clock);
    const {
      terms,
      totals,
      changes = [],
      statements,
      settled,
    } = await workOutPayday(read, position, now, parseChoices(query));
    const addNames = await this.names.createNameAdder(position, viewer, ['member']);
    const open = listOpenSettlements(await read(settlementsView, position), settled);
    const settlements = open.map((row) => showSettlement(row, this.secrets));
    return timeDependentAnswer(position, { terms, totals, changes, statements: statements.map(addNames), settlements });
  }

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Record a payday',
    'For keepers. With the preview’s `until` and the same choices, it has the same amounts.',
  )
  @Creates()
  @Rejects(
    'MayNotRecordPayday',
    'PaydayOutdated',
    'SettlementWaits',
    'NothingToPay',
    'AmountNeeded',
    'PriceNeeded',
    ...WORKING_OUT,
  )
  record(@Command(RecordPayday) command: RecordPayday, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post('opening')
  @ForLinkedPersons()
  @Describes(
    'State what was paid before the first payday',
    'For keepers. Without this, the first payday pays everything since the books began.',
  )
  @Creates()
  @Rejects('MayNotRecordPayday', 'PaydaysHaveBegun', 'PaidUntilFuture')
  open(@Command(OpenPaydays) command: OpenPaydays, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Post(':payday/cancellation')
  @ForLinkedPersons()
  @Describes('Strike out the latest payday', 'For keepers. What it covered is due again.')
  @Rejects('MayNotRecordPayday', 'PaydayNotLatest')
  strikeOut(@Command(StrikeOutPayday) command: StrikeOutPayday, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List paydays', 'For members. The newest first, with those that were struck out.')
  @Answers('Payday', PAYDAY, 'page')
  @Rejects('MembersOnly')
  async list(@Reading() at: Reading, @Listing(Paging) paging: Paging, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(paydaysView, at);
    return answer(position, tables.payday.list({ ...toListOptions(paging), order: 'newest' }));
  }

  @Get(':payday')
  @ForLinkedPersons()
  @Describes('Get a payday, with its statements', 'For members.')
  @Answers('PaydayDetail', PAYDAY_DETAIL)
  @Rejects('MembersOnly')
  async one(@PathId('payday', 'The payday’s id.') id: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(paydaysView, at);
    const payday = tables.payday.get(id) ?? notFound('payday', id);
    const addNames = await this.names.createNameAdder(position, viewer, ['member']);
    const debts = await this.views.read(settlementsView, { asOf: position, waitFor: position });
    const settlements = listSettlementsOf(debts.tables, id).map((row) => showSettlement(row, this.secrets));
    return answer(position, { ...payday, statements: listStatements(tables, id).map(addNames), settlements });
  }
}
