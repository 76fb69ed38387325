// A proposal's rules from its draft to its freeze.
import { describe, expect, test } from '@jest/globals';
import { charter, FOUNDING_RULES, type CharterEvent, type Rules } from '#community';
import { decisionRuleFor, type Measure } from '#governance/proposal-state/measure.ts';
import { proposalEvents, type ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { loadTextReferences } from '#governance/proposals/proposal.context.ts';
import { after, contentHash, derivedId } from '#kernel';
import type { Load } from '#runtime';
import { at, folded, given, NOON, type Past } from '../../support/given.ts';
import {
  admittedBy,
  AT_ONCE,
  clause,
  CLOSES,
  drafted,
  enacted,
  EXTENDED_TO,
  forming,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  inVoting,
  living,
  measure,
  member,
  needsRebase,
  OPENS,
  outsider,
  P,
  passed,
  rebased,
  sealed,
  steward,
  STRANGER,
  submitted,
  text,
  ZARA,
  NOOR,
} from '../village.ts';

const byMember = { charter: living, membership: member, unregistered: [], uncatalogued: [] };
const bySteward = { ...byMember, membership: steward };
const byOutsider = { ...byMember, membership: outsider };
const asIlmari = { actor: ILMARI };
const asZara = { actor: ZARA };

describe('a draft', () => {
  test('can be written by any member, and remembers the charter it was written against', () => {
    const commandId = '60000000-0000-5000-8000-000000000000';
    const data = { ...drafted(ILMARI, 3).data, proposal: derivedId(commandId) } as Extract<
      ProposalEvent,
      { type: 'ProposalDrafted' }
    >['data'];
    given(proposalDecider, {
      ...byMember,
      charter: folded(charter, ...inForce, enacted('a', 2, 'a'), enacted('b', 3, 'b')),
    })
      .when('DraftProposal', text, { ...asIlmari, commandId })
      .then({ type: 'ProposalDrafted', data });
  });

  test('written against an older charter never silently overwrites what a vote has changed since', () => {
    const moved = {
      ...byMember,
      charter: folded(charter, ...inForce, enacted('rival', 2), enacted('other', 3, 'another-protocol')),
    };
    const draft = (writtenAgainst: number) =>
      given(proposalDecider, moved).when('DraftProposal', { ...text, writtenAgainst }, asIlmari);
    draft(1).thenRefused('NeedsRebase', { touched: 'protocol moss-stays', movedTo: 2, writtenAgainst: 1 });
    expect(draft(2).decision).toMatchObject({ accepted: true, events: [{ data: { writtenAgainst: 2 } }] });
    draft(4).thenRefused('NoSuchCharterRevision', { revision: 3 });
  });

  test('must name the charter revision it is based on, if it replaces or removes something', () => {
    const repealed: CharterEvent = {
      type: 'ProtocolRepealed',
      data: { proposal: 'r', protocol: 'gone', charterRevision: 4 },
    };
    const charterNow = folded(charter, ...inForce, enacted('a', 2), enacted('b', 3, 'gone'), repealed);
    const draft = (of: Measure, said: object = {}) =>
      given(proposalDecider, { ...byMember, charter: charterNow }).when(
        'DraftProposal',
        { ...text, measure: of, ...said },
        asIlmari,
      );
    const shorter: Measure = { kind: 'change-rules', rules: { voting: { days: 5 } } };
    const inTheWay: readonly (readonly [Measure, string, string])[] = [
      [measure, 'protocol moss-stays', '/protocols/moss-stays'],
      [{ kind: 'repeal-protocol', protocol: 'moss-stays' }, 'protocol moss-stays', '/protocols/moss-stays'],
      [{ ...measure, protocol: 'gone' }, 'protocol gone', '/protocols/gone/history'],
      [shorter, 'rules', '/community'],
      [
        {
          kind: 'choose-one',
          method: 'approval',
          tie: 'status-quo',
          options: [
            { ...text, option: 'words', measure: { kind: 'resolution' } },
            { ...text, option: 'rules', title: 'Shorter votes', measure: shorter },
          ],
        },
        'rules',
        '/community',
      ],
    ];
    for (const [of, touched, read] of inTheWay) {
      draft(of).thenRefused('CharterRevisionRequired', { revision: 4, touched, read });
      expect(draft(of, { writtenAgainst: 4 }).decision.accepted).toBe(true);
    }
    for (const unheard of [{ ...measure, protocol: 'never-was' }, { kind: 'resolution' }] as const)
      expect(draft(unheard).decision).toMatchObject({ accepted: true, events: [{ data: { writtenAgainst: 4 } }] });
  });

  test('can name only a limited number of parties and materials', () => {
    const materials = Array.from({ length: 1001 }, (_, n) => `moss-${n}`);
    const many = {
      ...text,
      measure: {
        ...measure,
        clauses: [
          { ...clause, materials },
          { ...clause, id: 'c2', materials },
        ],
      },
    };
    const nothing = (() => {
      throw new Error('looked up');
    }) as unknown as Load;
    given(proposalDecider, { ...byMember, ...loadTextReferences(many, nothing, '2147-01-01T00:00:00.000Z') })
      .when('DraftProposal', many, asIlmari)
      .thenRefused('TooManyNamed', { named: 1001, most: 1000 });
  });

  test('is refused for non-members, and while the community is forming', () => {
    given(proposalDecider, byOutsider).when('DraftProposal', text, { actor: STRANGER }).thenRefused('MembersOnly');
    given(proposalDecider, { ...byMember, charter: forming })
      .when('DraftProposal', text, asIlmari)
      .thenRefused('CommunityNotInForce');
  });

  test('must use each clause id once, and name only registered parties', () => {
    given(proposalDecider, byMember)
      .when('DraftProposal', { ...text, measure: { ...measure, clauses: [clause, clause] } }, asIlmari)
      .thenRefused('ClauseIdTwice');
    given(proposalDecider, { ...byMember, uncatalogued: ['mos'] })
      .when('DraftProposal', text, asIlmari)
      .thenRefused('NotInTheCatalogue', { materials: ['mos'] });
    given(proposalDecider, { ...byMember, unregistered: ['p'] })
      .when('DraftProposal', text, asIlmari)
      .thenRefused('PartyNotRegistered', { parties: ['p'] });
  });

  test('is submitted by its proposer', () => {
    given(proposalDecider, drafted(), byMember).when('SubmitProposal', { proposal: P }, asIlmari).then(submitted);
    given(proposalDecider, drafted(), bySteward)
      .when('SubmitProposal', { proposal: P }, asZara)
      .thenRefused('NotTheProposer');
    given(proposalDecider, drafted(), byOutsider)
      .when('SubmitProposal', { proposal: P }, asIlmari)
      .thenRefused('MembersOnly');
    given(proposalDecider, drafted(), submitted, byMember)
      .when('SubmitProposal', { proposal: P }, asIlmari)
      .thenRefused('WrongPhase', { phase: 'submitted' });
    given(proposalDecider, byMember).when('SubmitProposal', { proposal: P }, asIlmari).thenRefused('NoSuchProposal');
  });
});

describe('admission', () => {
  test('is done by a steward', () => {
    given(proposalDecider, drafted(), submitted, bySteward)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, asZara)
      .then(admittedBy(ZARA));
    given(proposalDecider, drafted(), submitted, byMember)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, asIlmari)
      .thenRefused('StewardRequired');
  });

  test('is never done by the proposer', () => {
    given(proposalDecider, drafted(ZARA), submitted, bySteward)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, asZara)
      .thenRefused('OwnProposal');
  });

  test('comes after submission, once', () => {
    given(proposalDecider, drafted(), bySteward)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, asZara)
      .thenRefused('WrongPhase', { phase: 'draft' });
    given(proposalDecider, inDeliberation, bySteward)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, asZara)
      .thenRefused('WrongPhase', { phase: 'deliberation' });
  });
});

