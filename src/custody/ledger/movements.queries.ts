// Lists ledger entries by the day on which they count. The rows of a measure add up to exactly its figure.
import {
  ALL_TIME,
  FIRST_DAY,
  isInPeriod,
  LAST_DAY,
  type Day,
  type Period,
  type Quantity,
  type Viewer,
  readsCommunity,
} from '#kernel';
import { cursorRejections, type Page, type RequestedPage, type Seek } from '#runtime';
import { listDaysWithEntries } from './calendar.rows.ts';
import { createDayCheck, sumByUnit, sumMeasure, sumTradeByParty } from './figures.queries.ts';
import { amountOf, FIGURE_UNITS, formulaOf, isTrade, type MaterialMeasure } from './figures.ts';
import { entryMatcher, listLedgerEntries, maySeeLedgerEntry, redactEntry, type EntryFilter } from './ledger.queries.ts';
import type { LedgerEntryRow, LedgerTables } from './ledger.view.ts';
import { isBetween, narrowToMoments, sumBetween, timeOfContribution, type Contribution } from './moments.queries.ts';

export interface MovementFilter extends EntryFilter {
  readonly measure?: MaterialMeasure | undefined;
}

/** An entry and, in the list of a measure, what it adds to that measure on `day`. */
export type MovementRow = LedgerEntryRow & {
  readonly measure: MaterialMeasure | null;
  readonly counted: string | null;
  readonly outsideParty: string | null;
};

const NOT_COUNTED = { measure: null, counted: null, outsideParty: null };
const PAGE = 50;
/** A page ends early once it has skipped this many rows, so that a rare filter cannot make it slow. */
const MAX_SKIPPED = 2_000;
const CURSOR = /^(\d{4}-\d\d-\d\d) ([1-9]\d{0,14})\.(\d{1,5})$/;

/** A row's place in a list: its day, its log position and its index among the rows of that position. */
type Place = readonly [day: Day, position: number, index: number];

const toCursor = ([day, position, index]: Place): string =>
  Buffer.from(`${day} ${position}.${index}`).toString('base64url');

function parseCursor(cursor: string): Place {
  const [, day, position, index] = CURSOR.exec(Buffer.from(cursor, 'base64url').toString('latin1')) ?? [];
  if (day === undefined) throw cursorRejections.InvalidCursor();
  return [day, Number(position), Number(index)];
}

/** A table of facts that is indexed by day. */
interface DatedFacts<Fact> {
  readonly get: (key: string) => Fact | undefined;
  readonly seekOn: (day: Day) => Seek;
  /** Returns undefined for a fact that the list leaves out. */
  readonly toRow: (fact: Fact) => MovementRow | undefined;
}

/** The facts after a place: the latest day first, and within a day the last recorded first. */
function* walkDays<Fact extends Pick<LedgerEntryRow, 'day'>>(
  { get, seekOn }: DatedFacts<Fact>,
  days: readonly Day[],
  [lastDay, lastPosition, lastIndex]: Place,
): Generator<[Place, Fact]> {
  for (const day of days.filter((one) => one <= lastDay).toReversed()) {
    const seek = seekOn(day);
    for (let at = seek(day === lastDay ? lastPosition : Infinity); at !== undefined; at = seek(at - 1)) {
      const facts: [Place, Fact][] = [];
      for (let fact; (fact = get(`${at}.${facts.length}`));) facts.push([[day, at, facts.length], fact]);
      const rest = day === lastDay && at === lastPosition ? facts.slice(0, lastIndex) : facts;
      yield* rest.filter(([, fact]) => fact.day === day).toReversed();
    }
  }
}

function listByDay<Fact extends Pick<LedgerEntryRow, 'day'>>(
  facts: DatedFacts<Fact>,
  days: readonly Day[],
  { after, limit = PAGE }: RequestedPage,
): Page<MovementRow> {
  const rows: MovementRow[] = [];
  let last: Place = after === undefined ? [LAST_DAY, Infinity, 0] : parseCursor(after);
  let skipped = 0;
  for (const [place, fact] of walkDays(facts, days, last)) {
    const row = facts.toRow(fact);
    if (row ? rows.length === limit : skipped === MAX_SKIPPED) return { rows, next: toCursor(last) };
    if (row) rows.push(row);
    else skipped += 1;
    last = place;
  }
  return { rows };
}

/** Ends a seek at a log position, so that a list of later entries does not read all the earlier ones. */
const stopAt =
  (seek: Seek, position = 0): Seek =>
  (from) => {
    const found = seek(from);
    return found !== undefined && found > position ? found : undefined;
  };

function entriesByDay(tables: LedgerTables, viewer: Viewer, filter: EntryFilter): DatedFacts<LedgerEntryRow> {
  const fits = entryMatcher(tables, filter);
  return {
    get: (key) => tables.entry.get(key),
    seekOn: (day) => stopAt(tables.entry.seeker({ day }, 'newest'), filter.afterPosition),
    toRow(entry) {
      const row = maySeeLedgerEntry(viewer, entry) ? redactEntry(tables, viewer, entry) : undefined;
      return row && fits(row) ? { ...row, ...NOT_COUNTED } : undefined;
    },
  };
}

/** Finds the latest position that any of the seeks finds. Each call must start no later than the one before. */
function joinSeeks(seeks: readonly Seek[]): Seek {
  // Positions start at 1, so 0 marks a seek that has ended.
  let found = seeks.map(() => Infinity);
  return (from) => {
    found = seeks.map((seek, index) => {
      const position = found[index] ?? 0;
      return position < from ? position : (seek(from) ?? 0);
    });
    return Math.max(0, ...found) || undefined;
  };
}

