// Stock count pages: choose a place, fill in its count sheet, and compare the result with the recorded stock.
import { randomUUID } from 'node:crypto';
import { Controller } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import type { LoanTables } from '#custody/loans/loans.queries.ts';
import { loansView } from '#custody/loans/loans.view.ts';
import { ConfirmCountedLot, DismissCountedLot } from '#custody/counts/count.commands.ts';
import { countById, listVisibleCounts, lotsAt, withOtherSheets, type Count } from '#custody/counts';
import { stockCountsView } from '#custody/counts/counts.view.ts';
import type { Comparison } from '#custody/counts/count.events.ts';
import { heapsView, isMixed } from '#custody/heaps';
import {
  viewerActsFor,
  materialCustodyView,
  membersAnd,
  movementRejections,
  redactLot,
  type CustodyTables,
  type LotRow,
} from '#custody';
import { Acting, Command, ForLinkedPersons, LogReader, notFound, SeeOther, Views, type Html } from '#http';
import { instantOf, maySee, msOf, subtract } from '#kernel';
import { CommandExecutor } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import { parseLocalTime } from '#web/formats.ts';
import type { Visit } from '#web/visit.ts';
import { loadEmptiedHeaps } from '../heaps/emptied.ts';
import { placeOptions } from '../lots/place-options.ts';
import { pathAfterSheet, toCountPlaceCommand, FilledCount } from './count.form.ts';
import { CountPage, type Preview } from './count.page.tsx';
import { CountsPage } from './counts.page.tsx';
import { isOwnWaiting, isSecondFor } from './may-confirm.ts';
import { SheetPage } from './sheet.page.tsx';

/** The time of the count in epoch ms: the time that the user entered, or else when the sheet was first opened. */
function timeOfCount({ refused, query, community, say }: Visit): number {
  const begun = refused?.typed.get('occurredAt') ?? query['occurredAt'];
  if (begun !== undefined) return Math.min(Date.parse(begun) || say.now, say.now);
  const stated = parseLocalTime(query['when'] ?? '', community?.timeZone ?? 'UTC') ?? say.now;
  if (stated > say.now) throw movementRejections.NotHappenedYet();
  return stated;
}

/** The community holds such a lot in trust, but only on paper: its borrower has left or is suspended, and still has it. */
const isStillBorrowed = ({ loan }: LoanTables, { key, inTrustFor }: LotRow): boolean =>
  inTrustFor !== null && loan.get(key)?.borrower === inTrustFor;

/** A heap that was typed and emptied after the time of a count is in the stock neither of then nor of now. */
async function loadEmptiedSince(visit: Visit, { key, name }: Parameters<typeof lotsAt>[1], time: number) {
  const party = (await visit.read(materialCustodyView)).place.get(key)?.party;
  const emptied = await loadEmptiedHeaps(visit, [party ?? [], visit.community?.community ?? []].flat());
  return emptied.filter(
    ({ place, location, emptiedAt }) => (place === null ? location === name : place === key) && msOf(emptiedAt) >= time,
  );
}

/** The lots that the reader can count, without duplicates. */
async function findCountableLots(
  visit: Visit,
  books: readonly CustodyTables[],
  place: Parameters<typeof lotsAt>[1],
  time: number,
): Promise<LotRow[]> {
  const loans = await visit.read(loansView);
  const there = books.flatMap((tables) => [...lotsAt(tables, place)]);
  const lots = new Map([...there, ...(await loadEmptiedSince(visit, place, time))].map((lot) => [lot.key, lot]));
  const custody = await visit.read(materialCustodyView);
  return [...lots.values()]
    .filter((lot) => viewerActsFor(visit, lot.custodian, 'transfers') && !isStillBorrowed(loans, lot))
    .map((lot) => redactLot(custody, visit.viewer, lot));
}

async function loadCountWithAllSheets(visit: Visit, id: string): Promise<Count | undefined> {
  const tables = await visit.read(stockCountsView);
  const count = countById(tables, visit.viewer, id);
  return count && withOtherSheets(tables, count);
}

