// Unions and intersections of sorted lists of log positions. Each list is given as a function that finds its next
// position from a starting point, so long stretches are skipped without being read.
import type { Seek } from '#runtime';

/**
 * The direction of a search: 1 moves towards newer log positions, and -1 towards older ones. Successive calls to a
 * union or intersection must keep moving in that direction.
 */
export type Direction = 1 | -1;

export function unionOfSeeks(seeks: readonly Seek[], direction: Direction): Seek {
  let lists = seeks.map((seek) => ({ seek, at: -direction * Infinity }));
  return (from) => {
    lists = lists.flatMap(({ seek, at }) => {
      const next = (at - from) * direction >= 0 ? at : seek(from);
      return next === undefined ? [] : { seek, at: next };
    });
    return lists.length === 0 ? undefined : direction * Math.min(...lists.map(({ at }) => at * direction));
  };
}

/** Intersects the lists by advancing each in turn until they all reach the same position. */
export const intersectionOfSeeks =
  (seeks: readonly Seek[]): Seek =>
  (from) => {
    let at = from;
    for (let agreed = 0, turn = 0; agreed < seeks.length; turn += 1) {
      const next = seeks[turn % seeks.length]?.(at);
      if (next === undefined) return undefined;
      agreed = next === at ? agreed + 1 : 1;
      at = next;
    }
    return at;
  };
