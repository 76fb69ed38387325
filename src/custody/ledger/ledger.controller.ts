// API routes for tracing lots, reading the ledger and exporting histories.
import { Controller, Get, Res } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { IntersectionType, PickType } from '@nestjs/mapped-types';
import { Type } from 'class-transformer';
import { IsIn, IsInt, IsString, IsUUID, Min } from 'class-validator';
import type { Unit, Viewer } from '#kernel';
import {
  Answers,
  Describes,
  Downloads,
  ForLinkedPersons,
  runInSteps,
  Listing,
  LogReader,
  momentOf,
  notFound,
  Paging,
  parsePeriod,
  PathId,
  PeriodQuery,
  PublicUrl,
  Reading,
  Rejects,
  ServiceClock,
  timeDependentAnswer,
  Viewing,
  Views,
} from '#http';
import { Names } from '#community/directory/names.service.ts';
import type { RequestedPage } from '#runtime';
import { Doc, DocsFrom, Optional, IsInstant } from '#validation';
import { IsMaterialCode } from '../lot-state/material-code.commands.ts';
import { readTimeZone } from './calendar.rows.ts';
import { epcisDocument } from './epcis.ts';
import { FIGURE_UNITS, MATERIAL_MEASURES, type MaterialMeasure } from './figures.ts';
import { listLedgerEntries, listLedgerAccounts, collectAllPages, type EntryFilter } from './ledger.queries.ts';
import { ACCOUNT, ENTRY, ENTRY_PARTIES, EPCIS, TRACE } from './ledger.schemas.ts';
import { ledgerView } from './ledger.view.ts';
import { listMovements } from './movements.queries.ts';
import { ledgerRejections } from './rejections.ts';
import { traceLot } from './trace.ts';

class LedgerListing extends Paging {
  @Doc('Only the material with this code.')
  @Optional()
  @IsMaterialCode()
  readonly material?: string;

  @Doc('Only the accounts of the owner with this id.')
  @Optional()
  @IsUUID()
  readonly owner?: string;
}

@DocsFrom(Paging, PeriodQuery)
class MovementListing extends IntersectionType(Paging, PeriodQuery) {
  @Doc(
    'Only what counts towards this figure of `/series`. The rows’ `counted` amounts add up to it. ' +
      '`inStock` lists everything that changed the stock up to `to`, whatever `from` is.',
  )
  @Optional()
  @IsIn(MATERIAL_MEASURES)
  readonly measure?: MaterialMeasure;

  @Doc('Only kilograms, litres or pieces.')
  @Optional()
  @IsIn(FIGURE_UNITS)
  readonly unit?: Unit;

  @Doc('Only the material with this code.')
  @Optional()
  @IsMaterialCode()
  readonly material?: string;

  @Doc('Only the materials with these codes, separated by commas. `material` replaces it.')
  @Optional()
  @IsString()
  readonly materials?: string;

  @Doc('Only the entries of the lot with this id.')
  @Optional()
  @IsUUID()
  readonly lot?: string;

  @Doc(
    'Only entries that name the party with this id as an owner or holder. For `passedOn`, `received` and `wentOut`, the outside party.',
  )
  @Optional()
  @IsUUID()
  readonly party?: string;

  @Doc('Only entries after this log position.')
  @Optional()
  @Type(() => Number)
  @IsInt()
  @Min(0)
  readonly after?: number;

  @Doc('Only entries that happened at or after this time, and their corrections.')
  @Optional()
  @IsInstant()
  readonly since?: string;

  @Doc('Only entries that happened before this time, and their corrections.')
  @Optional()
  @IsInstant()
  readonly until?: string;

  @Doc(
    'Only entries that happened by this time, and their corrections. With `after`, what has changed that moment. With `lot`, only late entries and corrections.',
  )
  @Optional()
  @IsInstant()
  readonly before?: string;
}

@DocsFrom(MovementListing)
class HistoryPart extends PickType(MovementListing, ['after'] as const) {}

/** An EPCIS document with more entries than this is a large download. */
const MAX_SMALL_ENTRIES = 2_000;
const MAX_ENTRIES = 20_000;

const AS_EPCIS =
  'Members see every entry, and others those that name them. Splits, merges and runs are transformation ' +
  'events. A correction adds or deletes the difference, and its `biolithic:corrects` is the ' +
  '`biolithic:position` of the corrected event. If there is no entry that you may see, the response is 404.';

