// The Schulze method, checked against published examples and its known properties.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { beats, rankBySchulze, type PreferenceMatrix } from '#governance/voting/schulze.ts';

/** Pairwise matrix of rankings without equals: `[voters, 'ACBED']`. */
function pairwiseOf(rankings: readonly (readonly [number, string])[]): number[][] {
  const names = [...(rankings[0]?.[1] ?? '')].toSorted();
  return names.map((a) =>
    names.map((b) =>
      rankings.reduce((sum, [voters, order]) => sum + (a !== b && order.indexOf(a) < order.indexOf(b) ? voters : 0), 0),
    ),
  );
}

const named = (order: readonly (readonly number[])[]): string =>
  order.map((group) => group.map((i) => 'ABCDE'[i]).join('=')).join('>');
const withoutDiagonal = (matrix: PreferenceMatrix): number[][] => matrix.map((row, i) => row.filter((_, j) => i !== j));

test('45 voters and 5 candidates: “Schulze method”, Wikipedia, example; M. Schulze, collected examples, no. 1', () => {
  const pairwise = pairwiseOf([
    [5, 'ACBED'],
    [5, 'ADECB'],
    [8, 'BEDAC'],
    [3, 'CABED'],
    [7, 'CAEBD'],
    [2, 'CBADE'],
    [7, 'DCEBA'],
    [8, 'EBADC'],
  ]);
  expect(withoutDiagonal(pairwise)).toEqual([
    [20, 26, 30, 22],
    [25, 16, 33, 18],
    [19, 29, 17, 24],
    [15, 12, 28, 14],
    [23, 27, 21, 31],
  ]);
  const { paths, order } = rankBySchulze(pairwise);
  expect(withoutDiagonal(paths)).toEqual([
    [28, 28, 30, 24],
    [25, 28, 33, 24],
    [25, 29, 29, 24],
    [25, 28, 28, 24],
    [25, 28, 28, 31],
  ]);
  expect(named(order)).toBe('E>A>C>B>D');
});

test('21 voters and 4 candidates: M. Schulze, Social Choice and Welfare 36 (2011), section 3.1', () => {
  const { order } = rankBySchulze(
    pairwiseOf([
      [8, 'ACDB'],
      [2, 'BADC'],
      [4, 'CDBA'],
      [4, 'DBAC'],
      [3, 'DCBA'],
    ]),
  );
  expect(named(order)).toBe('D>A>C>B');
});

test('of two links with equal support the less opposed is stronger: M. Schulze, ibid., section 2.1, condition 4', () => {
  // 1 a=b>c, 1 a=c>b, 1 a>b>c, 2 c>a>b, 2 b>c>a: a beats b, c beats a, each by 4 to 2, and b beats c by 4 to 3.
  const pairwise = [
    [0, 4, 2],
    [2, 0, 4],
    [4, 3, 0],
  ];
  expect(named(rankBySchulze(pairwise, 'less-opposed').order)).toBe('C>A>B');
  expect(named(rankBySchulze(pairwise).order)).toBe('A=B=C');
  expect(rankBySchulze(pairwise, 'less-opposed')).toMatchObject({
    paths: [
      [0, 4, 4],
      [4, 0, 4],
      [4, 4, 0],
    ],
    opposed: [
      [0, 2, 3],
      [3, 0, 3],
      [2, 2, 0],
    ],
  });
});

test('a cycle of three equal links leaves all three tied', () => {
  expect(
    named(
      rankBySchulze(
        pairwiseOf([
          [1, 'ABC'],
          [1, 'BCA'],
          [1, 'CAB'],
        ]),
      ).order,
    ),
  ).toBe('A=B=C');
});

test('with no votes, all options are tied', () => {
  expect(
    rankBySchulze([
      [0, 0],
      [0, 0],
    ]).order,
  ).toEqual([[0, 1]]);
  expect(rankBySchulze([]).order).toEqual([]);
});

const size = 5;
const matrix = fc.array(fc.array(fc.nat(9), { minLength: size, maxLength: size }), {
  minLength: size,
  maxLength: size,
});

const ways = [undefined, 'less-opposed'] as const;

/** Strongest path by trying all of them: more support, then less opposition. */
function strongestByTrying(
  pairwise: PreferenceMatrix,
  from: number,
  to: number,
  isOpposed: boolean,
  seen: readonly number[] = [],
): number {
  let best = 0;
  for (let next = 0; next < size; next += 1) {
    if (next === from || seen.includes(next)) continue;
    const support = pairwise[from]?.[next] ?? 0;
    const opposition = pairwise[next]?.[from] ?? 0;
    if (support <= opposition) continue;
    const link = isOpposed ? support + (9 - opposition) / 10 : support;
    best = Math.max(
      best,
      next === to ? link : Math.min(link, strongestByTrying(pairwise, next, to, isOpposed, [...seen, from])),
    );
  }
  return best;
}

test.each(ways)('the strongest paths are found (%s)', async (way) => {
  await fc.assert(
    fc.property(matrix, (pairwise) => {
      const { paths, opposed } = rankBySchulze(pairwise, way);
      const told = (i: number, j: number): number =>
        (paths[i]?.[j] ?? 0) + (opposed && paths[i]?.[j] ? (9 - (opposed[i]?.[j] ?? 0)) / 10 : 0);
      for (let i = 0; i < size; i += 1)
        for (let j = 0; j < size; j += 1)
          if (i !== j) expect(told(i, j)).toBeCloseTo(strongestByTrying(pairwise, i, j, way !== undefined));
    }),
    { numRuns: 200 },
  );
});

test.each(ways)('the ranking is transitive, and no later group beats an earlier one (%s)', async (way) => {
  await fc.assert(
    fc.property(matrix, (pairwise) => {
      const { strengths: paths, order } = rankBySchulze(pairwise, way);
      const all = [0, 1, 2, 3, 4];
      for (const i of all)
        for (const j of all)
          for (const k of all) if (beats(paths, i, j) && beats(paths, j, k)) expect(beats(paths, i, k)).toBe(true);
      const place = (i: number): number => order.findIndex((group) => group.includes(i));
      for (const i of all) for (const j of all) if (beats(paths, i, j)) expect(place(i)).toBeLessThan(place(j));
    }),
  );
});

test.each(ways)('the order of the options makes no difference (%s)', async (way) => {
  await fc.assert(
    fc.property(matrix, fc.shuffledSubarray([0, 1, 2, 3, 4], { minLength: size }), (pairwise, mixed) => {
      const other = rankBySchulze(
        mixed.map((i) => mixed.map((j) => pairwise[i]?.[j] ?? 0)),
        way,
      );
      const back = other.order.map((group) => group.map((i) => mixed[i] as number).toSorted());
      expect(back).toEqual(rankBySchulze(pairwise, way).order.map((group) => [...group].toSorted()));
    }),
  );
});

test.each(ways)('an option that beats every other pairwise is the sole winner (%s)', async (way) => {
  await fc.assert(
    fc.property(matrix, (pairwise) => {
      const winner = pairwise.findIndex((row, i) =>
        row.every((votes, j) => i === j || votes > (pairwise[j]?.[i] ?? 0)),
      );
      fc.pre(winner >= 0);
      expect(rankBySchulze(pairwise, way).order[0]).toEqual([winner]);
    }),
    { numRuns: 60 },
  );
});