test('admitting or freezing applies to the text the steward read, not to one that replaced it a moment earlier', () => {
  const revised = (admitted: boolean): ProposalEvent => ({
    type: 'ProposalRevised',
    data: { proposal: P, textRevision: 2, writtenAgainst: 1, admitted, ...text, title: 'Moss goes' },
  });
  const inTime = [
    ['AdmitProposal', [drafted(), submitted, revised(false)]],
    ['FreezeProposal', [...inDeliberation, revised(true)]],
  ] as const;
  for (const [judges, past] of inTime) {
    given(proposalDecider, past, bySteward)
      .when(judges, { proposal: P, textRevision: 1 }, asZara)
      .thenRefused('TextChanged', { textRevision: 2 });
    expect(
      given(proposalDecider, past, bySteward).when(judges, { proposal: P, textRevision: 2 }, asZara).decision.accepted,
    ).toBe(true);
  }
});

describe('a withdrawal', () => {
  const withdrawal: ProposalEvent = { type: 'ProposalWithdrawn', data: { proposal: P, admitted: false } };

  test('can be made by the proposer, until the freeze', () => {
    for (const past of [[drafted()], [drafted(), submitted]]) {
      given(proposalDecider, past, byMember).when('WithdrawProposal', { proposal: P }, asIlmari).then(withdrawal);
    }
    const inPublic: ProposalEvent = { type: 'ProposalWithdrawn', data: { proposal: P, admitted: true } };
    given(proposalDecider, inDeliberation, byMember).when('WithdrawProposal', { proposal: P }, asIlmari).then(inPublic);
    given(proposalDecider, inDeliberation, bySteward)
      .when('WithdrawProposal', { proposal: P }, asZara)
      .thenRefused('NotTheProposer');
    given(proposalDecider, inVoting, byMember)
      .when('WithdrawProposal', { proposal: P }, asIlmari)
      .thenRefused('NoLongerWithdrawable', { phase: 'voting' });
    given(proposalDecider, drafted(), withdrawal, byMember)
      .when('WithdrawProposal', { proposal: P }, asIlmari)
      .thenRefused('WrongPhase', { phase: 'withdrawn' });
    given(proposalDecider, byMember).when('WithdrawProposal', { proposal: P }, asIlmari).thenRefused('NoSuchProposal');
  });

  test('is shown to everybody who could see the proposal, including the public once it was admitted', () => {
    const { visibility } = proposalEvents.ProposalWithdrawn;
    expect(
      [false, true].map((admitted) => (visibility as (data: object) => unknown)({ proposal: P, admitted })),
    ).toEqual([['community'], [{ decision: P }]]);
  });

  test('ends the proposal', () => {
    given(proposalDecider, drafted(), submitted, withdrawal, bySteward)
      .when('AdmitProposal', { proposal: P, textRevision: 1 }, asZara)
      .thenRefused('WrongPhase', { phase: 'withdrawn' });
  });
});

