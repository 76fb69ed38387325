// Counts each party's siphon attempts on each of the last days.
import { subtractAttemptCounts, type AttemptCounts } from '#defence/defence-log';

interface RefusedParty {
  readonly party: string;
  /** By day, oldest first. */
  readonly days: readonly number[];
  readonly all: number;
}

export interface Gate {
  /** When the days begin, ms, oldest first. */
  readonly days: readonly number[];
  /** Who was refused most often first. */
  readonly parties: readonly RefusedParty[];
  readonly all: number;
}

/** What had been counted when each day began, and by now. */
export interface CountedBy {
  readonly begins: number;
  readonly before: readonly AttemptCounts[];
}

export function gateOf(days: readonly CountedBy[], now: readonly AttemptCounts[]): Gate {
  const ends = [...days.slice(1).map(({ before }) => before), now];
  const byDay = days.map(
    ({ before }, i) =>
      new Map(subtractAttemptCounts(ends[i] as readonly AttemptCounts[], before).map(({ party, all }) => [party, all])),
  );
  const total = subtractAttemptCounts(now, days[0]?.before ?? []);
  return {
    days: days.map(({ begins }) => begins),
    parties: total
      .map(({ party, all }) => ({ party, all, days: byDay.map((day) => day.get(party) ?? 0) }))
      .toSorted((a, b) => b.all - a.all),
    all: total.reduce((sum, { all }) => sum + all, 0),
  };
}
