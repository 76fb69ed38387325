// Tables that a view includes to count and list its entries by the day on which they happened. Weeks and months have
// counts of their own, so that a long period costs by its steps and not by its entries.
import { dayOf, FIRST_DAY, stepAround, type Day } from '#kernel';
import { facts, temporal, type RowsOf } from '#runtime';

export type Kind = 'attempt' | 'offer' | 'sabotage' | 'report';

/** What entries can be filtered by. Entries that agree in all of it are counted together. */
export interface Group {
  readonly party?: string | undefined;
  /** Set if `party` is a registered outside party. */
  readonly isOutside?: true | undefined;
  readonly material?: string | undefined;
  /** Protocols' codes and barriers' ids. */
  readonly rules?: readonly string[] | undefined;
}

/** The lengths of time that have a count, longest first. */
export const SPANS = ['month', 'week', 'day'] as const;
export type Span = (typeof SPANS)[number];

export const spanKey = (kind: Kind, span: Span, start: Day): string => `${kind}/${span}/${start}`;

export const TIME_ZONE_ROW = 'community';

export const dayCountTables = {
  timeZone: temporal({ name: 'text' }),
  /** One group's count in one day, week or month. `span` is a `spanKey`, and `group` is a `Group` as JSON text. */
  spanCount: temporal({ span: 'text', group: 'text', count: 'integer' }, [['span']]),
  /** The first days of the months that have entries, in order, keyed by kind. */
  countedMonths: temporal({ starts: 'json' }),
  /** Each entry's id, under the key of its day's `spanCount`. An event adds at most one. */
  countedEntry: facts({ under: 'text', id: 'text' }, [['under']]),
};

type Rows = RowsOf<typeof dayCountTables>;

interface Entry {
  readonly kind: Kind;
  readonly id: string;
  /** When it happened, in ms. */
  readonly time: number;
  readonly group: Group;
}

export const setTimeZone = (rows: Rows, name: string): void => rows.timeZone.open(TIME_ZONE_ROW, { name });

/** A report can be dated before any period starts. It then counts on the first day there is. */
function dayOfEntry(rows: Rows, { time }: Entry): Day {
  const day = dayOf(time, rows.timeZone.cell(TIME_ZONE_ROW, 'name') ?? 'UTC');
  return day < FIRST_DAY ? FIRST_DAY : day;
}

/** Returns the key of the count that it changed. */
function changeCount(rows: Rows, { kind, group: of }: Entry, length: Span, day: Day, by: number): string {
  const group = JSON.stringify({ party: of.party, isOutside: of.isOutside, material: of.material, rules: of.rules });
  const span = spanKey(kind, length, stepAround(day, length).from);
  const key = `${span}/${group}`;
  const count = rows.spanCount.cell(key, 'count');
  if (count === undefined) rows.spanCount.open(key, { span, group, count: by });
  else if (count + by === 0) rows.spanCount.close(key);
  else rows.spanCount.change(key, { count: count + by });
  return key;
}

export function addEntry(rows: Rows, entry: Entry): void {
  const day = dayOfEntry(rows, entry);
  for (const span of SPANS) {
    const under = changeCount(rows, entry, span, day, 1);
    if (span === 'day') rows.countedEntry.add({ under, id: entry.id });
  }
  const month = stepAround(day, 'month').from;
  const starts = rows.countedMonths.cell(entry.kind, 'starts') as readonly Day[] | undefined;
  if (!starts) rows.countedMonths.open(entry.kind, { starts: [month] });
  else if (!starts.includes(month)) rows.countedMonths.change(entry.kind, { starts: [...starts, month].toSorted() });
}

/** Takes an entry out of the counts. Its id stays, and lists skip it because they no longer find its row. */
export function removeEntry(rows: Rows, entry: Entry): void {
  const day = dayOfEntry(rows, entry);
  for (const span of SPANS) changeCount(rows, entry, span, day, -1);
}