describe('calling the vote (a freeze)', () => {
  const freeze = { proposal: P, textRevision: 1 };

  test('fixes text, charter revision, rule and deadlines: by default the shortest that the charter allows', () => {
    given(proposalDecider, inDeliberation, bySteward).when('FreezeProposal', freeze, asZara).then(frozen());
  });

  test('accepts deadlines with any offset, and stores them in UTC', () => {
    given(proposalDecider, inDeliberation, bySteward)
      .when(
        'FreezeProposal',
        { ...freeze, opensAt: '2026-06-25T02:00:00+02:00', closesAt: '2026-07-10T00:00:00Z' },
        asZara,
      )
      .then({
        type: 'ProposalFrozen',
        data: {
          ...(frozen().data as Extract<ProposalEvent, { type: 'ProposalFrozen' }>['data']),
          opensAt: '2026-06-25T00:00:00.000Z',
          closesAt: '2026-07-10T00:00:00.000Z',
          // A tenth of fifteen days is a day and a half.
          lateSwing: { from: '2026-07-08T12:00:00.000Z', until: '2026-07-11T12:00:00.000Z' },
        },
      });
  });

  test('must leave the full reading and voting periods, to the millisecond', () => {
    const earlier = (instant: string) => new Date(Date.parse(instant) - 1).toISOString();
    given(proposalDecider, inDeliberation, bySteward)
      .when('FreezeProposal', { ...freeze, opensAt: earlier(OPENS) }, asZara)
      .thenRefused('ReadingTooShort', { earliest: OPENS });
    given(proposalDecider, inDeliberation, bySteward)
      .when('FreezeProposal', { ...freeze, closesAt: earlier(CLOSES) }, asZara)
      .thenRefused('VotingTooShort', { earliest: CLOSES });
    given(proposalDecider, inDeliberation, bySteward)
      .when('FreezeProposal', { ...freeze, opensAt: OPENS, closesAt: CLOSES }, asZara)
      .then(frozen());
  });

  test('refuses deadlines in the past, and any that are more than 30 days after the earliest possible ones', () => {
    const month = { days: 30 };
    const tried = (times: object) =>
      given(proposalDecider, inDeliberation, bySteward).when('FreezeProposal', { ...freeze, ...times }, asZara);
    tried({ opensAt: '2020-01-01T00:00:00Z' }).thenRefused('ReadingTooShort');
    for (const opensAt of [after(OPENS, { ...month, seconds: 1 }), '9999-12-31T23:59:59Z'])
      tried({ opensAt }).thenRefused('VotingTooFar', { latest: after(OPENS, month) });
    for (const closesAt of [after(CLOSES, { ...month, seconds: 1 }), '9999-12-31T23:59:59Z'])
      tried({ closesAt }).thenRefused('VotingTooFar', { latest: after(CLOSES, month) });
    expect(tried({ opensAt: after(OPENS, month), closesAt: after(CLOSES, { days: 60 }) }).decision.accepted).toBe(true);
  });

  test('needs a steward and an admitted proposal, and happens only once', () => {
    given(proposalDecider, inDeliberation, byMember)
      .when('FreezeProposal', freeze, asIlmari)
      .thenRefused('StewardRequired');
    given(proposalDecider, drafted(), submitted, bySteward)
      .when('FreezeProposal', freeze, asZara)
      .thenRefused('WrongPhase', { phase: 'submitted' });
    given(proposalDecider, inDeliberation, frozen(), sealed(), bySteward)
      .when('FreezeProposal', freeze, asZara)
      .thenRefused('WrongPhase', { phase: 'frozen' });
  });

  test('can also be done by the proposer once the text is 30 days old, but only with the shortest periods', () => {
    const freezes = (past: readonly Past<ProposalEvent>[], days: number, how: object = {}, by: object = byMember) =>
      given(proposalDecider, past, by).when(
        'FreezeProposal',
        { ...freeze, ...how },
        { ...asIlmari, now: after(NOON, { days }) },
      );
    freezes(inDeliberation, 29).thenRefused('StewardRequired');
    expect(freezes(inDeliberation, 30).decision).toMatchObject({
      accepted: true,
      events: [{ data: { opensAt: after(OPENS, { days: 30 }), closesAt: after(CLOSES, { days: 30 }) } }],
    });
    freezes(inDeliberation, 30, { opensAt: after(OPENS, { days: 31 }) }).thenRefused('VotingTooFar');
    freezes(inDeliberation, 30, { closesAt: after(CLOSES, { days: 31 }) }).thenRefused('VotingTooFar');
    freezes(inDeliberation, 30, {}, byOutsider).thenRefused('StewardRequired');
    given(proposalDecider, inDeliberation, byMember)
      .when('FreezeProposal', freeze, { actor: STRANGER, now: after(NOON, { days: 30 }) })
      .thenRefused('StewardRequired');
    const admittedLater = [drafted(), submitted, at(admittedBy(), { time: Date.parse(after(NOON, { days: 1 })) })];
    freezes(admittedLater, 30).thenRefused('StewardRequired');
  });

  test('is open to the proposer after 30 days even in their own case, so that an election involving every steward can be held', () => {
    const measure: Measure = {
      kind: 'choose-one',
      method: 'approval',
      tie: 'status-quo',
      options: [ZARA, ILMARI].map((person, n) => ({
        option: `c${n}`,
        title: 'One',
        prose: 'Of us.',
        measure: { kind: 'grant-role', person, role: 'steward' },
      })),
    };
    const freezes = (actor: string, days: number, by: object, how: object = {}) =>
      given(proposalDecider, drafted(ILMARI, 1, { ...text, measure }), submitted, admittedBy(), by).when(
        'FreezeProposal',
        { ...freeze, ...how },
        { actor, now: after(NOON, { days }) },
      );
    freezes(ILMARI, 29, byMember).thenRefused('StewardRequired');
    expect(freezes(ILMARI, 30, byMember).decision.accepted).toBe(true);
    for (const days of [0, 30]) freezes(ZARA, days, bySteward).thenRefused('OwnCase');
    // A steward has the same rights here as any other proposer.
    freezes(ILMARI, 29, bySteward).thenRefused('OwnCase');
    freezes(ILMARI, 30, bySteward, { opensAt: after(OPENS, { days: 31 }) }).thenRefused('VotingTooFar');
    expect(freezes(ILMARI, 30, bySteward).decision.accepted).toBe(true);
  });

  test('is open to a steward who stands for one of several seats, but only with the charter’s periods', () => {
    const options = [ZARA, ILMARI, NOOR].map((person, n) => ({
      option: `c${n}`,
      title: 'One',
      prose: 'Of us.',
      measure: { kind: 'grant-role', person, role: 'steward' } as const,
    }));
    const measure: Measure = { kind: 'choose-one', method: 'approval', tie: 'status-quo', seats: 2, options };
    const board = [drafted(ILMARI, 1, { ...text, measure }), submitted];
    const admits = (actor: string) =>
      given(proposalDecider, board, bySteward).when('AdmitProposal', { proposal: P, textRevision: 1 }, { actor });
    const freezes = (how: object = {}) =>
      given(proposalDecider, board, admittedBy(), bySteward).when(
        'FreezeProposal',
        { ...freeze, ...how },
        { actor: ZARA },
      );
    admits(ZARA).then({ type: 'ProposalAdmitted', data: { proposal: P, by: ZARA } });
    admits(ILMARI).thenRefused('OwnProposal');
    expect(freezes().decision.accepted).toBe(true);
    freezes({ opensAt: after(OPENS, { days: 1 }) }).thenRefused('VotingTooFar');
  });

  test('is refused if the protocol has changed since the text was written, so nothing is silently overwritten', () => {
    const moved = folded(charter, ...inForce, enacted('rival', 2));
    given(proposalDecider, inDeliberation, { ...bySteward, charter: moved })
      .when('FreezeProposal', freeze, asZara)
      .thenRefused('NeedsRebase', { touched: 'protocol moss-stays', writtenAgainst: 1, movedTo: 2 });
  });

  test('succeeds when only other protocols have changed, or when the text was written after the change', () => {
    const elsewhere = folded(charter, ...inForce, enacted('other', 2, 'another-protocol'));
    given(proposalDecider, inDeliberation, { ...bySteward, charter: elsewhere })
      .when('FreezeProposal', freeze, asZara)
      .then(frozen(2));
    const moved = folded(charter, ...inForce, enacted('older', 2));
    given(proposalDecider, drafted(ILMARI, 2), submitted, admittedBy(), { ...bySteward, charter: moved })
      .when('FreezeProposal', freeze, asZara)
      .then(frozen(2));
  });

  test('sets no late-swing period if the charter has none', () => {
    const rules = { ...AT_ONCE, lateSwing: { n: 0, d: 1 } };
    const changed: CharterEvent = { type: 'RulesChanged', data: { proposal: 'c', rules, charterRevision: 2 } };
    const { lateSwing: _, ...data } = frozen(2).data as Extract<ProposalEvent, { type: 'ProposalFrozen' }>['data'];
    given(proposalDecider, inDeliberation, { ...bySteward, charter: folded(charter, ...inForce, changed) })
      .when('FreezeProposal', freeze, asZara)
      .then({ type: 'ProposalFrozen', data });
  });

  test('hashes the exact text that is put to the vote', () => {
    const { state } = given(proposalDecider, inDeliberation, bySteward).when('FreezeProposal', freeze, asZara);
    if (state.status === 'absent' || state.frozen?.textHash !== contentHash(text))
      throw new Error('another text was frozen');
    if (state.frozen.membershipBeforeFreeze !== FOUNDING_RULES.membershipBeforeFreeze)
      throw new Error('another waiting time was frozen');
  });
});

