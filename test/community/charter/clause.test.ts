// What each kind of clause denies, whatever the order in which clauses are evaluated.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  evaluateClauses,
  partiesNamedIn,
  describeClause,
  type Binding,
  type Clause,
  type EvaluationSubject,
  type Movement,
  type Untouchable,
} from '#community';
import { after, ROLES } from '#kernel';
import { NOON } from '../../support/given.ts';

const untouchable = (more: Partial<Untouchable> = {}): Untouchable => ({
  kind: 'untouchable',
  id: 'c1',
  materials: ['mycelium'],
  parties: 'all-external',
  exceptions: [],
  ...more,
});
const protocol = (name: string, ...clauses: Clause[]): Binding => ({ protocol: name, title: `About ${name}`, clauses });
const outsider = (more: Partial<Movement> = {}): Movement => ({
  act: 'acceptance',
  material: 'mycelium',
  party: 'acme',
  external: true,
  gets: 'ownership-and-custody',
  roles: [],
  seconded: [],
  attempts: [],
  at: NOON,
  ...more,
});
const insider = (more: Partial<Movement> = {}): Movement =>
  outsider({ party: 'zara', external: false, roles: ['member'], ...more });
const allowed = { allowed: true };

describe('an untouchable clause', () => {
  test('denies its materials to external parties, and names the clause', () => {
    expect(evaluateClauses([protocol('moss', untouchable())], outsider())).toEqual({
      allowed: false,
      denied: [
        {
          protocol: 'moss',
          clause: 'c1',
          words: 'No external party may acquire mycelium, as owner or as custodian (“About moss”, clause c1).',
        },
      ],
    });
  });

  test('an exception lifts only its own clause: another one still denies', () => {
    const carrier = untouchable({ exceptions: ['acme'] });
    expect(evaluateClauses([protocol('moss', carrier)], outsider())).toEqual(allowed);
    expect(evaluateClauses([protocol('moss', carrier, untouchable({ id: 'c2' }))], outsider())).toMatchObject({
      denied: [{ clause: 'c2' }],
    });
    expect(evaluateClauses([protocol('moss', carrier), protocol('fern', untouchable())], outsider())).toMatchObject({
      denied: [{ protocol: 'fern' }],
    });
  });

  test('exempts a party with a mandate while the mandating protocol is in force, whatever that protocol’s clauses', () => {
    const moss = protocol('moss', untouchable({ mandates: [{ party: 'acme', protocol: 'big-move' }] }));
    expect(evaluateClauses([moss], outsider()).allowed).toBe(false);
    expect(evaluateClauses([moss, protocol('big-move')], outsider())).toEqual(allowed);
    expect(evaluateClauses([moss, protocol('big-move')], outsider({ party: 'other' })).allowed).toBe(false);
  });
});

const keepers: Clause = {
  kind: 'certified-keeper',
  id: 'k',
  materials: ['mycelium'],
  roles: ['keeper', 'steward'],
  exceptions: ['works'],
};
const two: Clause = { kind: 'two-person', id: 't', materials: ['mycelium'], second: 'keeper' };
const dwell: Clause = { kind: 'dwell', id: 'd', materials: 'all', longest: { days: 2 }, exceptions: ['works'] };
const shares: Clause = {
  kind: 'allocation',
  id: 'a',
  materials: ['mycelium'],
  days: 30,
  shares: [
    { to: 'north', share: { n: 1, d: 3 } },
    { to: 'repair', share: { n: 2, d: 3 } },
  ],
};
const barrier: Clause = {
  kind: 'barrier-response',
  id: 'b',
  materials: 'all',
  closes: { attempts: 2, within: { hours: 1 }, lasting: { days: 1 } },
  hands: ['keeper'],
};
const reporting: Clause = {
  kind: 'reporting',
  id: 'r',
  materials: ['moss'],
  report: 'what is in store',
  every: { days: 7 },
  closes: true,
};
const minutes = (n: number): string => after(NOON, { minutes: n });
const stay = { act: 'stay', material: 'moss', party: 'zara', since: NOON } as const;
/** A movement of 1 kg to `to`, which has already had `gone` of a yield of 333,333 kg. */
const allots = (to: string, gone: string): Movement =>
  insider({
    mass: { amount: '1', unit: 'KGM' },
    allotted: {
      to,
      of: { 'p a': { yielded: { amount: '333333', unit: 'KGM' }, taken: { amount: gone, unit: 'KGM' } } },
    },
  });
