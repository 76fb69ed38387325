// Delegation: who carries whose vote, and what it comes to.
import { afterEach, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  charter,
  communityView,
  FOUNDING_RULES,
  membership,
  type CharterEvent,
  type MembershipEvent,
} from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import { ballotCountInquiry } from '#governance/counting/counting.ts';
import { delegateLoadsInquiry } from '#governance/counting/delegates.ts';
import { recountInquiry } from '#governance/counting/recount.ts';
import { countCarriedVotes, followChain } from '#governance/delegation/chains.ts';
import { listDelegates } from '#governance/delegation/delegation.queries.ts';
import {
  delegationDecider,
  delegationEvents,
  delegationStream,
  type DelegationEvent,
  type DelegationScope,
} from '#governance/delegation/delegation.ts';
import { delegationsView } from '#governance/delegation/delegation.view.ts';
import { snapshotDelegations, computeInterimTally, type InterimTally } from '#governance/delegation/interim-tally.ts';
import { summariseDelegatedVotes } from '#governance/delegation/loads.ts';
import { unsealInquiry } from '#governance/privacy/unsealing.ts';
import type { DelegatedVotes } from '#governance/proposal-state/certificate.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, proposalStream } from '#governance/proposal-state/proposal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { ballotStream } from '#governance/voting/ballot.events.ts';
import { newPrivateKey, publicKeyOf, sealBallot } from '#governance/voting/sealing.ts';
import { SimulatedClock, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { readLogAsOf, type WholeLog } from '#runtime';
import { at, folded, given, NOON, recorded, type Past } from '../../support/given.ts';
import { append, logOf } from '../../support/log-of.ts';
import { MemoryLog } from '../../support/memory-log.ts';
import { RememberedView, tablesAfter } from '../../support/memory-tables.ts';
import {
  admitted,
  cast,
  CLOSES,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  living,
  NOOR,
  opened,
  outsider,
  P,
  pollsClosed,
  sealed,
  STRANGER,
  votingClosed,
  ZARA,
} from '../village.ts';

const delegating: CharterEvent = {
  type: 'RulesChanged',
  data: {
    proposal: 'p',
    rules: { ...FOUNDING_RULES, delegation: { allowed: true, topics: ['trade'] } },
    charterRevision: 2,
  },
};
const gives = (person: string, to: string, scope: DelegationScope = 'all', named = false): DelegationEvent => ({
  type: 'DelegationGiven',
  data: { person, to, scope, named },
});
const revokes = (person: string, to: string, scope: DelegationScope = 'all', named = false): DelegationEvent => ({
  type: 'DelegationRevoked',
  data: { person, to, scope, named },
});

describe('a delegation', () => {
  const context = {
    charter: folded(charter, ...inForce, delegating),
    membership: folded(membership, admitted(ILMARI)),
    delegate: folded(membership, admitted(ZARA)),
    proposal: folded(proposalFold, ...inDeliberation),
  };
  const give = (
    body: { scope?: DelegationScope; to?: string; named?: boolean } = {},
    past: readonly DelegationEvent[] = [],
    more: object = {},
  ) =>
    given(delegationDecider, ...past, { ...context, ...more }).when(
      'GiveDelegation',
      { scope: 'all', to: ZARA, named: false, ...body },
      { actor: ILMARI },
    );

  test('goes from one member to another, for everything, a charter topic or one proposal', () => {
    give().then(gives(ILMARI, ZARA));
    give({ scope: 'topic.trade', named: true }).then(gives(ILMARI, ZARA, 'topic.trade', true));
    give({ scope: `proposal.${P}` }).then(gives(ILMARI, ZARA, `proposal.${P}`));
    give({ scope: 'topic.art' }).thenRefused('NoSuchTopic', { topics: ['trade'] });
    give({ scope: `proposal.${P}` }, [], { proposal: proposalFold.initial }).thenRefused('NoSuchProposal');
    give({ to: ILMARI }).thenRefused('OwnDelegate');
    give({}, [], { delegate: outsider }).thenRefused('DelegateNoMember');
    give({}, [], { membership: outsider }).thenRefused('MembersOnly');
  });

  test('needs a charter that allows it, or a vote that was frozen under one that did', () => {
    give({}, [], { charter: living }).thenRefused('DelegationOff');
    const voted = folded(proposalFold, ...inDeliberation, freezes({}), sealed(), opened);
    const scope = `proposal.${P}`;
    give({ scope }, [], { charter: living, proposal: voted }).then(gives(ILMARI, ZARA, `proposal.${P}`));
    give({ scope }, [], { charter: living }).thenRefused('DelegationOff');
    give({ scope }, [], { charter: living, proposal: folded(proposalFold, ...inDeliberation, frozen()) }).thenRefused(
      'DelegationOff',
    );
  });

  test('can be replaced and revoked', () => {
    give({}, [gives(ILMARI, ZARA)]).thenRefused('SameDelegation');
    give({ named: true }, [gives(ILMARI, ZARA)]).then(gives(ILMARI, ZARA, 'all', true));
    give({ to: NOOR }, [gives(ILMARI, ZARA)]).then(gives(ILMARI, NOOR));
    const revoke = (past: readonly DelegationEvent[]) =>
      given(delegationDecider, ...past, context).when('RevokeDelegation', { scope: 'all' }, { actor: ILMARI });
    revoke([gives(ILMARI, ZARA, 'all', true)]).then(revokes(ILMARI, ZARA, 'all', true));
    revoke([]).thenRefused('NoDelegation');
    revoke([gives(ILMARI, ZARA), revokes(ILMARI, ZARA)]).thenRefused('NoDelegation');
  });

  test('is visible only to its owner, or to members if the owner allows it', () => {
    const audience = (event: DelegationEvent) => {
      const { visibility } = delegationEvents.DelegationGiven;
      return typeof visibility === 'function' ? visibility(event.data) : visibility;
    };
    expect(audience(gives(ILMARI, ZARA))).toEqual([{ person: ILMARI }]);
    expect(audience(gives(ILMARI, ZARA, 'all', true))).toEqual(['community', { person: ILMARI }]);
  });

  test('adds to its delegate’s count of delegations', () => {
    given(delegationsView, gives(ILMARI, ZARA), gives(NOOR, ZARA), gives(ILMARI, NOOR, 'topic.trade')).then(
      'delegate',
      {
        [`${ZARA}/all`]: { person: ZARA, scope: 'all', direct: 2, isTold: false },
        [`${NOOR}/topic.trade`]: { person: NOOR, scope: 'topic.trade', direct: 1, isTold: false },
      },
    );
    given(delegationsView, gives(ILMARI, ZARA), gives(ILMARI, ZARA, 'all', true), gives(ILMARI, NOOR)).then(
      'delegate',
      { [`${NOOR}/all`]: { person: NOOR, scope: 'all', direct: 1, isTold: false } },
    );
    given(delegationsView, gives(ILMARI, ZARA), revokes(ILMARI, ZARA)).then('delegate', {});
  });

  test('is counted publicly only from five up, in steps of five, so the number does not reveal who revoked', () => {
    const owners = Array.from({ length: 11 }, (_, n) => `owner ${n}`);
    const numberOf = (given_: number, left = 0, scope: DelegationScope = 'all') => {
      const past = [
        ...owners.slice(0, given_).map((one) => gives(one, ZARA)),
        ...owners.slice(0, left).map((one) => revokes(one, ZARA)),
      ];
      return listDelegates(tablesAfter(delegationsView, recorded<DelegationEvent>([gives(ILMARI, NOOR), ...past])), {
        scope,
      }).rows.map(({ direct }) => direct);
    };
    expect([
      numberOf(4),
      numberOf(5),
      numberOf(9),
      numberOf(11),
      numberOf(9, 1),
      numberOf(9, 5),
      numberOf(9, 0, 'topic.trade'),
    ]).toEqual([[], [5], [5], [10], [5], [], []]);
  });
});

/** `a>b`: a delegates to b; capital letters have a ballot; after a slash: who is off the roll. */
function scene(text: string) {
  const [edges = '', off = ''] = text.split('/');
  const to = new Map<string, string>();
  const people = new Set<string>();
  for (const edge of edges.split(' ').filter((one) => one !== '')) {
    const [from, target] = edge.split('>') as [string, string?];
    people.add(from);
    if (target === undefined) continue;
    people.add(target);
    to.set(from, target);
  }
  const roll = new Set([...people].filter((person) => !off.includes(person)));
  const hasBallot = (person: string): boolean => person === person.toUpperCase();
  return { roll, hasBallot, delegateOf: (person: string) => to.get(person) };
}

describe('carrying delegated votes', () => {
  const carried = (text: string) => Object.fromEntries(countCarriedVotes(scene(text)));

  test('a chain stops at the first person with a ballot', () => {
    expect(carried('a>b b>C C>D')).toEqual({ C: 2 });
  });

  test('a voter’s own ballot overrides their delegation', () => {
    expect(carried('A>B c>A')).toEqual({ A: 1 });
  });

  test('a person who is not on the roll breaks the chain, and has no vote to carry', () => {
    expect(carried('a>b b>C/b')).toEqual({});
    expect(carried('a>B b>B/b')).toEqual({ B: 1 });
  });

  test('a cycle without a ballot counts as absent, and so does anybody who delegates into it', () => {
    expect(carried('a>b b>c c>a d>a')).toEqual({});
    expect(carried('a>b b>a c>D')).toEqual({ D: 1 });
  });

  test('a non-voter without a delegation has no vote', () => {
    expect(carried('a b>a')).toEqual({});
  });

  const world = fc.integer({ min: 1, max: 12 }).chain((n) =>
    fc.record({
      edges: fc.array(fc.option(fc.nat(n - 1)), { minLength: n, maxLength: n }),
      ballots: fc.array(fc.boolean(), { minLength: n, maxLength: n }),
      onRoll: fc.array(fc.boolean(), { minLength: n, maxLength: n }),
      order: fc.shuffledSubarray(
        Array.from({ length: n }, (_, i) => i),
        { minLength: n },
      ),
    }),
  );
  type World = { edges: (number | null)[]; ballots: boolean[]; onRoll: boolean[] };
  const made = ({ edges, ballots, onRoll }: World, order: readonly number[]) => ({
    roll: new Set(order.filter((i) => onRoll[i]).map(String)),
    hasBallot: (person: string) => (ballots[Number(person)] ?? false) && (onRoll[Number(person)] ?? false),
    delegateOf: (person: string) =>
      (edges[Number(person)] ?? null) === null ? undefined : String(edges[Number(person)]),
  });

  test('ballots, carried votes and absentees add up to the roll, in any order', async () => {
    await fc.assert(
      fc.property(world, ({ order, ...drawn }) => {
        const forwards = made(
          drawn,
          order.toSorted((a, b) => a - b),
        );
        const mixed = made(drawn, order);
        const result = countCarriedVotes(forwards);
        expect([...countCarriedVotes(mixed)].toSorted()).toEqual([...result].toSorted());
        const ends = [...forwards.roll].map((person) =>
          forwards.hasBallot(person)
            ? 'own'
            : followChain(person, { ...forwards, roll: (who) => forwards.roll.has(who) }, 99).end,
        );
        const carriedVotes = [...result.values()].reduce((sum, number) => sum + number, 0);
        expect(carriedVotes).toBe(ends.filter((end) => end === 'ballot').length);
        for (const [delegate] of result) expect(forwards.hasBallot(delegate)).toBe(true);
        expect(
          ends.filter((end) => end === 'own').length +
            carriedVotes +
            ends.filter((end) => end !== 'own' && end !== 'ballot').length,
        ).toBe(forwards.roll.size);
      }),
    );
  });
});

let log: MemoryLog | undefined;
afterEach(() => log?.shutdown());

const told = async (...events: readonly (readonly [string, Event])[]): Promise<MemoryLog> =>
  (log = await logOf(...events));

const joins = (person: string): [string, MembershipEvent] => [
  `member-${person}`,
  { type: 'MemberAdmitted', data: { person, roles: ['member'], as: 'founder' } },
];
const ofDelegation = (event: DelegationEvent): [string, Event] => [delegationStream(event.data.person), event];
const votes = (voter: string, choice: string): [string, Event] => [ballotStream(P, voter), cast(voter, choice)];
const freezes = (fixed: { topic?: string; cap?: number }): ProposalEvent =>
  ({ ...frozen(), data: { ...frozen().data, delegation: fixed } }) as ProposalEvent;
const voteOn = (fixed: { topic?: string; cap?: number }): [string, Event][] =>
  [...inDeliberation, freezes(fixed), sealed(), opened].map((event) => [proposalStream(P), event]);

const loadsIn = (whole: WholeLog) => delegateLoadsInquiry.answer(whole, { proposal: P }).rows;

describe('the count', () => {
  const PEOPLE = ['a', 'b', 'c', 'd', 'e', 'f'];

  async function counted(fixed: { topic?: string; cap?: number }, ...events: readonly (readonly [string, Event])[]) {
    const past = [...PEOPLE.map(joins), ...voteOn(fixed), joins('late'), ...events];
    const whole = readLogAsOf(await told(...past), catalogue, 1_000);
    const tally = ballotCountInquiry.answer(whole, { proposal: P });
    // Views say the same while the vote is on.
    const { carried, ...counts } = byViews(past.map(([, event]) => event)) ?? {};
    expect(tally).toMatchObject(counts);
    expect((tally as { readonly delegation?: DelegatedVotes }).delegation?.carried).toBe(carried);
    return { tally, loads: loadsIn(whole) };
  }

  function byViews(events: readonly Event[]): InterimTally | undefined {
    const past = recorded(events);
    const status = tablesAfter(protocolStatusView, past);
    const row = status.proposal.get(P);
    const all = snapshotDelegations(tablesAfter(delegationsView, past));
    if (!row || !all) return undefined;
    const members = new RememberedView(communityView, past);
    return computeInterimTally(status, row, all, {
      frozen: members.at(row.frozenAt ?? 0),
      present: members.at(past.length),
    });
  }

  test('includes the votes that delegates carry, which also count towards the quorum', async () => {
    const { tally, loads } = await counted(
      {},
      ofDelegation(gives('a', 'b')),
      ofDelegation(gives('b', 'c')),
      ofDelegation(gives('late', 'c')),
      ofDelegation(gives('e', 'f')),
      votes('c', 'yes'),
      votes('d', 'no'),
    );
    expect(tally).toMatchObject({ yes: 3, no: 1, abstain: 0, delegation: { delegates: 1, carried: 2, largest: 2 } });
    expect(loads).toEqual([{ person: 'c', carried: 2 }]);
  });

  test('takes the most specific delegation: proposal before topic before all', async () => {
    const given = [gives('a', 'b'), gives('a', 'c', 'topic.trade'), gives('a', 'd', `proposal.${P}`)].map(ofDelegation);
    const ballots = [votes('b', 'yes'), votes('c', 'no'), votes('d', 'abstain')];
    expect((await counted({ topic: 'trade' }, ...given, ...ballots)).tally).toMatchObject({
      yes: 1,
      no: 1,
      abstain: 2,
    });
    expect((await counted({ topic: 'trade' }, ...given.slice(0, 2), ...ballots)).tally).toMatchObject({
      yes: 1,
      no: 2,
      abstain: 1,
    });
    expect((await counted({}, ...given.slice(0, 2), ...ballots)).tally).toMatchObject({ yes: 2, no: 1, abstain: 1 });
  });

  test('uses delegations as of the close, and a voter’s own ballot overrides them, even an abstention', async () => {
    expect(
      (
        await counted(
          {},
          ofDelegation(gives('a', 'b')),
          ofDelegation(gives('a', 'c')),
          votes('b', 'yes'),
          votes('c', 'no'),
        )
      ).tally,
    ).toMatchObject({ yes: 1, no: 2 });
    expect(
      (await counted({}, ofDelegation(gives('a', 'b')), ofDelegation(revokes('a', 'b')), votes('b', 'yes'))).tally,
    ).toMatchObject({ yes: 1, delegation: { carried: 0, delegates: 0 } });
    expect(
      (await counted({}, ofDelegation(gives('a', 'b')), votes('a', 'abstain'), votes('b', 'yes'))).tally,
    ).toMatchObject({ yes: 1, abstain: 1 });
  });

  test('keeps votes delegated to somebody who left after the freeze, but carries no vote for a person who left', async () => {
    const over = (person: string, to: string, keeps: boolean): [string, Event] => {
      const { type, data } = revokes(person, to);
      return ofDelegation({
        type,
        data: { ...data, because: 'membership-ended', ...(keeps ? { keeps } : {}) },
      } as DelegationEvent);
    };
    const given = [ofDelegation(gives('a', 'b')), votes('b', 'yes')];
    expect((await counted({}, ...given, over('a', 'b', true))).tally).toMatchObject({ yes: 2 });
    expect((await counted({}, ...given, over('a', 'b', false))).tally).toMatchObject({ yes: 1 });
    expect((await counted({}, ...given, over('a', 'b', true), ofDelegation(gives('a', 'c')))).tally).toMatchObject({
      yes: 1,
    });
    // The service may have been away when it was to end the delegation, or the person comes back and gives another one.
    const leaves = (person: string): [string, MembershipEvent] => [
      `member-${person}`,
      { type: 'MemberLeft', data: { person, roles: ['member'] } },
    ];
    expect((await counted({}, ...given, leaves('a'))).tally).toMatchObject({ yes: 1 });
    expect(
      (await counted({}, ...given, leaves('a'), joins('a'), ofDelegation(gives('a', 'b', `proposal.${P}`)))).tally,
    ).toMatchObject({ yes: 1 });
    // Who was struck off has given up nothing.
    const struck = {
      type: 'MemberLeft',
      data: { person: 'a', roles: ['member'], because: 'moved-away' },
    } as MembershipEvent;
    expect((await counted({}, ...given, ['member-a', struck])).tally).toMatchObject({ yes: 2 });
    // Whose ballot is on record carries on.
    expect((await counted({}, ...given, leaves('b'))).tally).toMatchObject({ yes: 2 });
    const before = await told(
      ...PEOPLE.map(joins),
      ofDelegation(gives('a', 'b')),
      over('a', 'b', true),
      ...voteOn({}),
      votes('b', 'yes'),
    );
    expect(ballotCountInquiry.answer(readLogAsOf(before, catalogue, 1_000), { proposal: P })).toMatchObject({ yes: 1 });
  });

  test('ignores changes to delegations from the closing time on, however late the polls are closed', async () => {
    const clock = new SimulatedClock(NOON);
    const box = (log = new MemoryLog({ clock }));
    const happen = async (...events: readonly (readonly [string, Event])[]) => {
      for (const [stream, event] of events) await append(box, stream, event);
    };
    await happen(
      ...PEOPLE.map(joins),
      ...voteOn({}),
      ofDelegation(gives('a', 'b')),
      ofDelegation(gives('c', 'd')),
      votes('b', 'yes'),
      votes('d', 'no'),
    );
    clock.advanceTo(CLOSES);
    await happen(ofDelegation(gives('e', 'b')), ofDelegation(gives('c', 'b')), ofDelegation(revokes('a', 'b')), [
      'member-a',
      { type: 'MemberLeft', data: { person: 'a', roles: ['member'] } },
    ]);
    await happen([proposalStream(P), pollsClosed]);
    expect(ballotCountInquiry.answer(readLogAsOf(box, catalogue, box.head().position), { proposal: P })).toMatchObject({
      yes: 2,
      no: 2,
      delegation: { delegates: 2, carried: 2 },
    });
  });

  test('leaves out people who had no identity at the freeze and vote on paper', async () => {
    const identified: MembershipEvent = {
      type: 'MemberAdmitted',
      data: { person: 'a', roles: ['member'], as: 'admitted', entered: { position: 1, time: 0 }, onPaper: true },
    };
    expect(
      (await counted({}, ['member-a', identified], ofDelegation(gives('a', 'b')), votes('b', 'yes'))).tally,
    ).toMatchObject({ yes: 1 });
  });

  test('lets nobody carry more than the cap', async () => {
    const all = ['a', 'b', 'c'].map((person) => ofDelegation(gives(person, 'd')));
    const { tally, loads } = await counted({ cap: 2 }, ...all, votes('d', 'yes'));
    expect(tally).toMatchObject({ yes: 3, delegation: { carried: 2, largest: 2 } });
    // Whoever gave it a vote can be told that not all of them count.
    expect(loads).toEqual([{ person: 'd', carried: 2, beyond: 1 }]);
  });

  test('lists each delegate’s votes page by page, largest first, so that anybody can hash the whole list', async () => {
    const given = [gives('a', 'f'), gives('b', 'f'), gives('c', 'e')].map(ofDelegation);
    const whole = readLogAsOf(
      await told(...PEOPLE.map(joins), ...voteOn({}), ...given, ...['d', 'e', 'f'].map((one) => votes(one, 'yes'))),
      catalogue,
      1_000,
    );
    const page = (after?: string) =>
      delegateLoadsInquiry.answer(whole, { proposal: P, limit: 1, ...(after === undefined ? {} : { after }) });
    expect([page(), page('f')]).toEqual([
      { rows: [{ person: 'f', carried: 2 }], next: 'f' },
      { rows: [{ person: 'e', carried: 1 }] },
    ]);
    expect(() => page('d')).toThrow(expect.objectContaining({ name: 'InvalidCursor' }));
    const { delegation } = ballotCountInquiry.answer(whole, { proposal: P }) as { readonly delegation: DelegatedVotes };
    expect(delegation.hash).toBe(
      summariseDelegatedVotes(new Map(loadsIn(whole).map(({ person, carried }) => [person, carried]))).hash,
    );
  });

  test('of a sealed vote includes delegations once it is opened, and votes carried by a spoiled ballot do not count', async () => {
    const privateKey = newPrivateKey();
    const sealing = {
      length: 7,
      threshold: 1,
      trustees: [{ trustee: 'service', key: publicKeyOf(privateKey) }],
      release: { days: 7 },
    };
    const underSeal = { ...freezes({}), data: { ...freezes({}).data, privacy: 'sealed', sealing } } as ProposalEvent;
    const vote = [...inDeliberation, underSeal, sealed(), opened].map((event): [string, Event] => [
      proposalStream(P),
      event,
    ]);
    const seals = async (voter: string, choice: string) =>
      votes(voter, await sealBallot(sealing, { vote: P, voter }, choice));
    const box = await told(
      ...PEOPLE.map(joins),
      ...vote,
      ofDelegation(gives('a', 'b')),
      ofDelegation(gives('d', 'c')),
      await seals('b', 'yes'),
      await seals('c', 'perhaps'),
      [proposalStream(P), pollsClosed],
    );
    const found = await unsealInquiry.answer(readLogAsOf(box, catalogue, box.head().position), {
      proposal: P,
      after: 0,
      keys: [[0, privateKey]],
    });
    await append(box, 'unsealing', { type: 'BallotsUnsealed', data: { proposal: P, round: 1, ...found } });
    expect(ballotCountInquiry.answer(readLogAsOf(box, catalogue, 1_000), { proposal: P })).toMatchObject({
      yes: 2,
      no: 0,
      abstain: 0,
      spoiled: 2,
      delegation: { carried: 2 },
    });
  });

  test('is certified with the carried votes, and a recount agrees', async () => {
    const events = [
      ...PEOPLE.map(joins),
      ...voteOn({}),
      ofDelegation(gives('a', 'b')),
      votes('b', 'yes'),
      votes('c', 'yes'),
      votes('d', 'no'),
    ];
    const before = await told(...events);
    const tally = ballotCountInquiry.answer(readLogAsOf(before, catalogue, 1_000), { proposal: P });
    const pollsClosedAt = before.head().position + 1;
    await before.shutdown();
    const past: Past<ProposalEvent>[] = [
      ...inDeliberation,
      at(freezes({}), { position: 10 }),
      sealed(6),
      opened,
      at(pollsClosed, { position: pollsClosedAt }),
      votingClosed(pollsClosedAt),
    ];
    const certified = given(votingDecider, ...past, { roll: undefined, swing: undefined, tally }).when(
      'CertifyProposal',
      {
        proposal: P,
      },
    ).decision;
    if (!certified.accepted) throw certified.rejection;
    const after = [pollsClosed, votingClosed(pollsClosedAt), certified.events[0] as ProposalEvent].map(
      (event): [string, Event] => [proposalStream(P), event],
    );
    // Given after the close: it changes nothing.
    const whole = readLogAsOf(
      await told(...events, after[0] as [string, Event], ofDelegation(gives('e', 'd')), ...after.slice(1)),
      catalogue,
      1_000,
    );
    expect(await recountInquiry.answer(whole, { proposal: P, under: {} })).toMatchObject({
      agrees: true,
      certificate: { yes: 3, no: 1, delegation: { carried: 1 } },
      recounted: { yes: 3, no: 1, delegation: { carried: 1 } },
    });
    expect(loadsIn(whole)).toEqual([{ person: 'b', carried: 1 }]);
  });
});

test('an unknown id is not a delegate', () => {
  const context = {
    charter: folded(charter, ...inForce, delegating),
    membership: folded(membership, admitted(ILMARI)),
    delegate: membership.initial,
    proposal: proposalFold.initial,
  };
  given(delegationDecider, context)
    .when('GiveDelegation', { scope: 'all', to: STRANGER, named: false }, { actor: ILMARI })
    .thenRefused('DelegateNoMember', { delegate: STRANGER });
});