const measured = (of: Measure) => ({ ...text, measure: of });
const charterRule = FOUNDING_RULES.decision.charter;

describe('a measure', () => {
  test('repeals only what is in force', () => {
    const repeal = measured({ kind: 'repeal-protocol', protocol: measure.protocol });
    given(proposalDecider, byMember)
      .when('DraftProposal', repeal, asIlmari)
      .thenRefused('ProtocolNotInForce', { protocol: measure.protocol });
    const { decision } = given(proposalDecider, {
      ...byMember,
      charter: folded(charter, ...inForce, enacted('a', 2)),
    }).when('DraftProposal', { ...repeal, writtenAgainst: 2 }, asIlmari);
    expect(decision).toMatchObject({
      accepted: true,
      events: [{ data: { measure: repeal.measure, writtenAgainst: 2 } }],
    });
  });

  test('for a temporary protocol must end after its vote, allowing for any extension', () => {
    const until = (instant: string) => measured({ ...measure, until: instant });
    given(proposalDecider, byMember).when('DraftProposal', until(NOON), asIlmari).thenRefused('SunsetTooEarly');
    const { decision } = given(proposalDecider, byMember).when(
      'DraftProposal',
      until('2027-01-01T01:00:00+01:00'),
      asIlmari,
    );
    expect(decision).toMatchObject({
      accepted: true,
      events: [{ data: { measure: { until: '2027-01-01T00:00:00.000Z' } } }],
    });
    const freeze = (instant: string) =>
      given(proposalDecider, drafted(ILMARI, 1, until(instant)), submitted, admittedBy(), bySteward).when(
        'FreezeProposal',
        { proposal: P, textRevision: 1 },
        asZara,
      );
    freeze(EXTENDED_TO).thenRefused('SunsetTooEarly', { earliest: EXTENDED_TO });
    expect(freeze(after(EXTENDED_TO, { seconds: 1 })).decision).toMatchObject({ accepted: true });
  });

  test('is not put to a vote if it would expire before the paper count, contest and timelock are over', () => {
    const rules: Rules = {
      ...FOUNDING_RULES,
      canvass: { days: 1 },
      contest: { ordinary: { days: 2 } },
      timelock: { ordinary: { days: 5 } },
    };
    const slow = {
      ...bySteward,
      charter: folded(charter, ...inForce, {
        type: 'RulesChanged',
        data: { proposal: 'r', rules, charterRevision: 2 },
      }),
    };
    const enactedAt = after(EXTENDED_TO, { days: 8 });
    const freeze = (until: string) =>
      given(proposalDecider, drafted(ILMARI, 1, measured({ ...measure, until })), submitted, admittedBy(), slow).when(
        'FreezeProposal',
        { proposal: P, textRevision: 1 },
        asZara,
      );
    freeze(enactedAt).thenRefused('SunsetTooEarly', { earliest: enactedAt });
    expect(freeze(after(enactedAt, { seconds: 1 })).decision).toMatchObject({ accepted: true });
  });

  test('can change the rules only to valid ones that differ from the current ones', () => {
    const change = (rules: Extract<Measure, { kind: 'change-rules' }>['rules']) =>
      given(proposalDecider, byMember).when(
        'DraftProposal',
        { ...measured({ kind: 'change-rules', rules }), writtenAgainst: 1 },
        asIlmari,
      );
    expect(change({ reading: { days: 5 } }).decision).toMatchObject({ accepted: true });
    change({ reading: { days: 100 } }).thenRefused('InvalidRules');
    change({ decision: { charter: { ...charterRule, threshold: { n: 1, d: 3, strict: false } } } }).thenRefused(
      'InvalidRules',
    );
    change({}).thenRefused('RulesUnchanged');
    change({ reading: FOUNDING_RULES.reading }).thenRefused('RulesUnchanged');
    change({ lateSwing: { n: 2, d: 3 } }).thenRefused('InvalidRules');
    change({ voting: { hours: 168 }, lateSwing: { n: 2, d: 20 } }).thenRefused('RulesUnchanged');
  });

  test('is decided by its class’s rule; a charter-class measure needs the strictest of the old and new rules of both classes', () => {
    const frozenAs = (of: Measure) => {
      const { decision } = given(
        proposalDecider,
        drafted(ILMARI, 1, measured(of)),
        submitted,
        admittedBy(),
        bySteward,
      ).when('FreezeProposal', { proposal: P, textRevision: 1 }, asZara);
      const [event] = decision.accepted ? (decision.events as ProposalEvent[]) : [];
      return event?.data as Extract<ProposalEvent, { type: 'ProposalFrozen' }>['data'];
    };
    expect(frozenAs({ kind: 'resolution' })).toMatchObject({
      decisionClass: 'ordinary',
      rule: FOUNDING_RULES.decision.ordinary,
    });
    expect(frozenAs({ kind: 'change-rules', rules: { reading: { days: 5 } } })).toMatchObject({
      decisionClass: 'charter',
      rule: charterRule,
    });
    const lax = { quorum: { n: 0, d: 1 }, threshold: { n: 1, d: 2, strict: true }, floor: { n: 0, d: 1 } };
    expect(frozenAs({ kind: 'change-rules', rules: { decision: { charter: lax } } }).rule).toEqual(charterRule);
    const hard = { quorum: { n: 3, d: 4 }, threshold: { n: 3, d: 4, strict: true }, floor: { n: 1, d: 2 } };
    expect(frozenAs({ kind: 'change-rules', rules: { decision: { charter: hard } } }).rule).toEqual(hard);
    expect(frozenAs({ kind: 'change-rules', rules: { decision: { ordinary: hard } } }).rule).toEqual(hard);
    const founded = { ...FOUNDING_RULES, decision: { ordinary: hard, charter: charterRule } };
    expect(decisionRuleFor({ kind: 'expel-member', person: ZARA }, founded)).toEqual(hard);
    expect(decisionRuleFor({ kind: 'change-rules', rules: { decision: { ordinary: lax } } }, founded)).toEqual(hard);
  });
});