const due = { act: 'due', protocol: 'p', clause: 'r', last: NOON } as const;

const quota = untouchable({ quotas: [{ party: 'acme', quantity: { amount: '1', unit: 'TNE' }, window: { days: 1 } }] });
const mass = { amount: '400', unit: 'KGM' } as const;
const taken = (kg: string, at?: string) => ({
  material: 'mycelium',
  quantity: { amount: kg, unit: 'KGM' } as const,
  ...(at === undefined ? {} : { at }),
});

const TABLE: readonly (readonly [rule: string, clause: Clause, judged: EvaluationSubject, allowed: boolean])[] = [
  ['untouchable: other materials are free', untouchable(), outsider({ material: 'glass' }), true],
  ['untouchable: the community’s own are free', untouchable(), insider(), true],
  ['untouchable: all materials', untouchable({ materials: 'all' }), outsider({ material: 'glass' }), false],
  ['untouchable: a listed party is bound, external or not', untouchable({ parties: ['zara'] }), insider(), false],
  ['untouchable: who is not listed is free', untouchable({ parties: ['zara'] }), outsider(), true],
  ['untouchable: it may not even be asked for', untouchable(), outsider({ act: 'request' }), false],
  ['untouchable: nor offered', untouchable(), outsider({ act: 'offer', gets: 'custody' }), false],
  [
    'untouchable: a listed carrier may take custody',
    untouchable({ carriers: ['acme'] }),
    outsider({ gets: 'custody' }),
    true,
  ],
  ['untouchable: and never ownership', untouchable({ carriers: ['acme'] }), outsider({ gets: 'ownership' }), false],
  ['untouchable: nor both', untouchable({ carriers: ['acme'] }), outsider(), false],
  ['untouchable: within a quota', quota, outsider({ mass, takings: { acme: [taken('600', NOON)] } }), true],
  ['untouchable: who has none draws on none', quota, outsider({ mass, party: 'other', takings: {} }), false],
  ['untouchable: no mass, no quota', quota, outsider({ takings: { acme: [] } }), false],
  ['untouchable: an intake is no way to it', quota, outsider({ act: 'intake', mass, takings: { acme: [] } }), false],
  [
    'untouchable: what was taken a window ago counts no more',
    quota,
    outsider({ mass, takings: { acme: [taken('900', NOON)] }, at: after(NOON, { days: 1 }) }),
    true,
  ],
  [
    'untouchable: other materials do not count',
    quota,
    outsider({ mass, takings: { acme: [{ ...taken('900'), material: 'glass' }] } }),
    true,
  ],
  ['certified-keeper: one of the roles takes over', keepers, insider({ roles: ['member', 'keeper'] }), true],
  ['certified-keeper: no other person does', keepers, insider({ roles: ['member', 'guardian'] }), false],
  ['certified-keeper: at intake likewise', keepers, insider({ act: 'intake', gets: 'custody' }), false],
  [
    'certified-keeper: who only owns takes nothing into hands',
    keepers,
    insider({ act: 'intake', gets: 'ownership' }),
    true,
  ],
  ['certified-keeper: an offer is not taken over yet', keepers, insider({ act: 'offer' }), true],
  ['certified-keeper: a party may be excepted', keepers, insider({ party: 'works' }), true],
  ['two-person: nobody confirmed it', two, insider(), false],
  ['two-person: somebody else did', two, insider({ seconded: [['member']] }), false],
  ['two-person: one of the role did', two, insider({ seconded: [['member'], ['member', 'keeper']] }), true],
  ['two-person: an intake passes through one pair of hands', two, insider({ act: 'intake' }), true],
  ['dwell: in time', dwell, { ...stay, at: after(NOON, { days: 1, hours: 23 }) }, true],
  ['dwell: too long', dwell, { ...stay, at: after(NOON, { days: 2 }) }, false],
  ['dwell: with whom it may stay', dwell, { ...stay, party: 'works', at: after(NOON, { days: 9 }) }, true],
  ['allocation: its share', shares, allots('north', '111110'), true],
  ['allocation: more than its share', shares, allots('north', '111110.000000001'), false],
  ['allocation: who has none', shares, allots('south', '0'), false],
  ['barrier-response: one attempt', barrier, outsider({ attempts: [NOON], at: minutes(1) }), true],
  [
    'barrier-response: as many as it takes',
    barrier,
    outsider({ attempts: [NOON, minutes(60)], at: minutes(61) }),
    false,
  ],
  ['barrier-response: too far apart', barrier, outsider({ attempts: [NOON, minutes(61)], at: minutes(62) }), true],
  [
    'barrier-response: it opens again',
    barrier,
    outsider({ attempts: [NOON, minutes(1)], at: after(minutes(1), { days: 1 }) }),
    true,
  ],
  [
    'barrier-response: while a barrier stands, others than it says take nothing over',
    barrier,
    insider({ keptIn: true }),
    false,
  ],
  ['barrier-response: who it says does', barrier, insider({ keptIn: true, roles: ['keeper'] }), true],
  ['barrier-response: nobody takes over what is only offered', barrier, insider({ keptIn: true, act: 'offer' }), true],
  [
    'barrier-response: the community’s own are not shut out',
    barrier,
    insider({ attempts: [NOON, minutes(1)], at: minutes(2) }),
    true,
  ],
  ['reporting: in time', reporting, { ...due, at: after(NOON, { days: 6, hours: 23 }) }, true],
  ['reporting: overdue', reporting, { ...due, at: after(NOON, { days: 7 }) }, false],
  ['reporting: another clause’s', reporting, { ...due, clause: 'other', at: after(NOON, { days: 8 }) }, true],
];

