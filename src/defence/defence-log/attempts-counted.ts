// How often parties were refused, between any two moments. It costs the same however many attempts there were.
import { maySee, type Viewer } from '#kernel';
import type { DefenceTables } from './defence-log.queries.ts';

/** A party's refused requests. */
export interface AttemptsCounted {
  readonly party: string;
  readonly all: number;
  /** How many a protocol, by its code, or a barrier, by its id, has denied: one can be denied by several. */
  readonly under: Readonly<Record<string, number>>;
}

type Row = NonNullable<ReturnType<DefenceTables['attempts']['get']>>;

const counted = ({ key: party, all, under }: Row): AttemptsCounted => ({
  party,
  all,
  under: under as AttemptsCounted['under'],
});

/** All of them up to the moment that the tables are as of: of every party for members, for others of those that they act for. */
export function attemptsCounted(
  { attempts }: Pick<DefenceTables, 'attempts'>,
  viewer: Viewer,
): readonly AttemptsCounted[] {
  if (maySee(viewer, ['community'])) return [...attempts.scan()].map(counted);
  return viewer.parties.flatMap((party) => attempts.get(party) ?? []).map(counted);
}

/** Those since an earlier moment, by what had been counted then; parties without any are left out. */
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
