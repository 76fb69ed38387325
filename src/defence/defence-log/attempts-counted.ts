// Counts each party's refused requests between two points in time. The cost does not grow with the number of attempts.
import { maySee, type Viewer } from '#kernel';
import type { DefenceTables } from './defence-log.queries.ts';

/** The number of refused requests of one party. */
export interface AttemptsCounted {
  readonly party: string;
  readonly all: number;
  /** Counts by protocol code or barrier id. A request denied by several of them is counted under each. */
  readonly under: Readonly<Record<string, number>>;
}

type Row = NonNullable<ReturnType<DefenceTables['attempts']['get']>>;

const counted = ({ key: party, all, under }: Row): AttemptsCounted => ({
  party,
  all,
  under: under as AttemptsCounted['under'],
});

/**
 * The running totals at the tables' position. Members get every party's; other viewers get only those of the parties
 * they represent.
 */
export function attemptsCounted(
  { attempts }: Pick<DefenceTables, 'attempts'>,
  viewer: Viewer,
): readonly AttemptsCounted[] {
  if (maySee(viewer, ['community'])) return [...attempts.scan()].map(counted);
  return viewer.parties.flatMap((party) => attempts.get(party) ?? []).map(counted);
}

/** Subtracts the earlier totals from the later ones. Parties with no new attempts are left out. */
export function attemptsSince(
  now: readonly AttemptsCounted[],
  then: readonly AttemptsCounted[],
): readonly AttemptsCounted[] {
  const before = new Map(then.map((one) => [one.party, one]));
  return now.flatMap(({ party, all, under }) => {
    const { all: known = 0, under: knownUnder = {} } = before.get(party) ?? {};
    if (all === known) return [];
    const more = Object.entries(under).map(([by, n]) => [by, n - (knownUnder[by] ?? 0)] as const);
    return [{ party, all: all - known, under: Object.fromEntries(more.filter(([, n]) => n > 0)) }];
  });
}
