// Carrying another community's clauses over to our materials and parties.
import { randomUUID } from 'node:crypto';
import { expect, test } from '@jest/globals';
import { applyMatches, listModelProtocols, type Match, type ProtocolFile } from '#chronicle/adoption';
import type { Clause, Untouchable } from '#community';

const smelter = randomUUID();
const barge = randomUUID();
const depot = randomUUID();
const ourSmelter = randomUUID();
const [model] = listModelProtocols('en') as [ProtocolFile];

const keeping: Untouchable = {
  kind: 'untouchable',
  id: 'kept',
  materials: ['cobre', 'latao'],
  parties: 'all-external',
  exceptions: [],
};
const watching: Clause = { kind: 'two-person', id: 'watched', materials: 'all', second: 'keeper' };
const metals = [
  { theirs: 'cobre', ours: 'copper' },
  { theirs: 'latao', ours: 'brass' },
];
const nothingLost = { whole: false, materials: [], parties: [], protocols: [] };

function adopting(clauses: readonly Clause[], materials: readonly Match[], parties: readonly Match[] = []) {
  const { draft, leftOut } = applyMatches({ ...model, clauses }, { materials, parties });
  return { clauses: draft.measure.clauses, leftOut };
}

test('our materials and parties replace the other town’s', () => {
  const quota = { quantity: { amount: '5', unit: 'KGM' }, window: { days: 7 } } as const;
  const theirs = { ...keeping, quotas: [{ ...quota, party: smelter }] };
  expect(adopting([theirs], metals, [{ theirs: smelter, ours: ourSmelter }])).toEqual({
    clauses: [{ ...keeping, materials: ['copper', 'brass'], quotas: [{ ...quota, party: ourSmelter }] }],
    leftOut: [],
  });
});

test('two of their materials can map to one of ours', () => {
  const both = metals.map(({ theirs }) => ({ theirs, ours: 'metal' }));
  expect(adopting([keeping], both).clauses).toEqual([{ ...keeping, materials: ['metal'] }]);
});

test('everything dropped from a clause is listed, including a mandate that depends on another of their protocols', () => {
  const theirs = { ...keeping, carriers: [barge], mandates: [{ party: smelter, protocol: 'relief' }] };
  expect(adopting([theirs], [{ theirs: 'cobre', ours: 'copper' }, { theirs: 'latao' }], [{ theirs: barge }])).toEqual({
    clauses: [{ ...keeping, materials: ['copper'], carriers: [] }],
    leftOut: [{ clause: 'kept', whole: false, materials: ['latao'], parties: [barge], protocols: ['relief'] }],
  });
});

test('a ban on a party that we do not have is left out, and never becomes a ban on everybody', () => {
  expect(adopting([{ ...keeping, parties: [smelter] }, watching], metals, [{ theirs: smelter }])).toEqual({
    clauses: [watching],
    leftOut: [{ ...nothingLost, clause: 'kept', whole: true, parties: [smelter] }],
  });
});

test('a share for a purpose is kept when the share for their facility is dropped', () => {
  const shares = [depot, 'repairs'].map((to) => ({ to, share: { n: 1, d: 3 } }));
  const sharing: Clause = { kind: 'allocation', id: 'shares', materials: 'all', days: 30, shares };
  expect(adopting([sharing], [], [{ theirs: depot }])).toEqual({
    clauses: [{ ...sharing, shares: shares.slice(1) }],
    leftOut: [{ ...nothingLost, clause: 'shares', parties: [depot] }],
  });
});

test.each<[string, Clause, readonly Match[], readonly Match[]]>([
  ['MatchMissing', keeping, metals.slice(1), []],
  ['MatchMissing', keeping, [...metals, { theirs: 'cobre' }], []],
  ['NothingLeftToAdopt', keeping, [{ theirs: 'cobre' }, { theirs: 'latao' }], []],
  [
    'PartyMatchedTwice',
    { ...keeping, parties: [smelter], exceptions: [barge] },
    metals,
    [smelter, barge].map((theirs) => ({ theirs, ours: ourSmelter })),
  ],
])('unclear matches are refused: %s', (name, clause, materials, parties) => {
  expect(() => adopting([clause], materials, parties)).toThrow(expect.objectContaining({ name }));
});
