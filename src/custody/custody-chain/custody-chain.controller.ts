// The route that says who held a lot, and under which rules.
import { Controller, Get } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { Names } from '#community/directory/names.service.ts';
import {
  Answers,
  Describes,
  ForLinkedPersons,
  Listing,
  LogReader,
  malformedField,
  momentOf,
  notFound,
  parseDay,
  PathId,
  Reading,
  Rejects,
  ServiceClock,
  Viewing,
  Views,
} from '#http';
import { boundsOfDay, instantOf, type Viewer } from '#kernel';
import { readTimeZone } from '../ledger/calendar.rows.ts';
import { findLotUnchecked } from '../material-custody/lots.queries.ts';
import type { CustodyTables } from '../material-custody/material-custody.queries.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { listAncestry } from './ancestry.ts';
import { ChainQuery, NAMED, SPAN } from './custody-chain.schemas.ts';
import { CustodyChains } from './custody-chain.service.ts';
import { isDuring, type Span } from './custody-chain.ts';

@Controller('lots/:lot/custody')
export class CustodyChainController {
  constructor(
    private readonly views: Views,
    private readonly names: Names,
    private readonly chains: CustodyChains,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
  ) {}

  @Get()
  @ForLinkedPersons()
  @Describes(
    'Get a lot’s chain of custody: who held it, when, and under which rules',
    'For members and auditors. Oldest first, without cancelled sales. No span covers a time when the lot was empty, ' +
      'and a load that was struck out has none. `on` asks for a day as we ' +
      'know it now, and with `asOf` as it was known then. If the lot had not been split off by then, its heap answers.',
  )
  @Answers('CustodySpan', SPAN, 'page')
  @Rejects('MembersOnly', 'InvalidDay')
  async read(
    @PathId('lot') id: string,
    @Reading() at: Reading,
    @Listing(ChainQuery) { on }: ChainQuery,
    @Viewing() viewer: Viewer,
  ) {
    assertMembersOnly(viewer);
    const { position, tables } = await this.views.read(materialCustodyView, at);
    const isAsked = await this.createDayFilter(on, at, position);
    const lot = findLotUnchecked(tables, id) ? id : await this.findHeapOf(id, tables);
    const spans = await this.chains.read(lot, position, viewer);
    return this.names.answerPage(position, viewer, NAMED, { rows: spans.filter(isAsked) });
  }

  /** @throws Rejection InvalidDay, or MalformedRequest for a day of which nothing is known */
  private async createDayFilter(
    on: string | undefined,
    at: Reading,
    position: number,
  ): Promise<(span: Span) => boolean> {
    const timeZone = readTimeZone((await this.chains.readTables(position)).ledger);
    const day = parseDay('on', on, timeZone);
    if (day === undefined) return () => true;
    const { start, end } = boundsOfDay(day, timeZone);
    if (instantOf(start) > momentOf(at, this.log, this.clock))
      throw malformedField('on', 'on must not be later than today, or than the day of asOf');
    return (span) => isDuring(span, instantOf(start), instantOf(end));
  }

  /** The lot that held a part's material at an earlier log position. @throws Rejection NotFound */
  private async findHeapOf(part: string, then: CustodyTables): Promise<string> {
    const { position } = await this.views.read(materialCustodyView);
    const ancestry = [...listAncestry(await this.chains.readTables(position), part)];
    return ancestry.find(({ lot }) => findLotUnchecked(then, lot))?.lot ?? notFound('lot', part);
  }
}