@Controller()
export class LedgerController {
  constructor(
    private readonly views: Views,
    private readonly downloads: Downloads,
    private readonly names: Names,
    private readonly publicUrl: PublicUrl,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Get('lots/:lot/trace')
  @ForLinkedPersons()
  @Describes(
    'Trace where a lot came from, and where it went',
    'Covers everything that was ever in the lot. Material that leaves a lot is taken to come proportionally from ' +
      'everything in it at that moment. Runs pass material on in proportion to mass. Outsiders see only the period ' +
      'in which they owned or held it.',
  )
  @Answers('LotTrace', TRACE)
  @Rejects('TraceTooLarge')
  async trace(@PathId('lot') lot: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    const { position, tables } = await this.views.read(ledgerView, at);
    return timeDependentAnswer(position, (await runInSteps(traceLot(tables, viewer, lot))) ?? notFound('lot', lot));
  }

  @Get('ledger')
  @ForLinkedPersons()
  @Describes(
    'Get the ledger’s balance by material, owner and unit',
    'The books add up when intake + found + received + made = held + used + disposed + given + lost + taken. ' +
      'Members see every account, and others their own.',
  )
  @Answers('LedgerAccount', ACCOUNT, 'page')
  async accounts(
    @Reading() at: Reading,
    @Listing(LedgerListing) { cursor, ...filter }: LedgerListing,
    @Viewing() viewer: Viewer,
  ) {
    const { position, tables } = await this.views.read(ledgerView, at);
    return this.names.answerPage(
      position,
      viewer,
      ['owner'],
      listLedgerAccounts(tables, viewer, { ...filter, after: cursor }),
    );
  }

  @Get('movements')
  @ForLinkedPersons()
  @Describes(
    'List changes to lots’ quantities, owners, holders and places',
    'Newest first. With `from`, `to` or `measure`, they are ordered by `day`, latest first. A split or merge has ' +
      'an entry for each of its two lots. With `measure`, a correction has a row for each amount that it counts. ' +
      'Members see every entry, and others those that name them.',
  )
  @Answers('Movement', ENTRY, 'page')
  @Rejects('InvalidDay', 'PeriodEndsBeforeStart')
  async movements(
    @Reading() at: Reading,
    @Listing(MovementListing) listing: MovementListing,
    @Viewing() viewer: Viewer,
  ) {
    const { cursor, after, ...filter } = listing;
    const { position, tables } = await this.views.read(ledgerView, at);
    const period = parsePeriod(listing, readTimeZone(tables));
    const materials = listing.materials?.split(',');
    const page = listMovements(tables, viewer, { ...filter, materials, period, after: cursor, afterPosition: after });
    return this.names.answerPage(position, viewer, ENTRY_PARTIES, page);
  }

  @Get('lots/:lot/epcis')
  @ForLinkedPersons()
  @Describes('Export a lot’s history as EPCIS 2.0', AS_EPCIS)
  @Answers('EpcisDocument', EPCIS)
  @Rejects('HistoryTooLong', 'TooManyDownloads')
  ofLot(
    @PathId('lot') lot: string,
    @Reading() at: Reading,
    @Listing(HistoryPart) part: HistoryPart,
    @Viewing() viewer: Viewer,
    @Res({ passthrough: true }) reply: FastifyReply,
  ) {
    return this.exportHistory({ lot }, part, at, viewer, reply);
  }

  @Get('parties/:party/epcis')
  @ForLinkedPersons()
  @Describes('Export the history of everything a party has owned or held as EPCIS 2.0', AS_EPCIS)
  @Answers('EpcisDocument', EPCIS)
  @Rejects('HistoryTooLong', 'TooManyDownloads')
  ofParty(
    @PathId('party') party: string,
    @Reading() at: Reading,
    @Listing(HistoryPart) part: HistoryPart,
    @Viewing() viewer: Viewer,
    @Res({ passthrough: true }) reply: FastifyReply,
  ) {
    return this.exportHistory({ party }, part, at, viewer, reply);
  }

  private async exportHistory(
    filter: EntryFilter,
    { after = 0 }: HistoryPart,
    at: Reading,
    viewer: Viewer,
    reply: FastifyReply,
  ) {
    const { position, tables } = await this.views.read(ledgerView, at);
    const { rows, next } = listLedgerEntries(tables, viewer, filter);
    if (rows.length === 0 && next === undefined) notFound('history', filter.lot ?? filter.party ?? '');
    const timeZone = readTimeZone(tables);
    const publisher = { url: this.publicUrl.url, timeZone, now: momentOf(at, this.log, this.clock) };
    const readPage = (page: RequestedPage) =>
      listLedgerEntries(tables, viewer, { ...filter, afterPosition: after, ...page });
    const document = await this.downloads.make(reply, async ({ pause, takeTurn }) => {
      let entries = await runInSteps(collectAllPages(readPage, MAX_SMALL_ENTRIES), pause);
      if (entries.length > MAX_SMALL_ENTRIES) {
        await takeTurn();
        entries = await runInSteps(collectAllPages(readPage, MAX_ENTRIES), pause);
      }
      if (entries.length > MAX_ENTRIES) throw ledgerRejections.HistoryTooLong();
      return runInSteps(epcisDocument(tables, viewer, entries, after, publisher), pause);
    });
    return timeDependentAnswer(position, document);
  }
}
