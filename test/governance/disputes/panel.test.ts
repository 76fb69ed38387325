// Drawing a panel without the people whom a complaint names, and verifying the draw afterwards.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { drawCandidates, type CommunityTables } from '#community';
import type { CaseEvent } from '#custody';
import { candidatesIn } from '#governance';
import { checkNames, drawPanel, findSuccessor, MAX_NAMED, type DrawTerms } from '#governance/disputes/panel.ts';
import { areDrawsRight } from '#history/case-files/draws.ts';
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

test('if an arbiter can judge, naming people never shrinks the panel: it is filled from arbiters, then stewards, then members, and anybody can verify it', async () => {
  const officers = fc.subarray([...people('arbiter', 3), ...people('steward', 3)], { maxLength: 2 });
  await fc.assert(
    fc.property(fc.string(), fc.nat(6), fc.nat(6), fc.constantFrom(1, 3, 5), officers, (seed, a, s, size, named) => {
      fc.pre(people('arbiter', a).some((one) => !named.includes(one)));
      const town = townOf(a, s, 2);
      const seats = drawPanel(seed, town, size, []).judges.length;
      const order = [people('arbiter', a), people('steward', s), people('member', 2)]
        .flatMap((pool) => drawCandidates(seed, pool, pool.length))
        .filter((one) => !named.includes(one));
      const draw = drawPanel(seed, town, size, named);
      expect(draw.judges).toEqual(order.slice(0, seats));
      expect(findSuccessor(seed, town, { named, judges: draw.judges }, () => true)?.judge).toBe(order[seats]);
      expect(areDrawsRight([drawnEvent(seed, draw)])).toBe(true);
    }),
  );
});

describe('in a community of 3 to 30 without arbiters', () => {
  /** Most people have no part in the matter. */
  const part = fc.oneof({ weight: 4, arbitrary: fc.constant('none') }, fc.constantFrom('acted', 'named'));
  const person = fc.record({ isSteward: fc.boolean(), part, hasSignIn: fc.boolean(), admittedAt: fc.nat(12) });
  const community = fc
    .array(person, { minLength: 3, maxLength: 30, size: 'max' })
    .map((all) => all.map((one, n) => ({ ...one, id: `p${n}` })));
  const HAPPENED_AT = 10;

  test('the panel is as large as the uninvolved allow, has nobody involved, and puts a steward’s colleagues last', async () => {
    await fc.assert(
      fc.property(community, fc.constantFrom(1, 3, 5, 15), fc.string(), (all, size, seed) => {
        const idsOf = (wanted: (one: (typeof all)[number]) => boolean) => all.filter(wanted).map(({ id }) => id);
        const stewards = idsOf((one) => one.isSteward);
        const acted = idsOf((one) => one.part === 'acted');
        const named = idsOf((one) => one.part === 'named').slice(0, MAX_NAMED);
        const tables = {
          role: {
            scan: ({ role }: { role: string }) => (role === 'steward' ? stewards : []).map((id) => ({ person: id })),
          },
          member: {
            scan: ({ onPaper }: { onPaper: boolean }) =>
              all
                .filter((one) => one.hasSignIn !== onPaper)
                .map(({ id, admittedAt }) => ({ key: id, admissions: [{ position: admittedAt }] })),
          },
        } as unknown as CommunityTables;
        const terms = { ...candidatesIn(tables, HAPPENED_AT), isBarred: (one: string) => acted.includes(one) };
        const isFree = (id: string) => !acted.includes(id) && !named.includes(id);
        const freeStewards = stewards.filter(isFree);
        const freeOthers = idsOf((one) => !one.isSteward && one.hasSignIn && one.admittedAt <= HAPPENED_AT).filter(
          isFree,
        );
        const most = Math.min(size, freeStewards.length + freeOthers.length);
        const [first, then] = stewards.every(isFree) ? [freeStewards, freeOthers] : [freeOthers, freeStewards];

        const draw = drawPanel(seed, terms, size, named);
        expect(draw.judges).toHaveLength(most % 2 === 1 ? most : Math.max(0, most - 1));
        const order = [first, then].flatMap((pool) => drawCandidates(seed, pool, pool.length));
        expect(draw.judges).toEqual(order.slice(0, draw.judges.length));
        expect(areDrawsRight([drawnEvent(seed, draw)])).toBe(true);
        const isShrunk = draw.judges.length < drawPanel(seed, terms, size, []).judges.length;
        expect(checkNames(named, terms, size, { actor: 'outsider', holds: () => true })?.name).toBe(
          isShrunk ? 'TooFewJudgesLeft' : undefined,
        );
      }),
      { seed: 7, numRuns: 1_000 },
    );
  });
});

test('if the only arbiter is named, the panel is full', () => {
  expect(drawPanel('seed', townOf(1, 3, 0), 3, ['arbiter0']).judges.toSorted()).toEqual(people('steward', 3));
});

test('people who helped to run a vote do not make up the numbers', () => {
  const town = { ...townOf(0, 2, 1), lastResort: people('steward', 2) };
  expect(drawPanel('seed', town, 3, []).judges).toEqual(['member0']);
});

test('an arbiter who helped to run the vote gives way to uninvolved members', () => {
  const town = { ...townOf(1, 0, 3), lastResort: ['arbiter0'] };
  expect(drawPanel('seed', town, 3, []).judges.toSorted()).toEqual(people('member', 3));
});

test('a steward who has resigned since is not judged by former colleagues', () => {
  const town = { ...townOf(0, 3, 3), stewardsThen: ['gone'], isBarred: (one: string) => one === 'gone' };
  expect(drawPanel('seed', town, 3, []).judges.toSorted()).toEqual(people('member', 3));
});

test('a candidate who has since left office is skipped', () => {
  const [gone, next] = drawCandidates('seed', people('arbiter', 3), 2);
  const successor = findSuccessor('seed', townOf(3, 0, 0), { named: [], judges: [] }, (_, person) => person !== gone);
  expect(successor?.judge).toBe(next);
  expect(successor?.from.candidates).not.toContain(gone);
});

test('a town’s members are read only if needed, and only the first hundred in the draw are recorded', () => {
  const unread = (): never => {
    throw new Error('The members were read');
  };
  expect(drawPanel('seed', { ...townOf(3, 1, 0), members: unread }, 3, ['arbiter0']).judges).toHaveLength(3);
  const { office, candidates, judges } = drawPanel('seed', townOf(0, 0, 500), 1, []);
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
