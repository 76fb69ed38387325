// Unions and intersections of lists of positions. Each list is entered by a seek, so long stretches are skipped unread.
import type { Seek } from '#runtime';

/** 1 goes towards newer positions, -1 towards older ones. A seek made here must be asked in that direction. */
export type Direction = 1 | -1;

export function anyOf(seeks: readonly Seek[], direction: Direction): Seek {
  let lists = seeks.map((seek) => ({ seek, at: -direction * Infinity }));
  return (from) => {
    lists = lists.flatMap(({ seek, at }) => {
      const next = (at - from) * direction >= 0 ? at : seek(from);
      return next === undefined ? [] : { seek, at: next };
    });
    return lists.length === 0 ? undefined : direction * Math.min(...lists.map(({ at }) => at * direction));
  };
}

/** The lists take turns to leap ahead, until they all stand on one position. */
export const allOf =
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