describe('a rebase', () => {
  const moved = { ...byMember, charter: folded(charter, ...inForce, enacted('rival', 2)) };
  const anew = { ...text, title: 'Moss stays, and ferns' };
  const again = { ...anew, proposal: P, writtenAgainst: 2 };

  test('sends a passed but outdated proposal back to deliberation, with a text written against the current charter', () => {
    given(proposalDecider, passed, needsRebase(2), moved)
      .when('RebaseProposal', again, asIlmari)
      .then(rebased(2, anew));
    given(proposalDecider, passed, needsRebase(2), rebased(2, anew), { ...moved, membership: steward })
      .when('FreezeProposal', { proposal: P, textRevision: 2 }, asZara)
      .then({
        type: 'ProposalFrozen',
        data: {
          ...(frozen(2).data as Extract<ProposalEvent, { type: 'ProposalFrozen' }>['data']),
          textRevision: 2,
          textHash: contentHash(anew),
        },
      });
  });

  test('must say which charter it was written against', () => {
    const { writtenAgainst: _, ...unsaid } = again;
    given(proposalDecider, passed, needsRebase(2), moved)
      .when('RebaseProposal', unsaid, asIlmari)
      .thenRefused('CharterRevisionRequired', { revision: 2, read: '/protocols/moss-stays' });
  });

  test('is refused if the charter has changed again since it was written', () => {
    const twice = { ...byMember, charter: folded(charter, ...inForce, enacted('rival', 2), enacted('third', 3)) };
    given(proposalDecider, passed, needsRebase(2), twice)
      .when('RebaseProposal', again, asIlmari)
      .thenRefused('NeedsRebase', { movedTo: 3, writtenAgainst: 2 });
    given(proposalDecider, passed, needsRebase(2), twice)
      .when('RebaseProposal', { ...again, writtenAgainst: 3 }, asIlmari)
      .then(rebased(3, anew));
  });

  test('is also possible during deliberation, once the relevant part of the charter has changed', () => {
    given(proposalDecider, inDeliberation, moved).when('RebaseProposal', again, asIlmari).then(rebased(2, anew));
    given(proposalDecider, inDeliberation, byMember)
      .when('RebaseProposal', again, asIlmari)
      .thenRefused('NoRebaseNeeded');
    const elsewhere = { ...byMember, charter: folded(charter, ...inForce, enacted('other', 2, 'another-protocol')) };
    given(proposalDecider, inDeliberation, elsewhere)
      .when('RebaseProposal', again, asIlmari)
      .thenRefused('NoRebaseNeeded');
  });

  test('must come from the proposer, while still a member, with a measure that can be enacted', () => {
    given(proposalDecider, passed, needsRebase(2), { ...moved, membership: steward })
      .when('RebaseProposal', again, asZara)
      .thenRefused('NotTheProposer');
    given(proposalDecider, passed, needsRebase(2), { ...moved, membership: outsider })
      .when('RebaseProposal', again, asIlmari)
      .thenRefused('MembersOnly');
    const gone: ProposalEvent[] = [
      drafted(ILMARI, 1, measured({ kind: 'repeal-protocol', protocol: 'gone' })),
      ...(passed.slice(1) as ProposalEvent[]),
    ];
    given(proposalDecider, gone, needsRebase(2), moved)
      .when('RebaseProposal', { ...again, measure: { kind: 'repeal-protocol', protocol: 'gone' } }, asIlmari)
      .thenRefused('ProtocolNotInForce');
    given(proposalDecider, passed, moved)
      .when('RebaseProposal', again, asIlmari)
      .thenRefused('WrongPhase', { phase: 'passed' });
    given(proposalDecider, moved).when('RebaseProposal', again, asIlmari).thenRefused('NoSuchProposal');
  });

  test('must keep the kind of measure and the protocol that were admitted', () => {
    const rebase = (of: Measure) =>
      given(proposalDecider, passed, needsRebase(2), moved).when('RebaseProposal', { ...again, measure: of }, asIlmari);
    rebase({ kind: 'change-rules', rules: { voting: { seconds: 1 } } }).thenRefused('AnotherMatter', {
      proposed: 'adopt-protocol, protocol moss-stays',
    });
    rebase({ kind: 'repeal-protocol', protocol: measure.protocol }).thenRefused('AnotherMatter');
    rebase({ ...measure, protocol: 'fern-stays' }).thenRefused('AnotherMatter');
    rebase({ ...measure, clauses: [] }).then(rebased(2, { ...anew, measure: { ...measure, clauses: [] } }));
  });

  test('can be declined by withdrawing the proposal publicly', () => {
    given(proposalDecider, passed, needsRebase(2), moved)
      .when('WithdrawProposal', { proposal: P }, asIlmari)
      .then({ type: 'ProposalWithdrawn', data: { proposal: P, admitted: true } });
  });

  test('is also required when the rules have changed, or a protocol was repealed', () => {
    const repealed: CharterEvent = {
      type: 'ProtocolRepealed',
      data: { proposal: 'r', protocol: measure.protocol, charterRevision: 3 },
    };
    const rules: Rules = { ...FOUNDING_RULES, reading: { days: 4 } };
    const changed: CharterEvent = { type: 'RulesChanged', data: { proposal: 'c', rules, charterRevision: 2 } };
    const freeze = (written: ProposalEvent, ...events: CharterEvent[]) =>
      given(proposalDecider, written, submitted, admittedBy(), {
        ...bySteward,
        charter: folded(charter, ...inForce, ...events),
      }).when('FreezeProposal', { proposal: P, textRevision: 1 }, asZara);
    freeze(drafted(ILMARI, 2), enacted('a', 2), repealed).thenRefused('NeedsRebase', {
      touched: 'protocol moss-stays',
      writtenAgainst: 2,
      movedTo: 3,
    });
    freeze(
      drafted(ILMARI, 1, measured({ kind: 'change-rules', rules: { reading: { days: 5 } } })),
      changed,
    ).thenRefused('NeedsRebase', { touched: 'rules', writtenAgainst: 1, movedTo: 2 });
    for (const unaffected of [{ kind: 'resolution' }, { kind: 'change-rules', rules: { token: { days: 5 } } }] as const)
      expect(freeze(drafted(ILMARI, 1, measured(unaffected)), changed).decision).toMatchObject({ accepted: true });
  });
});
