// Counts and lists a view's entries in periods. Both read the same rows, so a count is the length of its list.
import { addDays, ALL_TIME, divideIntoSteps, FIRST_DAY, stepAround, type Day, type Period } from '#kernel';
import { cursorRejections, type Page, type ReaderOf, type RequestedPage } from '#runtime';
import {
  spanKey,
  SPANS,
  TIME_ZONE_ROW,
  type dayCountTables,
  type Group,
  type Kind,
  type Span,
} from './day-counts.tables.ts';

type Tables = ReaderOf<typeof dayCountTables>;

export interface Selection {
  readonly kind: Kind;
  /** Left out for all time. */
  readonly period: Period | undefined;
  readonly includes: (group: Group) => boolean;
}

export interface GroupCount {
  readonly group: Group;
  readonly count: number;
}

const PAGE = 50;
/** A page ends early once it has skipped this many entries, so that a rare filter cannot make it slow. */
const MAX_SKIPPED = 1_000;
const CURSOR = /^([1-9]\d{3}-\d\d-\d\d)\.([1-9]\d{0,14})$/;

export const timeZoneOf = ({ timeZone }: Tables): string => timeZone.get(TIME_ZONE_ROW)?.name ?? 'UTC';

const listCountedMonths = ({ counted }: Tables, kind: Kind) => counted.get(kind)?.months ?? [];

const readCounts = ({ spanCounts }: Tables, key: string) => Object.entries(spanCounts.get(key)?.counts ?? {});

/** Looks groups up by their number, each only once. */
function createGroupLookup(tables: Tables, kind: Kind): (number: string) => Group {
  const known = new Map<string, Group>();
  return (number) => {
    const group = known.get(number) ?? tables.group.require(`${kind}/${number}`).of;
    known.set(number, group);
    return group;
  };
}

const overlapOf = (a: Period, b: Period): Period => ({
  from: a.from > b.from ? a.from : b.from,
  to: a.to < b.to ? a.to : b.to,
});

/** The keys of whole months, then whole weeks, then days, that together make up the period. */
function coverWithSpans(kind: Kind, { from, to }: Period, [span, ...shorter]: readonly Span[]): string[] {
  if (span === undefined || from > to) return [];
  const whole = {
    from: stepAround(addDays(from, -1), span, 1).from,
    to: addDays(stepAround(addDays(to, 1), span).from, -1),
  };
  if (whole.from > whole.to) return coverWithSpans(kind, { from, to }, shorter);
  return [
    ...coverWithSpans(kind, { from, to: addDays(whole.from, -1) }, shorter),
    ...divideIntoSteps(whole, span).map((step) => spanKey(kind, span, step.from)),
    ...coverWithSpans(kind, { from: addDays(whole.to, 1), to }, shorter),
  ];
}

/** Most steps are one whole span, which is much quicker to see than to work out. */
function findSpans(kind: Kind, period: Period): string[] {
  const whole = SPANS.find((span) => {
    const { from, to } = stepAround(period.from, span);
    return from === period.from && to === period.to;
  });
  return whole ? [spanKey(kind, whole, period.from)] : coverWithSpans(kind, period, SPANS);
}

/** Each step's counts, by group. */
export function countGroups(tables: Tables, kind: Kind, steps: readonly Period[]): GroupCount[][] {
  const months = listCountedMonths(tables, kind);
  const first = months[0];
  const last = months.at(-1);
  if (first === undefined || last === undefined) return steps.map(() => []);
  const counted = { from: first, to: stepAround(last, 'month').to };
  const groupOf = createGroupLookup(tables, kind);
  return steps.map((step) => {
    const sums = new Map<string, number>();
    for (const span of findSpans(kind, overlapOf(step, counted)))
      for (const [group, count] of readCounts(tables, span)) sums.set(group, (sums.get(group) ?? 0) + count);
    return [...sums].filter(([, count]) => count > 0).map(([group, count]) => ({ group: groupOf(group), count }));
  });
}

const sumOf = (groups: readonly GroupCount[]): number => groups.reduce((sum, { count }) => sum + count, 0);

export const countEntriesBySteps = (tables: Tables, kind: Kind, steps: readonly Period[]): number[] =>
  countGroups(tables, kind, steps).map(sumOf);

export const countEntries = (tables: Tables, { kind, period = ALL_TIME, includes }: Selection): number =>
  sumOf(
    countGroups(tables, kind, [period])
      .flat()
      .filter(({ group }) => includes(group)),
  );

/** An entry's place in a list. */
interface Place {
  readonly day: Day;
  readonly position: number;
}

/** The selected entries that come after a place: the latest day first, and within a day the last recorded first. */
function* walkEntries(tables: Tables, { kind, period = ALL_TIME, includes }: Selection, after?: Place) {
  const groupOf = createGroupLookup(tables, kind);
  function findLists(span: Span, start: Day): string[] {
    const key = spanKey(kind, span, start);
    return readCounts(tables, key).flatMap(([group]) => (includes(groupOf(group)) ? `${key}/${group}` : []));
  }
  const rest = after ? overlapOf(period, { from: FIRST_DAY, to: after.day }) : period;
  for (const month of listCountedMonths(tables, kind).toReversed()) {
    const days = overlapOf(rest, stepAround(month, 'month'));
    if (days.from > days.to || findLists('month', month).length === 0) continue;
    for (let day = days.to; day >= days.from; day = addDays(day, -1)) {
      const start = day === after?.day ? after.position - 1 : Infinity;
      // Merge the lists of the day's groups. Positions start at 1, so 0 marks a list that has ended.
      const lists = findLists('day', day).map((under) => {
        const seek = tables.countedEntry.seeker({ under }, 'newest');
        return { seek, position: seek(start) ?? 0 };
      });
      while (lists.some(({ position }) => position > 0)) {
        const latest = lists.reduce((a, b) => (b.position > a.position ? b : a));
        const { position } = latest;
        yield { day, position, id: tables.countedEntry.get(`${position}.0`)?.id ?? '' };
        latest.position = latest.seek(position - 1) ?? 0;
      }
    }
  }
}

const toCursor = ({ day, position }: Place): string => Buffer.from(`${day}.${position}`).toString('base64url');

function parseCursor(cursor: string): Place {
  const [, day = '', position] = CURSOR.exec(Buffer.from(cursor, 'base64url').toString('latin1')) ?? [];
  if (Number.isNaN(Date.parse(day)) || addDays(day, 0) !== day) throw cursorRejections.InvalidCursor();
  return { day, position: Number(position) };
}

/**
 * Lists the selected entries, the latest day first.
 * @param findRow returns undefined for an entry that the list leaves out
 * @throws Rejection InvalidCursor
 */
export function listEntries<R>(
  tables: Tables,
  selection: Selection,
  { after, limit = PAGE }: RequestedPage,
  findRow: (id: string, position: number) => R | undefined,
): Page<R> {
  const rows: R[] = [];
  let skipped = 0;
  let last: Place | undefined;
  for (const entry of walkEntries(tables, selection, after === undefined ? undefined : parseCursor(after))) {
    const row = findRow(entry.id, entry.position);
    if (last && (row === undefined ? skipped === MAX_SKIPPED : rows.length === limit))
      return { rows, next: toCursor(last) };
    if (row === undefined) skipped += 1;
    else rows.push(row);
    last = entry;
  }
  return { rows };
}