@Controller('counts')
export class StockCountPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly modules: ModuleRef,
  ) {}

  @Page('')
  async counts(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const { rows, next } = listVisibleCounts(await visit.read(stockCountsView), visit.viewer, {
      after: visit.query['cursor'] || undefined,
      limit: 20,
    });
    const places = placeOptions(visit, await visit.read(materialCustodyView), visit.community?.community);
    return this.pages.show(visit, {
      title: visit.words.custody.counts.title,
      main: CountsPage({ visit, places, rows, next }),
    });
  }

  @Page('new')
  async sheet(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { refused, query, viewer } = visit;
    const tables = await visit.read(materialCustodyView);
    const place = tables.place.get(refused?.typed.get('place') ?? query['place'] ?? '');
    if (!place || !maySee(viewer, membersAnd(place.party)) || visit.isPast) {
      if (refused) throw refused.rejection;
      return new SeeOther(visit.to('/counts'));
    }
    const time = timeOfCount(visit);
    const sheet = Math.max(1, Number.parseInt(refused?.typed.get('sheet:number') ?? query['sheet'] ?? '', 10) || 1);
    // Combine past and current stock: lots may have left since the count, and others may have been entered late.
    const lots = await findCountableLots(visit, [await this.readCustodyAt(visit, time), tables], place, time);
    const previous = await loadCountWithAllSheets(visit, refused?.typed.get('previous') ?? query['previous'] ?? '');
    const heaps = await visit.read(heapsView);
    const isHeap = (lot: string) => isMixed(heaps, lot);
    const main = SheetPage({
      visit,
      tables,
      place,
      occurredAt: instantOf(time),
      all: lots,
      isHeap,
      sheet,
      previous,
    });
    return this.pages.show(visit, {
      title: visit.words.custody.counts.start.title,
      alone: true,
      main,
    });
  }

  @Form('', 'sheet')
  @ForLinkedPersons()
  async record(
    @Command(FilledCount) filled: FilledCount,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const command = toCountPlaceCommand(visit, await visit.read(materialCustodyView), filled);
    const isSkipped = command.lots.length === 0 && (filled.hasNext || filled.previous !== undefined);
    if (isSkipped) return new SeeOther(pathAfterSheet(filled, filled.previous));
    return this.forms.carryOut(command, acting, ({ id }) => pathAfterSheet(filled, id));
  }

  @Page(':count')
  async count(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const id = visit.params['count'] ?? '';
    const count = (await loadCountWithAllSheets(visit, id)) ?? notFound('count', id);
    const main = CountPage({
      visit,
      count,
      counts: await visit.read(stockCountsView),
      tables: await visit.read(materialCustodyView),
      uncounted: await this.countOmittedLots(visit, count),
      previews: await this.previewConfirmations(visit, count),
    });
    return this.pages.show(visit, {
      title: `${visit.words.custody.counts.title}: ${count.location}`,
      main,
    });
  }

  @Form(':count/lots/:lot/confirmation', 'count')
  @ForLinkedPersons()
  confirm(@Command(ConfirmCountedLot) command: ConfirmCountedLot, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/counts/${command.count}`);
  }

  @Form(':count/lots/:lot/dismissal', 'count')
  @ForLinkedPersons()
  dismiss(@Command(DismissCountedLot) command: DismissCountedLot, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/counts/${command.count}`);
  }

  private async readCustodyAt(visit: Visit, time: number): Promise<CustodyTables> {
    const asOf = Math.min(this.log.positionAt(time), visit.position);
    return (await this.views.read(materialCustodyView, { asOf })).tables;
  }

  /**
   * The number of lots that were on the sheet but not counted: those in the books at the time of the count, and those
   * that had been entered when it was typed. Only members see other people's lots.
   */
  private async countOmittedLots(
    visit: Visit,
    { place, location, occurredAt, position: enteredAt, lots }: Count,
  ): Promise<number> {
    const omitted = new Set<string>();
    for (const position of [this.log.positionAt(msOf(occurredAt)), enteredAt - 1]) {
      const then = visit.atPosition(Math.min(position, visit.position));
      const loans = await then.read(loansView);
      for (const lot of lotsAt(await then.read(materialCustodyView), { key: place, name: location }))
        if (maySee(visit.viewer, membersAnd(lot.owner, lot.custodian)) && !isStillBorrowed(loans, lot))
          omitted.add(lot.key);
    }
    return omitted.difference(new Set(lots.map(({ lot }) => lot))).size;
  }

  /** Dry-runs each confirmation that the reader may try, by lot. */
  private async previewConfirmations(visit: Visit, { lots }: Count): Promise<Map<string, Preview>> {
    const previews = new Map<string, Preview>();
    const actor = visit.viewer.person ?? '';
    const executor = this.modules.get(CommandExecutor, { strict: false });
    for (const { count, lot } of lots.filter((line) => isSecondFor(visit, line) || isOwnWaiting(visit, line))) {
      const command = Object.assign(new ConfirmCountedLot(), { count, lot });
      const { events, rejection } = await executor.rehearse({ command, actor, commandId: randomUUID() });
      const now = events.find(({ type }) => type === 'CountedLotReviewed')?.data as Comparison | undefined;
      const difference = now && (now.outcome === 'booked' ? subtract(now.counted, now.book).amount : '0');
      previews.set(lot, { difference, rejection });
    }
    return previews;
  }
}
