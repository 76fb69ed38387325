// The Schulze method: turns a pairwise matrix into strongest paths and an order of options. It knows nothing of quorum,
// threshold or status quo.
// A link is one option's head-to-head win over another. Its strength is the number of voters who support the win. Of
// two links with equal support, the one with less opposition is stronger.
// Source: M. Schulze, “A new monotonic, clone-independent, reversal symmetric, and Condorcet-consistent single-winner
// election method”, Social Choice and Welfare 36 (2011), sections 2.1 to 2.3.

/** `[i][j]` is the number of voters who rank option i above option j. */
export type PreferenceMatrix = readonly (readonly number[])[];

/**
 * How to compare two head-to-head wins that have the same number of supporters. With `less-opposed`, a win of 10 to 3
 * is stronger than a win of 10 to 7. If a vote's terms do not have this setting, the two count as equally strong.
 */
export type EqualLinks = 'less-opposed';

export interface SchulzeResult {
  /** `[i][j]`: support of the weakest link on the strongest path from i to j; 0 where there is no path. */
  readonly paths: PreferenceMatrix;
  /** `[i][j]`: the opposition to the weakest link on the strongest path from i to j. Unset if only support counts. */
  readonly opposed?: PreferenceMatrix;
  /** `[i][j]`: support and opposition combined in one number. Higher is stronger. */
  readonly strengths: PreferenceMatrix;
  /** Groups of option indexes, best first. No option is beaten by one in its own or a later group. */
  readonly order: readonly (readonly number[])[];
}

/** Whether option i beats option j by strongest paths. This is a strict partial order (Schulze, section 4.1). */
export const beats = (strengths: PreferenceMatrix, i: number, j: number): boolean =>
  (strengths[i]?.[j] ?? 0) > (strengths[j]?.[i] ?? 0);

/** The options in `among` that no other option in it beats. */
export const unbeatenOptions = (strengths: PreferenceMatrix, among: readonly number[]): number[] =>
  among.filter((i) => !among.some((j) => beats(strengths, j, i)));

/**
 * Ranks options by the Schulze method, in cubic time. `pairwise` is a square matrix of non-negative integers, and its
 * diagonal is ignored.
 */
export function rankBySchulze(pairwise: PreferenceMatrix, equalLinks?: EqualLinks): SchulzeResult {
  // Scale support so that one extra supporting vote outweighs any amount of opposition.
  const scale = equalLinks === undefined ? 1 : 1 + Math.max(0, ...pairwise.flat());
  const strengths = strongestPaths(pairwise, (support, opposition) =>
    equalLinks === undefined ? support : support * scale + scale - 1 - opposition,
  );
  const paths = strengths.map((row) => row.map((strength) => Math.floor(strength / scale)));
  const order: number[][] = [];
  for (let left = pairwise.map((_, index) => index); left.length > 0;) {
    const best = unbeatenOptions(strengths, left);
    order.push(best);
    left = left.filter((index) => !best.includes(index));
  }
  const opposed = strengths.map((row) => row.map((strength) => (strength === 0 ? 0 : scale - 1 - (strength % scale))));
  return { paths, ...(equalLinks === undefined ? {} : { opposed }), strengths, order };
}

/** Finds the widest paths with the Floyd–Warshall algorithm. */
function strongestPaths(
  pairwise: PreferenceMatrix,
  strengthOf: (support: number, opposition: number) => number,
): number[][] {
  const strength = pairwise.map((row, i) =>
    row.map((votes, j) => {
      const against = pairwise[j]?.[i] ?? 0;
      return i !== j && votes > against ? strengthOf(votes, against) : 0;
    }),
  );
  for (const [via, onwards] of strength.entries()) {
    for (const [from, row] of strength.entries()) {
      if (from === via) continue;
      const first = row[via] ?? 0;
      if (first === 0) continue;
      for (let to = 0; to < row.length; to += 1) {
        if (to === from || to === via) continue;
        const width = Math.min(first, onwards[to] ?? 0);
        if (width > (row[to] ?? 0)) row[to] = width;
      }
    }
  }
  return strength;
}
