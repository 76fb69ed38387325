// The day on which each ledger entry counts: the day on which it happened, in the community's time zone. A correction
// counts on the day of the entry that it corrects.
import { countingDayOf, FIRST_DAY, msOf, type Day, type Recorded } from '#kernel';
import { json, temporal, type ReaderOf, type Row, type RowsOf } from '#runtime';
import { correctedPositionOf, type LedgerEvent } from './entries.ts';

export const calendarTables = {
  /** One row, with the number of stretches so far and the day of the last one. The time zone never changes. */
  calendar: temporal({ timeZone: 'text', stretches: 'integer', day: 'text?' }),
  /**
   * A stretch of the log whose entries all happened on one day, keyed by its number from 0. Projections cannot read
   * entries back, and this finds an earlier entry's day without a row for each.
   */
  stretch: temporal({ firstPosition: 'integer', day: 'text' }),
  /** The days that have entries, in order, keyed by year. */
  year: temporal({ days: json<readonly Day[]>() }),
  /** Keyed by day: the last time that a backdated entry or a correction changed that day's figures. */
  revised: temporal({ position: 'integer', at: 'instant' }),
};

type Rows = RowsOf<typeof calendarTables>;

const CALENDAR = 'calendar';
const MINUTE = 60_000;

export function openCalendar({ calendar }: Rows, timeZone = 'UTC'): Row<typeof calendarTables.calendar.columns> {
  const row = { timeZone, stretches: 0, day: null };
  calendar.open(CALENDAR, row);
  return row;
}

/** Time zone lookups are slow, so the last one is cached. */
let cached = { minute: NaN, timeZone: '', day: FIRST_DAY };

function localDay(ms: number, timeZone: string): Day {
  const minute = Math.floor(ms / MINUTE);
  if (minute !== cached.minute || timeZone !== cached.timeZone)
    cached = { minute, timeZone, day: countingDayOf(ms, timeZone) };
  return cached.day;
}

function addDayToYear({ year }: Rows, day: Day): void {
  const key = day.slice(0, 4);
  const days = year.cell(key, 'days');
  if (!days) year.open(key, { days: [day] });
  else if (!days.includes(day)) year.change(key, { days: [...days, day].toSorted() });
}

/** The day of the entry at an earlier log position, by binary search. */
export function findDayOfEntry({ calendar, stretch }: Rows, position: number): Day {
  let low = 0;
  let high = (calendar.cell(CALENDAR, 'stretches') ?? 0) - 1;
  while (low < high) {
    const middle = Math.ceil((low + high) / 2);
    if ((stretch.cell(String(middle), 'firstPosition') ?? Infinity) <= position) low = middle;
    else high = middle - 1;
  }
  const day = stretch.cell(String(low), 'day');
  if (day === undefined) throw new Error(`the ledger has no entry at position ${position}`);
  return day;
}

/** Returns the day on which an event's entries count, and remembers it for later corrections. */
export function recordDayOfEntry(rows: Rows, event: Recorded<LedgerEvent>): Day {
  const { data, time, position } = event;
  const corrects = correctedPositionOf(event);
  if (corrects !== undefined) return findDayOfEntry(rows, corrects);
  const calendar = rows.calendar.current(CALENDAR) ?? openCalendar(rows);
  const occurredAt = 'occurredAt' in data ? data.occurredAt : undefined;
  const day = localDay(occurredAt === undefined ? time : msOf(occurredAt), calendar.timeZone);
  if (day === calendar.day) return day;
  rows.stretch.open(String(calendar.stretches), { firstPosition: position, day });
  rows.calendar.change(CALENDAR, { stretches: calendar.stretches + 1, day });
  addDayToYear(rows, day);
  return day;
}

export const readTimeZone = ({ calendar }: ReaderOf<typeof calendarTables>): string =>
  calendar.get(CALENDAR)?.timeZone ?? 'UTC';

/** Earliest first. Reads one row for each year. */
export const listDaysWithEntries = ({ year }: ReaderOf<typeof calendarTables>): Day[] =>
  [...year.scan()].toSorted((a, b) => Number(a.key) - Number(b.key)).flatMap(({ days }) => days);
