// Counts each party's refused requests in a period. It subtracts running totals, so the cost does not grow with the
// number of requests.
import { maySee, type Viewer } from '#kernel';
import type { DefenceTables } from './defence-log.queries.ts';

/** The number of refused requests of one party. */
export interface AttemptCounts {
  readonly party: string;
  readonly all: number;
  /** Counts by protocol code or barrier id. A request denied by several of them is counted under each. */
  readonly under: Readonly<Record<string, number>>;
}

type Row = NonNullable<ReturnType<DefenceTables['attempts']['get']>>;

const toAttemptCounts = ({ key: party, all, under }: Row): AttemptCounts => ({ party, all, under });

/**
 * Each party's count of refused requests so far. Members get the counts of all parties. Other viewers get only those of
 * the parties that they represent.
 */
export function listVisibleAttemptCounts(
  { attempts }: Pick<DefenceTables, 'attempts'>,
  viewer: Viewer,
): readonly AttemptCounts[] {
  if (maySee(viewer, ['community'])) return [...attempts.scan()].map(toAttemptCounts);
  return viewer.parties.flatMap((party) => attempts.get(party) ?? []).map(toAttemptCounts);
}

/** Subtracts the earlier totals from the later ones. Parties with no new attempts are left out. */
export function subtractAttemptCounts(
  later: readonly AttemptCounts[],
  earlier: readonly AttemptCounts[],
): readonly AttemptCounts[] {
  const before = new Map(earlier.map((one) => [one.party, one]));
  return later.flatMap(({ party, all, under }) => {
    const { all: known = 0, under: knownUnder = {} } = before.get(party) ?? {};
    if (all === known) return [];
    const more = Object.entries(under).map(([by, n]) => [by, n - (knownUnder[by] ?? 0)] as const);
    return [{ party, all: all - known, under: Object.fromEntries(more.filter(([, n]) => n > 0)) }];
  });
}