function contributionsByDay(
  tables: LedgerTables,
  viewer: Viewer,
  filter: MovementFilter,
  measure: MaterialMeasure,
): DatedFacts<Contribution> {
  const { material, unit, party, afterPosition } = filter;
  const [namedParty, outsideParty] = isTrade(measure) ? [undefined, party] : [party, undefined];
  const fits = entryMatcher(tables, {
    ...filter,
    party: namedParty,
    period: undefined,
    since: undefined,
    until: undefined,
  });
  const { plus, minus } = formulaOf(measure);
  const changes = [...plus, ...minus];
  const lists = changes.flatMap((change) =>
    (unit ? [unit] : FIGURE_UNITS).map((one) => ({ measure: change, unit: one, ...(material && { material }) })),
  );
  const maySeeEntryAt = (position: number): boolean => {
    const entry = tables.entry.get(`${position}.0`);
    return entry !== undefined && maySeeLedgerEntry(viewer, entry);
  };
  const wasChangedAfter = (day: Day, position: number): boolean =>
    Math.max(tables.revised.get(day)?.position ?? 0, tables.entry.seeker({ day }, 'newest')(Infinity) ?? 0) > position;
  const hasEntries =
    afterPosition === undefined ? createDayCheck(tables, filter) : (day: Day) => wasChangedAfter(day, afterPosition);
  const seekInList = (day: Day, list: (typeof lists)[number]): Seek =>
    stopAt(tables.contribution.seeker({ day, ...list }, 'newest'), afterPosition);
  return {
    get: (key) => tables.contribution.get(key),
    seekOn: (day) => joinSeeks((hasEntries(day) ? lists : []).map((list) => seekInList(day, list))),
    toRow(part) {
      if (!changes.includes(part.measure) || (outsideParty ?? part.party) !== part.party) return undefined;
      if ((filter.since ?? filter.until) && !isBetween(timeOfContribution(tables, part), filter)) return undefined;
      const entry = tables.entry.get(part.entry);
      if (!entry || !fits(entry) || !maySeeLedgerEntry(viewer, entry)) return undefined;
      // The day and the outside party come from the entry that dates this part, so they are hidden together with it.
      if (!readsCommunity(viewer) && !maySeeEntryAt(part.datedBy)) return undefined;
      return {
        ...redactEntry(tables, viewer, entry),
        day: part.day,
        measure: measure === 'inStock' ? part.measure : measure,
        counted: amountOf(measure, { [part.measure]: part.amount }),
        outsideParty: part.party,
      };
    },
  };
}

/** The stock is made up of everything that has changed it, so its list has no first day. */
export const listedPeriod = ({ period = ALL_TIME, measure }: MovementFilter): Period =>
  measure === 'inStock' ? { from: FIRST_DAY, to: period.to } : period;

/**
 * Lists the matching entries that the viewer may see. For a period or a measure, the latest day comes first.
 * @throws Rejection InvalidCursor
 */
export function listMovements(
  tables: LedgerTables,
  viewer: Viewer,
  filter: MovementFilter & RequestedPage,
): Page<MovementRow> {
  const { measure, period, lot } = filter;
  if (measure === undefined && (period === undefined || lot !== undefined)) {
    const page = listLedgerEntries(tables, viewer, filter);
    return { ...page, rows: page.rows.map((row) => ({ ...row, ...NOT_COUNTED })) };
  }
  const listed = narrowToMoments(tables, listedPeriod(filter), filter);
  const days = listDaysWithEntries(tables).filter((day) => isInPeriod(day, listed));
  return measure === undefined
    ? listByDay(entriesByDay(tables, viewer, filter), days, filter)
    : listByDay(contributionsByDay(tables, viewer, filter, measure), days, filter);
}

/**
 * The entries that add up to the difference between the stock before a period and the stock at its end.
 * @throws Rejection InvalidCursor
 */
export function listStockChanges(
  tables: LedgerTables,
  viewer: Viewer,
  filter: EntryFilter & RequestedPage & { readonly period: Period },
): Page<MovementRow> {
  const days = listDaysWithEntries(tables).filter((day) => isInPeriod(day, filter.period));
  return listByDay(contributionsByDay(tables, viewer, filter, 'inStock'), days, filter);
}

/**
 * What a measure's list adds up to, with one sum for each unit that has any. Undefined if the list is only a part of a
 * figure, because of the filter or of what the viewer may see.
 */
export function sumMovements(tables: LedgerTables, viewer: Viewer, filter: MovementFilter): Quantity[] | undefined {
  const { measure, party, lot, before, since, until } = filter;
  if (measure === undefined || !readsCommunity(viewer) || (lot ?? before) !== undefined) return undefined;
  const period = listedPeriod(filter);
  if (since ?? until) {
    if (party !== undefined) return undefined;
    const figures = sumBetween(tables, { ...period, since, until }, filter);
    return sumByUnit(figures.map((one) => ({ unit: one.unit, amount: amountOf(measure, one) })));
  }
  const periods = [period];
  if (party === undefined) return sumMeasure(tables, measure, periods, filter).flat();
  if (!isTrade(measure)) return undefined;
  const trade = sumTradeByParty(tables, measure, periods, filter).flat();
  return sumByUnit(trade.filter((one) => one.party === party));
}