test('an insufficient quota reports what is left, counting reservations', () => {
  const verdict = evaluateClauses(
    [protocol('p', quota)],
    outsider({ mass, takings: { acme: [taken('500.1', NOON), taken('100')] } }),
  );
  expect(verdict).toMatchObject({
    denied: [{ words: `${describeClause(quota, 'About p')} Of a quota of 1 TNE within 1 day, 0.3999 TNE are left.` }],
  });
});

describe('each kind of clause', () => {
  test.each(TABLE)('%s', (_, clause, judged, expected) => {
    const verdict = evaluateClauses([protocol('p', clause)], judged);
    expect(verdict).toEqual(
      expected
        ? allowed
        : {
            allowed: false,
            denied: [
              { protocol: 'p', clause: clause.id, words: expect.stringContaining(describeClause(clause, 'About p')) },
            ],
          },
    );
  });

  test.each([
    [keepers, 'Only a keeper or steward may take over mycelium (“T”, clause k).'],
    [two, 'Nobody passes on mycelium alone: another keeper has to confirm it (“T”, clause t).'],
    [dwell, 'Nobody holds any material for longer than 2 days (“T”, clause d).'],
    [
      shares,
      'What comes in of mycelium within 30 days goes to north (1/3) and repair (2/3), and to nobody else (“T”, clause a).',
    ],
    [
      barrier,
      'After 2 refused requests within 1 hour, any material is closed to a party for 1 day. While a barrier keeps any material in, only a keeper takes it over (“T”, clause b).',
    ],
    [reporting, 'Who holds or gets moss reports every 7 days: what is in store (“T”, clause r).'],
  ] as const)('reads as a sentence: %#', (clause, words) => {
    expect(describeClause(clause, 'T')).toBe(words);
  });

  test('says which parties it names', () => {
    const full = untouchable({
      parties: ['a'],
      exceptions: ['b'],
      carriers: ['c'],
      mandates: [{ party: 'd', protocol: 'p' }],
    });
    expect(partiesNamedIn(full)).toEqual(['a', 'b', 'c', 'd']);
    expect([keepers, dwell, two, shares, barrier, reporting].map(partiesNamedIn)).toEqual([
      ['works'],
      ['works'],
      [],
      [],
      [],
      [],
    ]);
  });
});

