// Drawing a panel without the people whom a complaint names, and verifying the draw afterwards.
import { expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { drawCandidates } from '#community';
import { drawPanel, findSuccessor, type DrawTerms } from '#governance/disputes/panel.ts';
import { areDrawsRight } from '#history/case-files/draws.ts';
import type { CaseEvent } from '#history/cases';
import { NOON } from '../../support/given.ts';

const people = (prefix: string, count: number) => Array.from({ length: count }, (_, n) => `${prefix}${n}`);

function townOf(arbiters: number, stewards: number, others: number): DrawTerms {
  const holders = { arbiter: people('arbiter', arbiters), steward: people('steward', stewards) };
  const members = () => [...holders.arbiter, ...holders.steward, ...people('member', others)];
  return { holders, members, isBarred: () => false };
}

const of = { case: 'case', subject: 'sale', parties: [] };
const drawnEvent = (seed: string, draw: ReturnType<typeof drawPanel>): CaseEvent => ({
  type: 'CaseJudgesDrawn',
  data: { ...of, seed, ...draw },
});

test('naming people never shrinks a panel: it is filled from arbiters, then stewards, then members, and anybody can verify it', () => {
  const officers = fc.subarray([...people('arbiter', 3), ...people('steward', 3)], { maxLength: 2 });
  fc.assert(
    fc.property(fc.string(), fc.nat(6), fc.nat(6), fc.constantFrom(1, 3, 5), officers, (seed, a, s, size, named) => {
      const town = townOf(a, s, 2);
      const seats = drawPanel(seed, town, size, []).judges.length;
      const order = [people('arbiter', a), people('steward', s), people('member', 2)]
        .flatMap((pool) => drawCandidates(seed, pool, pool.length))
        .filter((one) => !named.includes(one));
      const draw = drawPanel(seed, town, size, named);
      expect(draw.judges).toEqual(order.slice(0, seats));
      expect(findSuccessor(seed, town, [...named, ...draw.judges], () => true)?.judge).toBe(order[seats]);
      expect(areDrawsRight([drawnEvent(seed, draw)])).toBe(true);
    }),
  );
});

test('a candidate who has since left office is skipped', () => {
  const [gone, next] = drawCandidates('seed', people('arbiter', 3), 2);
  const successor = findSuccessor('seed', townOf(3, 0, 0), [], (_, person) => person !== gone);
  expect(successor?.judge).toBe(next);
  expect(successor?.from.candidates).not.toContain(gone);
});

test('a town’s members are read only if needed, and only the first hundred in the draw are recorded', () => {
  const unread = (): never => {
    throw new Error('The members were read');
  };
  expect(drawPanel('seed', { ...townOf(3, 1, 0), members: unread }, 3, ['arbiter0']).judges).toHaveLength(3);
  const { office, candidates, judges } = drawPanel('seed', townOf(1, 0, 500), 3, ['arbiter0']);
  expect([office, candidates.length, judges]).toEqual([
    'member',
    100,
    drawCandidates('seed', people('member', 500), 1),
  ]);
});

test('a case file’s check finds a judge who was picked by hand, or is named in the complaint', () => {
  const town = townOf(5, 0, 0);
  const draw = drawPanel('seed', town, 1, []);
  const [first = '', second = '', third = ''] = drawCandidates('seed', draw.candidates, 3);
  const from = { office: 'arbiter', candidates: [second, third] } as const;
  const replacedBy = (judge: string): CaseEvent => ({
    type: 'CaseJudgeReplaced',
    data: { ...of, before: first, judge, from },
  });
  const complaint = { about: 'lot', material: 'glass', party: 'us', by: 'kim', statement: '', evidence: [] } as const;
  const naming: CaseEvent = {
    type: 'CaseOpened',
    data: { ...of, ...complaint, named: [first], panel: 1, until: NOON },
  };
  expect(areDrawsRight([drawnEvent('seed', draw), replacedBy(second)])).toBe(true);
  expect(areDrawsRight([drawnEvent('seed', draw), replacedBy(third)])).toBe(false);
  expect(areDrawsRight([drawnEvent('seed', { ...draw, judges: [second] })])).toBe(false);
  expect(areDrawsRight([naming, drawnEvent('seed', draw)])).toBe(false);
});
