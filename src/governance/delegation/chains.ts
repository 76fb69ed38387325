// Follows chains of delegation to find which delegate casts each vote. The result does not depend on the order of the
// roll.

export interface DelegationGraph {
  readonly roll: ReadonlySet<string>;
  readonly hasBallot: (person: string) => boolean;
  /** The person's delegate under their most specific delegation, if they have one. */
  readonly delegateOf: (person: string) => string | undefined;
}

/**
 * Counts the votes that each delegate carries. If someone on the roll casts no ballot, their vote goes to the first
 * delegate in their chain who did. The vote is lost if the chain loops or reaches someone who is not on the roll.
 */
export function countCarriedVotes({ roll, hasBallot, delegateOf }: DelegationGraph): Map<string, number> {
  const carried = new Map<string, number>();
  /** Caches the delegate at the end of each person's chain. Null means a dead end, or a chain still being followed. */
  const ends = new Map<string, string | null>();
  for (const person of roll) {
    const path: string[] = [];
    let end: string | null = null;
    for (let at: string | undefined = person; at !== undefined && roll.has(at); at = delegateOf(at)) {
      if (hasBallot(at)) {
        end = at;
        break;
      }
      const known = ends.get(at);
      if (known !== undefined) {
        end = known;
        break;
      }
      ends.set(at, null);
      path.push(at);
    }
    if (end === null || path.length === 0) continue;
    for (const each of path) ends.set(each, end);
    carried.set(end, (carried.get(end) ?? 0) + path.length);
  }
  return carried;
}

/** One person's chain of delegates, and why it ends. */
export interface Chain {
  /** The delegates in order, up to the requested limit. */
  readonly delegates: readonly string[];
  readonly end: 'ballot' | 'no-delegation' | 'off-roll' | 'round' | 'further';
}

/** Follows a person's chain of delegates, stopping once it has `maxDelegates` of them. */
export function followChain(
  person: string,
  { roll, hasBallot, delegateOf }: Omit<DelegationGraph, 'roll'> & { readonly roll: (person: string) => boolean },
  maxDelegates: number,
): Chain {
  const delegates: string[] = [];
  const seen = new Set([person]);
  for (let at = person; ;) {
    const next = delegateOf(at);
    if (next === undefined) return { delegates, end: 'no-delegation' };
    if (delegates.length === maxDelegates) return { delegates, end: 'further' };
    if (seen.has(next)) return { delegates, end: 'round' };
    delegates.push(next);
    if (!roll(next)) return { delegates, end: 'off-roll' };
    if (hasBallot(next)) return { delegates, end: 'ballot' };
    seen.add(next);
    at = next;
  }
}