describe('for any set of clauses', () => {
  const parties = fc.constantFrom('acme', 'other', 'zara');
  const some = fc.uniqueArray(parties);
  const of = fc.oneof(fc.constant('all' as const), fc.subarray(['mycelium', 'glass']));
  const id = fc.constantFrom('c1', 'c2', 'c3');
  const clause: fc.Arbitrary<Clause> = fc.oneof(
    fc.record({
      kind: fc.constant('untouchable' as const),
      id,
      materials: of,
      parties: fc.oneof(fc.constant('all-external' as const), some),
      exceptions: some,
      carriers: some,
      mandates: fc.array(fc.record({ party: parties, protocol: fc.constantFrom('p', 'q') }), { maxLength: 1 }),
    }),
    fc.record({
      kind: fc.constant('certified-keeper' as const),
      id,
      materials: of,
      roles: fc.subarray([...ROLES], { minLength: 1 }),
      exceptions: some,
    }),
    fc.record({ kind: fc.constant('two-person' as const), id, materials: of, second: fc.constantFrom(...ROLES) }),
    fc.record({
      kind: fc.constant('barrier-response' as const),
      id,
      materials: of,
      hands: fc.subarray([...ROLES], { minLength: 1 }),
      closes: fc.record({
        attempts: fc.integer({ min: 1, max: 3 }),
        within: fc.record({ minutes: fc.integer({ min: 0, max: 9 }) }),
        lasting: fc.record({ minutes: fc.integer({ min: 0, max: 9 }) }),
      }),
    }),
    fc.constant(dwell),
    fc.constant(shares),
    fc.constant(reporting),
  );
  const roles = fc.subarray([...ROLES]);
  const attempts = fc
    .array(fc.integer({ min: 0, max: 9 }), { maxLength: 4 })
    .map((at) => at.toSorted((a, b) => a - b).map(minutes));
  const movement: fc.Arbitrary<Movement> = fc.record({
    act: fc.constantFrom('intake', 'request', 'offer', 'acceptance'),
    material: fc.constantFrom('mycelium', 'glass'),
    party: parties,
    external: fc.boolean(),
    gets: fc.constantFrom('custody', 'ownership', 'ownership-and-custody'),
    roles,
    seconded: fc.array(roles, { maxLength: 2 }),
    attempts,
    at: fc.integer({ min: 9, max: 12 }).map(minutes),
  });
  const bindings = (...names: string[]) =>
    fc.array(
      fc
        .tuple(fc.constantFrom(...names), fc.array(clause, { maxLength: 3 }))
        .map(([name, clauses]) => protocol(name, ...clauses)),
      { maxLength: 3 },
    );
  const names = (verdict: ReturnType<typeof evaluateClauses>): string[] =>
    verdict.allowed ? [] : verdict.denied.map((denial) => JSON.stringify(denial)).toSorted();

  test('deny wins: together they deny whatever any one of them denies', async () => {
    // These protocols grant no mandates, so adding one never exempts anybody.
    await fc.assert(
      fc.property(bindings('x', 'y'), bindings('x', 'y'), movement, (few, more, asked) => {
        expect(names(evaluateClauses([...few, ...more], asked))).toEqual(
          [...names(evaluateClauses(few, asked)), ...names(evaluateClauses(more, asked))].toSorted(),
        );
      }),
    );
  });

  test('neither the order of protocols nor that of clauses matters', async () => {
    await fc.assert(
      fc.property(bindings('p', 'q', 'x'), movement, (protocols, asked) => {
        const turned = protocols.toReversed().map((one) => ({ ...one, clauses: one.clauses.toReversed() }));
        expect(names(evaluateClauses(turned, asked))).toEqual(names(evaluateClauses(protocols, asked)));
      }),
    );
  });

  test('an exception lifts its own clause and no other', async () => {
    await fc.assert(
      fc.property(bindings('x', 'y'), movement, clause, (others, asked, one) => {
        if (one.kind !== 'untouchable' && one.kind !== 'certified-keeper') return;
        const excepting: Clause = { ...one, exceptions: [...(one.exceptions ?? []), asked.party] };
        expect(names(evaluateClauses([...others, protocol('z', excepting)], asked))).toEqual(
          names(evaluateClauses(others, asked)),
        );
      }),
    );
  });
});
