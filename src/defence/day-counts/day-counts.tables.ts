// Tables that a view includes to count and list its entries by the day on which they happened. Weeks and months have
// counts of their own, so that a long period costs by its steps and not by its entries.
import { countingDayOf, stepAround, type Day } from '#kernel';
import { facts, json, temporal, type RowsOf } from '#runtime';

/** `upheld` counts the attempts whose party won a dispute, on the day of the attempt. */
export type Kind = 'attempt' | 'upheld' | 'offer' | 'sabotage' | 'report';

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

/** How many entries each group has, by the group's number. */
type Counts = Readonly<Record<string, number>>;

export const TIME_ZONE_ROW = 'community';

export const dayCountTables = {
  timeZone: temporal({ name: 'text' }),
  /** Keyed by kind: how many groups it has, and the first days of the months that have entries, in order. */
  counted: temporal({ groups: 'integer', months: json<readonly Day[]>() }),
  /** Each `Group`, keyed by `<kind>/<number>`. Groups are numbered because every version of a count repeats them. */
  group: temporal({ of: json<Group>() }),
  /** The reverse, keyed by the kind and the group as JSON. */
  groupNumber: temporal({ number: 'integer' }),
  /** The `Counts` of one day, week or month, keyed by `spanKey`. */
  spanCounts: temporal({ counts: json<Counts>() }),
  /** Each entry's id, under `<its day's spanKey>/<its group's number>`. An event adds at most one. */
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

export const dayOfEntry = (rows: Rows, { time }: Pick<Entry, 'time'>): Day =>
  countingDayOf(time, rows.timeZone.cell(TIME_ZONE_ROW, 'name') ?? 'UTC');

function numberOfGroup(rows: Rows, { kind, group: { party, isOutside, material, rules } }: Entry): number {
  const of: Group = { party, isOutside, material, rules };
  const key = `${kind}/${JSON.stringify(of)}`;
  const known = rows.groupNumber.cell(key, 'number');
  if (known !== undefined) return known;
  const number = rows.counted.cell(kind, 'groups') ?? 0;
  if (number === 0) rows.counted.open(kind, { groups: 1, months: [] });
  else rows.counted.change(kind, { groups: number + 1 });
  rows.groupNumber.open(key, { number });
  rows.group.open(`${kind}/${number}`, { of });
  return number;
}

function changeCounts(rows: Rows, kind: Kind, group: number, day: Day, by: number): void {
  for (const span of SPANS) {
    const key = spanKey(kind, span, stepAround(day, span).from);
    const before = rows.spanCounts.cell(key, 'counts');
    const counts = { ...before, [group]: (before?.[group] ?? 0) + by };
    rows.spanCounts.put(key, { counts });
  }
}

export function addEntry(rows: Rows, entry: Entry): void {
  const { kind, id } = entry;
  const day = dayOfEntry(rows, entry);
  const group = numberOfGroup(rows, entry);
  changeCounts(rows, kind, group, day, 1);
  rows.countedEntry.add({ under: `${spanKey(kind, 'day', day)}/${group}`, id });
  const month = stepAround(day, 'month').from;
  const months = rows.counted.require(kind).months;
  if (!months.includes(month)) rows.counted.change(kind, { months: [...months, month].toSorted() });
}

/** Takes an entry out of the counts. Its id stays, and lists skip it because they no longer find its row. */
export const removeEntry = (rows: Rows, entry: Entry): void =>
  changeCounts(rows, entry.kind, numberOfGroup(rows, entry), dayOfEntry(rows, entry), -1);

/** Counts a removed entry again. */
export const restoreEntry = (rows: Rows, entry: Entry): void =>
  changeCounts(rows, entry.kind, numberOfGroup(rows, entry), dayOfEntry(rows, entry), 1);
