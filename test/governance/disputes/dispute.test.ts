// Disputing a vote: who may do it, how arbiters are drawn, the ruling, and its remedies.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  decideVoteOutcome,
  drawCandidates,
  findRulesFault,
  FOUNDING_RULES,
  MAX_CORRECTIONS,
  membership,
  type DecisionRule,
  type WordsReader,
} from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import { matchesCommitment, drawSecretOf, computeDrawSeed } from '#governance/counting/draw-secrets.ts';
import { couldChangeOutcome, fewestBallotsToChangeOutcome, type Judgement } from '#governance/proposal-state/margin.ts';
import { annulmentDecider } from '#governance/disputes/annulment.ts';
import { disputeCorrectionDecider } from '#governance/disputes/correction.ts';
import type { DisputeEvent, Finding, RecountOnRecord, Remedy } from '#governance/disputes/dispute.events.ts';
import {
  annulmentProcess,
  arbiterDrawProcess,
  recountProcess,
  rulingDeadlineProcess,
} from '#governance/disputes/dispute.process.ts';
import { disputes, disputeDecider } from '#governance/disputes/dispute.ts';
import {
  listDisputesAwaitingOpinion,
  listDisputeWordings,
  findDispute,
  disputesView,
} from '#governance/disputes/dispute.view.ts';
import { rulingDecider } from '#governance/disputes/ruling.ts';
import { preEnactmentDecider } from '#governance/enactment/contest.ts';
import { contestEndProcess } from '#governance/enactment/enactment.process.ts';
import type { EnactmentDelays } from '#governance/proposal-state/certificate.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { countElection, decideElection } from '#governance/voting/election.ts';
import { after, derivedId, msOf } from '#kernel';
import { at, folded, given, NOON, recorded, type Past } from '../../support/given.ts';
import { RememberedView, tablesAfter } from '../../support/memory-tables.ts';
import {
  admitted,
  certified,
  CLOSES,
  frozen,
  ILMARI,
  inDeliberation,
  NOOR,
  opened as votingOpened,
  P,
  pollsClosed,
  sealed,
  STRANGER,
  text,
  votingClosed,
  ZARA,
} from '../village.ts';

const COMMAND = '00000000-0000-5000-8000-000000000001';
const D = derivedId(COMMAND);
const OTHER = '00000000-0000-5000-8000-0000000000dd';
const WITH: EnactmentDelays = { contest: { days: 2 }, disputes: { arbiters: 3, ruling: { days: 5 } } };
const CONTEST_ENDS = after(CLOSES, { days: 2 });
const RULING_ENDS = after(CLOSES, { days: 5 });
const LATER = after(CLOSES, { days: 6 });

const decided = (yes: number, no: number, of: EnactmentDelays = WITH): Past<ProposalEvent>[] => {
  const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
  const outcome = decideVoteOutcome(freeze.data.rule, { yes, no, abstain: 0, roll: 9 });
  return [
    ...inDeliberation,
    at({ ...freeze, data: { ...freeze.data, aftermath: of } }, { position: 5 }),
    sealed(),
    votingOpened,
    pollsClosed,
    votingClosed(7),
    certified(yes, no, outcome),
    { type: 'ProposalContestable', data: { proposal: P, until: CONTEST_ENDS, outcome } },
  ];
};
const passed = folded(proposalFold, ...decided(5, 3));
const frozenRule = (frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>).data.rule;
const failed = folded(proposalFold, ...decided(3, 5));
const annulled: ProposalEvent = { type: 'ProposalAnnulled', data: { proposal: P, dispute: D, reason: 'Irregularity' } };
const as = (...roles: ('member' | 'arbiter')[]) => folded(membership, admitted(NOOR, ['member', ...roles]));
const context = (more: object = {}) => ({
  proposal: passed,
  membership: as(),
  representatives: [],
  holders: { arbiter: [], steward: [] },
  members: () => [],
  holds: () => true,
  hands: [],
  firstRound: [],
  secret: '',
  recount: undefined,
  ...more,
});
const claim = { proposal: P, irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'sealed' } as const;
const opened = (by = NOOR, dispute = D, remedy: Remedy = 'recount', affected = 1): DisputeEvent => ({
  type: 'DisputeOpened',
  data: { ...claim, dispute, round: 1, by, remedy, affected, arbiters: 3, until: RULING_ENDS },
});
const PANEL = ['a', 'b', 'c'];
const drawn = (arbiters: readonly string[] = PANEL, dispute = D): DisputeEvent => ({
  type: 'ArbitersDrawn',
  data: { proposal: P, dispute, seed: 's', candidates: PANEL, arbiters },
});
const opinion = (arbiter: string, finding: Finding): DisputeEvent => ({
  type: 'OpinionGiven',
  data: { proposal: P, dispute: D, arbiter, finding, reasons: 'r' },
});
const ruled = (
  finding: Finding,
  voices: readonly [number, number],
  remedy: Remedy = 'recount',
  resumes?: string,
): DisputeEvent => ({
  type: 'DisputeRuled',
  data: {
    proposal: P,
    dispute: D,
    finding,
    remedy,
    for: voices[0],
    against: voices[1],
    ...(resumes === undefined ? {} : { resumes }),
  },
});
const lapsed = (reason: 'NoRuling' | 'NoArbiters', resumes?: string): DisputeEvent => ({
  type: 'DisputeLapsed',
  data: { proposal: P, dispute: D, reason, ...(resumes === undefined ? {} : { resumes }) },
});

describe('a dispute', () => {
  const open = (past: readonly Past<DisputeEvent>[], how: object = {}, more: object = {}, act: object = {}) =>
    given(disputeDecider, past, context(more)).when(
      'OpenDispute',
      { ...claim, ...how },
      { actor: NOOR, now: CLOSES, ...act },
    );

  test('can be opened by the proposer or anybody on the roll, whether the vote passed or failed', () => {
    open([]).then(opened());
    open([], {}, { proposal: failed }).then(opened());
    open([], {}, { membership: membership.initial }).thenRefused('NoStanding');
    open([], {}, { membership: folded(membership, at(admitted(NOOR), { position: 40 })) }).thenRefused('NoStanding');
    open([], {}, { membership: membership.initial }, { actor: ILMARI }).then(opened(ILMARI));
    // Somebody who was struck off the roll can dispute the vote too.
    const [draft, submission, admission, freeze, ...rest] = decided(5, 3) as [
      ProposalEvent,
      ProposalEvent,
      ProposalEvent,
      ProposalEvent,
      ...ProposalEvent[],
    ];
    const struck = { ...freeze, data: { ...freeze.data, corrections: { added: [], struck: [NOOR] } } } as ProposalEvent;
    open([], {}, { proposal: folded(proposalFold, draft, submission, admission, struck, ...rest) }).then(opened());
  });

  test('can be opened once per person, within the contest period, if the charter provides for arbiters', () => {
    open([], {}, {}, { now: CONTEST_ENDS }).thenRefused('NotContestable', { until: CONTEST_ENDS });
    open([], {}, { proposal: folded(proposalFold, ...decided(5, 3, { contest: { days: 2 } })) }).thenRefused(
      'NotContestable',
      { until: CONTEST_ENDS, arbiters: 0 },
    );
    open([], {}, { proposal: folded(proposalFold, ...decided(5, 3), annulled) }).thenRefused('NotContestable', {
      phase: 'annulled',
    });
    open([], {}, { proposal: proposalFold.initial }).thenRefused('NoSuchProposal');
    open([opened(NOOR, OTHER)]).thenRefused('DisputedAlready');
  });

  test('about an emergency decision does not delay it, and can be opened by anybody who could have attended', () => {
    const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
    const emergency = { session: 's', presence: { n: 1, d: 3 }, effect: { days: 14 } };
    const { disputes: rule } = WITH as { readonly disputes: NonNullable<EnactmentDelays['disputes']> };
    const held = (of: EnactmentDelays): Past<ProposalEvent>[] => [
      ...inDeliberation,
      at({ ...freeze, data: { ...freeze.data, emergency, aftermath: of } }, { position: 5 }),
      sealed(),
      votingOpened,
      pollsClosed,
      votingClosed(7),
    ];
    const until = after(CLOSES, emergency.effect);
    const certify = (of: EnactmentDelays) =>
      given(votingDecider, held(of), { tally: { yes: 5, no: 3, abstain: 0, stampedLater: [] }, lot: 'held to' }).when(
        'CertifyProposal',
        { proposal: P },
        { now: CLOSES },
      ).decision;
    expect(certify({ disputes: rule })).toMatchObject({
      events: [
        { type: 'ProposalCertified' },
        { type: 'ProposalDisputable', data: { proposal: P, until, lot: 'held to' } },
      ],
    });
    expect(certify({})).toMatchObject({ events: [{ type: 'ProposalCertified' }] });
    const enacted = [
      ...held({ disputes: rule }),
      certified(5, 3, 'passed'),
      { type: 'ProposalDisputable', data: { proposal: P, until } },
      { type: 'ProposalEnacted', data: { proposal: P, charterRevision: 2 } },
    ] as const;
    const done = { proposal: folded(proposalFold, ...enacted) };
    expect(done.proposal).toMatchObject({ status: 'enacted' });
    open([], {}, done).then(opened());
    open([], {}, done, { now: until }).thenRefused('NotContestable', { until });
    open([], {}, { ...done, membership: membership.initial }).thenRefused('NoStanding');
    const upheld = folded(disputes, opened(NOOR, D, 'annul'), drawn(), ruled('upheld', [2, 0], 'annul'));
    given(annulmentDecider, [...enacted], { disputes: upheld })
      .when('AnnulVote', { proposal: P, dispute: D })
      .then({ ...annulled, data: { ...annulled.data, enacted: true } });
    given(protocolStatusView, [...enacted]).thenRow('proposal', P, { state: 'enacted', contestableUntil: until });
  });

  test('is joined by anybody with the same complaint, so nobody can crowd out others', () => {
    const joined = (by = NOOR, dispute = OTHER, until = RULING_ENDS): DisputeEvent => ({
      type: 'DisputeJoined',
      data: { proposal: P, dispute, claim: D, by, affected: 1, reasons: 'sealed', until },
    });
    const first = opened(ZARA, OTHER);
    const over = { ...lapsed('NoRuling'), data: { ...lapsed('NoRuling').data, dispute: OTHER } } as DisputeEvent;
    open([first]).then(joined());
    // The arbiters' time starts again.
    open([first], {}, {}, { now: after(CLOSES, { days: 1 }) }).then(joined(NOOR, OTHER, LATER));
    open([first, joined()]).thenRefused('DisputedAlready');
    open([first], { irregularity: 'roll' }).then({
      ...opened(),
      data: { ...opened().data, irregularity: 'roll' },
    } as DisputeEvent);
    open([first], { remedy: 'annul' }).then(opened(NOOR, D, 'annul'));
    // After the ruling, or if the complainant is one of its arbiters, a new dispute is opened instead.
    open([first, over]).then(opened());
    open([first, drawn([NOOR], OTHER)]).then(opened());
    const all = Array.from({ length: 100 }, (_, n) => [
      opened(`p${n}`, `d${n}`),
      { ...over, data: { ...over.data, dispute: `d${n}` } } as DisputeEvent,
    ]).flat();
    open(all).thenRefused('TooManyDisputes');
    open(all.slice(0, -1)).then(joined(NOOR, 'd99'));
    given(rulingDeadlineProcess, [first, joined(NOOR, OTHER, LATER)]).thenRuns(
      OTHER,
      { command: 'LapseDispute', body: { proposal: P, dispute: OTHER } },
      LATER,
    );
  });

  test('can be corrected by its author until an arbiter has given an opinion', () => {
    const joined: DisputeEvent = {
      type: 'DisputeJoined',
      data: { proposal: P, dispute: D, claim: OTHER, by: ZARA, affected: 1, reasons: 'sealed', until: RULING_ENDS },
    };
    const corrected = (by = NOOR, id = D): DisputeEvent => ({
      type: 'DisputeCorrected',
      data: { proposal: P, dispute: D, claim: id, by, affected: 3, reasons: 'better', keepsEarlier: true },
    });
    const correct = (
      past: readonly Past<DisputeEvent>[],
      {
        actor = NOOR,
        id = D,
        affected = 3,
        now = CLOSES,
        more = {},
      }: { actor?: string; id?: string; affected?: number; now?: string; more?: object } = {},
    ) =>
      given(disputeCorrectionDecider, past, context(more)).when(
        'CorrectDispute',
        { proposal: P, dispute: id, affected, reasons: 'better' },
        { actor, now },
      );
    correct([opened(), drawn()]).then(corrected());
    correct([opened(), joined], { actor: ZARA, id: OTHER }).then(corrected(ZARA, OTHER));
    correct([opened(), joined], { id: OTHER }).thenRefused('NotTheDisputant');
    correct([opened()], { id: OTHER }).thenRefused('NoSuchDispute');
    correct([opened(), drawn(), opinion('a', 'upheld')]).thenRefused('HeardAlready');
    correct([opened(), ...Array.from({ length: MAX_CORRECTIONS }, () => corrected())]).thenRefused(
      'TooManyCorrections',
    );
    // An opinion given before somebody joined still blocks a correction.
    correct([opened(), drawn(), opinion('a', 'upheld'), joined]).thenRefused('HeardAlready');
    correct([opened(), lapsed('NoRuling')]).thenRefused('DisputeSettled');
    correct([opened()], { now: RULING_ENDS }).thenRefused('DisputeSettled');
    correct([opened(NOOR, D, 'annul', 2)], {
      affected: 1,
      more: { proposal: folded(proposalFold, ...decided(6, 3)) },
    }).thenRefused('CouldNotChangeOutcome', { least: 2 });
    given(disputesView, opened(), joined, corrected(ZARA, OTHER)).thenRow('dispute', OTHER, {
      state: 'joined',
      affected: 3,
      reasons: 'better',
    });
    given(disputesView, opened(), joined, corrected(ZARA, OTHER)).thenRow('dispute', D, {
      affected: 1,
      reasons: 'sealed',
    });
  });

  test('cannot ask for a recount once one has been granted', () => {
    const granted = [opened(ZARA), ruled('upheld', [2, 0])];
    const anew = { commandId: '70000000-0000-5000-8000-000000000000' };
    open(granted, {}, {}, anew).thenRefused('RecountedAlready');
    const counted: DisputeEvent = {
      type: 'VoteRecounted',
      data: { proposal: P, dispute: D, recounted: {} as never, agrees: true, annuls: false },
    };
    open([...granted, counted], {}, {}, anew).thenRefused('RecountedAlready');
    open([
      opened(ZARA, OTHER),
      { ...ruled('rejected', [0, 2]), data: { ...ruled('rejected', [0, 2]).data, dispute: OTHER } } as DisputeEvent,
    ]).then(opened());
  });

  test('can ask for annulment only if the affected ballots could have changed the outcome', () => {
    open([], { remedy: 'annul', affected: 1 }).then(opened(NOOR, D, 'annul', 1));
    open([], { remedy: 'annul', affected: 1 }, { proposal: folded(proposalFold, ...decided(6, 3)) }).thenRefused(
      'CouldNotChangeOutcome',
      { least: 2 },
    );
    open([], { remedy: 'annul', affected: 2 }, { proposal: folded(proposalFold, ...decided(6, 3)) }).then(
      opened(NOOR, D, 'annul', 2),
    );
    open([], { remedy: 'recount', affected: 1 }, { proposal: folded(proposalFold, ...decided(6, 3)) }).then(opened());
  });

  test('has its arbiters drawn at random from those who are not a party to it', () => {
    const arbitersAnd = (steward: readonly string[], arbiter: readonly string[] = ['x', NOOR, 'y', ILMARI, 'z', 'w']) =>
      context({ holders: { arbiter, steward }, secret: 'mine' });
    const past = [at(opened(), { position: 77, time: 1234 })];
    const { decision } = given(rulingDecider, past, arbitersAnd([ZARA])).when('DrawArbiters', {
      proposal: P,
      dispute: D,
    });
    const seed = computeDrawSeed('root', 'mine', D);
    const arbiters = drawCandidates(seed, ['w', 'x', 'y', 'z'], 3);
    expect(decision).toMatchObject({
      accepted: true,
      events: [{ type: 'ArbitersDrawn', data: { secret: 'mine', seed, candidates: ['w', 'x', 'y', 'z'], arbiters } }],
    });
    given(rulingDecider, [...past, drawn()], arbitersAnd([]))
      .when('DrawArbiters', { proposal: P, dispute: D })
      .thenRefused('DisputeSettled');
    const nobody = given(rulingDecider, past, arbitersAnd([NOOR], [NOOR, ILMARI])).when('DrawArbiters', {
      proposal: P,
      dispute: D,
    });
    expect(nobody.decision).toMatchObject({
      accepted: true,
      events: [{ data: { arbiters: [] } }, lapsed('NoArbiters', CONTEST_ENDS)],
    });
    // A new community has stewards before it has any other officers.
    const young = given(rulingDecider, past, arbitersAnd([ZARA, ILMARI], [NOOR])).when('DrawArbiters', {
      proposal: P,
      dispute: D,
    });
    expect(young.decision).toMatchObject({
      accepted: true,
      events: [{ data: { candidates: [ZARA], arbiters: [ZARA], office: 'steward' } }],
    });
    const bySteward = (role: 'steward' | 'arbiter') =>
      given(
        rulingDecider,
        [
          ...past,
          { ...drawn([ZARA]), data: { ...drawn([ZARA]).data, office: 'steward', candidates: [ZARA] } } as DisputeEvent,
        ],
        context({ membership: folded(membership, admitted(ZARA, ['member', role])) }),
      ).when('GiveOpinion', { proposal: P, dispute: D, finding: 'upheld', reasons: 'r' }, { actor: ZARA, now: CLOSES });
    bySteward('steward').then(opinion(ZARA, 'upheld'), ruled('upheld', [1, 0]));
    bySteward('arbiter').thenRefused('NotAnArbiter');
  });
});

describe('the panel that judges a dispute', () => {
  const bench = (arbiter: readonly string[], steward: readonly string[], hands: object = {}) => {
    const { decision } = given(
      rulingDecider,
      [opened()],
      context({ holders: { arbiter, steward }, secret: 'mine', ...hands }),
    ).when('DrawArbiters', { proposal: P, dispute: D });
    const [first] = decision.accepted ? decision.events : [];
    return first?.type === 'ArbitersDrawn' ? first.data : undefined;
  };

  test('excludes anybody who counted the vote, as long as somebody else is available', () => {
    expect(bench(['a', 'b'], ['c'], { hands: ['a'] })).toMatchObject({ candidates: ['b'] });
    expect(bench(['a'], ['b', 'c'], { hands: ['a', 'b'] })).toMatchObject({ candidates: ['c'], office: 'steward' });
  });

  test('excludes anybody who chose the counters or ruled on who may vote, as long as somebody else is available', () => {
    expect(bench(['a', 'b'], ['b', 'c'], { hands: ['b'] })).toMatchObject({ candidates: ['a'] });
    expect(bench(['b'], ['b', 'c'], { hands: ['b'] })).toMatchObject({ candidates: ['c'], office: 'steward' });
    // Two stewards cannot become the only judges of their own decisions by making everybody else a polling officer.
    expect(bench([], ['a', 'b', 'c'], { hands: ['a', 'b', 'c'] })).toMatchObject({
      candidates: ['a', 'b', 'c'],
      office: 'steward',
    });
  });

  test('has no stand-in who has a complaint of their own about the vote', () => {
    const town = context({ members: () => ['m', 'n'] });
    const { state } = given(rulingDecider, opened('m', OTHER, 'annul'), opened(), town).when('DrawArbiters', {
      proposal: P,
      dispute: D,
    });
    expect(state[1]?.lot?.candidates).toEqual(['n']);
  });

  test('has an odd size, even when there are too few arbiters', () => {
    const BENCH = ['a', 'b', 'c', 'd', 'e'];
    expect([0, 1, 2, 3, 4, 5].map((many) => bench(BENCH.slice(0, many), [])?.arbiters.length)).toEqual([
      0, 1, 1, 3, 3, 3,
    ]);
  });
});

describe('a complaint that names people', () => {
  const naming = (...named: string[]) => ({ ...opened(), data: { ...opened().data, named } }) as DisputeEvent;
  const town = { holders: { arbiter: ['a', 'b', 'c'], steward: ['s'] }, members: () => ['a', 'b', 'c', 's', 'm'] };
  const open = (named: string[], more: object = {}, past: DisputeEvent[] = []) =>
    given(disputeDecider, past, context({ ...town, ...more })).when(
      'OpenDispute',
      { ...claim, named },
      { actor: NOOR, now: CLOSES },
    );
  const answered: DisputeEvent = {
    type: 'DisputeAnswered',
    data: { proposal: P, dispute: D, by: 'm', statement: 'x' },
  };

  test('can name only other members, and must leave enough people to judge', () => {
    open(['a', 'b']).then(naming('a', 'b'));
    open(['a', 'a']).then(naming('a'));
    open([NOOR]).thenRefused('CannotBeNamed');
    open([STRANGER], { holds: () => false }).thenRefused('CannotBeNamed');
    open(['a', 'b'], { members: () => [NOOR, ILMARI] }).thenRefused('TooFewJudgesLeft', { seats: 3 });
  });

  test('joins an open dispute only if that dispute already names the same people', () => {
    const first = { ...naming('a'), data: { ...naming('a').data, by: ZARA, dispute: OTHER } } as DisputeEvent;
    expect(open(['a'], {}, [first]).decision).toMatchObject({ events: [{ type: 'DisputeJoined' }] });
    open(['b'], {}, [first]).then(naming('b'));
  });

  test('is judged by a full panel that excludes the people named', () => {
    const { state } = given(rulingDecider, naming('a', 'b'), context(town)).when('DrawArbiters', {
      proposal: P,
      dispute: D,
    });
    expect(state[0]?.arbiters).toEqual(['c', 's', 'm']);
  });

  test('is answered once by each person named, and by nobody else', () => {
    const answer = (actor: string, ...past: DisputeEvent[]) =>
      given(rulingDecider, naming('m'), past, context()).when(
        'AnswerDispute',
        { proposal: P, dispute: D, statement: 'x' },
        { actor, now: CLOSES },
      );
    answer('m').then(answered);
    answer('m', answered).thenRefused('DisputeAnsweredAlready');
    answer(ZARA).thenRefused('NotNamedInDispute');
  });

  test('lets the people named correct their answers until an arbiter has given an opinion', () => {
    const corrected: DisputeEvent = { type: 'DisputeAnswerCorrected', data: { ...answered.data, statement: 'y' } };
    const correct = (actor: string, ...past: DisputeEvent[]) =>
      given(disputeCorrectionDecider, naming('m', 's'), drawn(), answered, past, context()).when(
        'CorrectDisputeAnswer',
        { proposal: P, dispute: D, statement: 'y' },
        { actor, now: CLOSES },
      );
    correct('m').then(corrected);
    correct('s').thenRefused('NoAnswerToCorrect');
    const many = Array.from({ length: MAX_CORRECTIONS }, () => corrected);
    correct('m', ...many.slice(1)).then(corrected);
    correct('m', ...many).thenRefused('TooManyCorrections');
    correct('m', opinion('a', 'upheld')).thenRefused('HeardAlready');
    correct('m', lapsed('NoRuling')).thenRefused('DisputeSettled');
  });

  test('is ruled on once the people named have answered, or half of the time has passed', () => {
    const HALF_TIME = after(CLOSES, { days: 2, hours: 12 });
    const opine = (now: string, ...past: DisputeEvent[]) =>
      given(
        rulingDecider,
        [at(naming('m'), { time: msOf(CLOSES) }), drawn(), ...past],
        context({ membership: as('arbiter') }),
      ).when('GiveOpinion', { proposal: P, dispute: D, finding: 'upheld', reasons: 'r' }, { actor: 'a', now });
    opine(CLOSES).thenRefused('OtherSideNotHeard', { awaited: ['m'], until: HALF_TIME });
    opine(CLOSES, answered).then(opinion('a', 'upheld'));
    opine(HALF_TIME).then(opinion('a', 'upheld'));
  });
});

describe('an arbiter who steps aside', () => {
  const town = { holders: { arbiter: PANEL, steward: [NOOR, ILMARI, 's'] }, members: () => [...PANEL, 's'] };
  const stepAside = (actor: string, ...past: DisputeEvent[]) =>
    given(rulingDecider, opened(), drawn(), past, context(town)).when(
      'StepAsideFromDispute',
      { proposal: P, dispute: D },
      { actor, now: CLOSES },
    );
  const replaced: DisputeEvent = {
    type: 'ArbiterReplaced',
    data: { proposal: P, dispute: D, before: 'a', arbiter: 's', from: { office: 'steward', candidates: ['s'] } },
  };

  test('is replaced by somebody uninvolved, and never gets the seat back', () => {
    stepAside('a').then(replaced);
    stepAside('a', replaced).thenRefused('NotAnArbiter');
    stepAside('s', replaced).thenRefused('NobodyToStepIn');
  });

  test('is not drawn for another dispute about the proposal, whose panel keeps its size', () => {
    const { state } = given(rulingDecider, opened(), drawn(), replaced, opened(NOOR, OTHER), context(town)).when(
      'DrawArbiters',
      { proposal: P, dispute: OTHER },
    );
    expect(state.at(-1)?.arbiters?.toSorted()).toEqual(['b', 'c', 's']);
  });

  test('does not step in for an arbiter of another dispute about the proposal', () => {
    const other = [opened(NOOR, OTHER), drawn(['b', 'c', 's'], OTHER)];
    given(rulingDecider, opened(), drawn(), replaced, other, context(town))
      .when('StepAsideFromDispute', { proposal: P, dispute: OTHER }, { actor: 'b', now: CLOSES })
      .thenRefused('NobodyToStepIn');
  });

  test('can do so only before giving an opinion', () => {
    stepAside('a', opinion('a', 'upheld')).thenRefused('TooLateToStepAside');
    stepAside('a', opinion('b', 'upheld')).then(replaced);
  });
});

describe('an arbiter whose office ends before the ruling', () => {
  const BENCH = ['a', 'b', 'c', 'd', 'e', 'f'];
  const order = drawCandidates('s', BENCH, BENCH.length);
  const [first, second, third, fourth, fifth] = order as [string, string, string, string, string];
  const lot: DisputeEvent = {
    type: 'ArbitersDrawn',
    data: { proposal: P, dispute: D, seed: 's', candidates: BENCH, arbiters: [first, second, third] },
  };
  const inPlace = (before: string, arbiter: string): DisputeEvent => ({
    type: 'ArbiterReplaced',
    data: { proposal: P, dispute: D, before, arbiter },
  });
  const replace = (past: readonly Past<DisputeEvent>[], before: string, gone: readonly string[], now = CLOSES) =>
    given(
      rulingDecider,
      past,
      context({ holds: (office: string, person: string) => office === 'arbiter' && !gone.includes(person) }),
    ).when('ReplaceArbiter', { proposal: P, dispute: D, arbiter: before }, { now });

  test('is replaced by the next person in the same draw who is still an arbiter', () => {
    replace([opened(), lot], second, [second]).then(inPlace(second, fourth));
    replace([opened(), lot], second, [second, fourth]).then(inPlace(second, fifth));
    replace([opened(), lot, inPlace(second, fourth)], fourth, [second, fourth]).then(inPlace(fourth, fifth));
    expect(folded(disputes, opened(), lot, inPlace(second, fourth))[0]?.arbiters).toEqual([first, fourth, third]);
  });

  test('is replaced from the reserves if the first pool is used up', () => {
    const reserves = [{ office: 'member', candidates: ['m'] }] as const;
    const mixed: DisputeEvent = { ...lot, data: { ...lot.data, candidates: [first], reserves } };
    given(rulingDecider, opened(), mixed, context({ holds: (_: string, person: string) => person !== first }))
      .when('ReplaceArbiter', { proposal: P, dispute: D, arbiter: first }, { now: CLOSES })
      .then(inPlace(first, 'm'));
  });

  test('leaves the seat empty if nobody can take it, and any opinion they gave still counts', () => {
    const nothing = (past: readonly Past<DisputeEvent>[], gone: readonly string[], now?: string) =>
      replace(past, first, gone, now)
        .thenRefused('DisputeSettled')
        .leaving({ type: 'UndertakingSettled', data: { undertaking: `${D} ${first}` } });
    nothing(
      [opened(), lot],
      order.filter((one) => one !== second && one !== third),
    );
    nothing([opened(), lot, opinion(first, 'upheld')], [first]);
    nothing([opened(), lot], []);
    nothing([opened(), lot], [first], RULING_ENDS);
    nothing([opened(), lot, lapsed('NoRuling')], [first]);
    nothing([], [first]);
  });
});

describe('the draw', () => {
  test('does not depend on the order of candidates, picks nobody twice, and picks all if there are too few', async () => {
    await fc.assert(
      fc.property(
        fc.string(),
        fc.uniqueArray(fc.uuid(), { maxLength: 12 }),
        fc.nat(15),
        fc.nat(11),
        (seed, candidates, count, turn) => {
          const lot = drawCandidates(seed, candidates, count);
          expect(drawCandidates(seed, [...candidates.slice(turn), ...candidates.slice(0, turn)], count)).toEqual(lot);
          expect(new Set(lot).size).toBe(Math.min(count, candidates.length));
          for (const one of lot) expect(candidates).toContain(one);
        },
      ),
    );
  });

  test('uses a secret fixed before the dispute, which earlier secrets do not reveal', () => {
    const key = Buffer.from('of the service');
    const commitment = drawSecretOf(key, P, 0);
    for (const n of [1, 2, 100]) {
      expect(matchesCommitment(commitment, drawSecretOf(key, P, n), n)).toBe(true);
      expect(matchesCommitment(commitment, drawSecretOf(key, OTHER, n), n)).toBe(false);
    }
    expect(matchesCommitment(commitment, drawSecretOf(key, P, 2), 1)).toBe(false);
  });

  test('picks everybody equally often over many disputes', () => {
    const drawnOften = new Map<string, number>();
    for (let n = 0; n < 2_000; n++)
      for (const one of drawCandidates(computeDrawSeed('root', 'secret', `d${n}`), ['a', 'b', 'c', 'd'], 1))
        drawnOften.set(one, (drawnOften.get(one) ?? 0) + 1);
    for (const times of drawnOften.values()) expect(Math.abs(times - 500)).toBeLessThan(100);
    expect(drawnOften.size).toBe(4);
  });
});

describe('the ruling', () => {
  const opine = (
    past: readonly Past<DisputeEvent>[],
    arbiter: string,
    finding: Finding,
    more: object = {},
    now = CLOSES,
  ) =>
    given(rulingDecider, past, context({ membership: as('arbiter'), ...more })).when(
      'GiveOpinion',
      { proposal: P, dispute: D, finding, reasons: 'r' },
      { actor: arbiter, now },
    );
  const before = [opened(), drawn()];

  test('is the majority opinion of the drawn arbiters', () => {
    opine(before, 'a', 'upheld').then(opinion('a', 'upheld'));
    opine([...before, opinion('a', 'upheld')], 'b', 'upheld').then(opinion('b', 'upheld'), ruled('upheld', [2, 0]));
    opine([...before, opinion('a', 'upheld'), opinion('b', 'rejected')], 'c', 'rejected').then(
      opinion('c', 'rejected'),
      ruled('rejected', [1, 2], 'recount', CONTEST_ENDS),
    );
    // With only two arbiters, both must uphold the complaint, and one is enough to reject it.
    opine([opened(), drawn(['a', 'b'])], 'a', 'rejected').then(
      opinion('a', 'rejected'),
      ruled('rejected', [0, 1], 'recount', CONTEST_ENDS),
    );
  });

  test('counts each arbiter’s last opinion, since others may have joined after the first', () => {
    opine([...before, opinion('a', 'rejected')], 'a', 'upheld').then(opinion('a', 'upheld'));
    opine([...before, opinion('a', 'rejected'), opinion('a', 'upheld')], 'b', 'upheld').then(
      opinion('b', 'upheld'),
      ruled('upheld', [2, 0]),
    );
  });

  const joins = (by = ZARA, until = LATER): DisputeEvent => ({
    type: 'DisputeJoined',
    data: { proposal: P, dispute: D, claim: `claim of ${by}`, by, affected: 2, reasons: 'sealed', until },
  });

  test('is reopened when somebody joins, and each arbiter changes or confirms their opinion', () => {
    const said = opinion('a', 'rejected');
    opine([...before, said, joins()], 'a', 'rejected').then(said);
    opine([...before, said, joins(), said], 'a', 'rejected').thenRefused('OpinionGivenAlready');
    const awaited = (...past: readonly Past<DisputeEvent>[]) => {
      const later = past.map((event, n) => at(event, { position: 50 + n, time: msOf(NOON) + n }));
      return listDisputesAwaitingOpinion(
        tablesAfter(disputesView, recorded([...before, ...later])),
        tablesAfter(protocolStatusView, recorded(decided(5, 3))),
        'a',
        10,
      );
    };
    expect([awaited(said), awaited(said, joins()), awaited(said, joins(), said)]).toEqual([
      [],
      [{ proposal: P, dispute: D, title: text.title, until: LATER }],
      [],
    ]);
  });

  test('lets a passed proposal proceed once no other dispute is open, and never revives a failed one', () => {
    const other = opened(ZARA, OTHER);
    opine([opened(), other, drawn(['a'])], 'a', 'rejected').then(opinion('a', 'rejected'), ruled('rejected', [0, 1]));
    opine([opened(), drawn(['a'])], 'a', 'rejected', { proposal: failed }).then(
      opinion('a', 'rejected'),
      ruled('rejected', [0, 1]),
    );
  });

  test('is given once, before the deadline, by people who were drawn and are still arbiters', () => {
    opine(before, STRANGER, 'upheld').thenRefused('NotAnArbiter');
    opine(before, 'a', 'upheld', { membership: as() }).thenRefused('NotAnArbiter');
    opine([...before, opinion('a', 'upheld')], 'a', 'upheld').thenRefused('OpinionGivenAlready');
    opine(before, 'a', 'upheld', {}, RULING_ENDS).thenRefused('DisputeSettled', { until: RULING_ENDS });
    opine([...before, ruled('upheld', [2, 0])], 'c', 'upheld').thenRefused('DisputeSettled');
    opine(before, 'a', 'upheld', { proposal: folded(proposalFold, ...decided(5, 3), annulled) }).thenRefused(
      'DisputeSettled',
    );
    opine([], 'a', 'upheld').thenRefused('NoSuchDispute');
  });

  test('covers the whole dispute: an opinion on a joined claim is refused, with a pointer to the dispute', () => {
    const joined: DisputeEvent = {
      type: 'DisputeJoined',
      data: { proposal: P, dispute: OTHER, claim: D, by: ZARA, affected: 1, reasons: 'sealed', until: LATER },
    };
    opine([opened(NOOR, OTHER), drawn(PANEL, OTHER), joined], 'a', 'upheld').thenRefused('NoSuchDispute', {
      heardIn: OTHER,
    });
  });

  test('that does not come by its deadline leaves the decision standing', () => {
    const lapse = (now: string) =>
      given(rulingDecider, before, context()).when('LapseDispute', { proposal: P, dispute: D }, { now });
    lapse(CLOSES).thenRefused('NotYetDue', { due: RULING_ENDS });
    lapse(RULING_ENDS).then(lapsed('NoRuling', CONTEST_ENDS));
  });

  test('gets back the time of an outage at once, and so do those who have yet to give their side', () => {
    const first = opened() as Extract<DisputeEvent, { type: 'DisputeOpened' }>;
    const naming = at({ ...first, data: { ...first.data, named: [ILMARI] } }, { time: msOf(CLOSES) });
    const gaps = [{ from: after(CLOSES, { days: 1 }), to: after(CLOSES, { days: 2 }) }];
    const [until, answerBy] = [after(RULING_ENDS, { days: 1 }), after(CLOSES, { days: 3, hours: 12 })];
    const moved = at(
      {
        type: 'RulingExtended' as const,
        data: { proposal: P, dispute: D, reason: 'Outage' as const, until, answerBy },
      },
      { time: msOf(gaps[0]!.to) },
    );
    const extend = (...past: Past<DisputeEvent>[]) =>
      given(rulingDecider, past, context({ outage: { hours: 12 }, gaps })).when(
        'ExtendRuling',
        { proposal: P, dispute: D },
        { now: gaps[0]!.to },
      );
    extend(naming).then(moved);
    extend(naming, moved).thenRefused('WrongPhase');
    given(disputesView, naming, moved).thenRow('dispute', D, { until, answerBy });
  });

  test('gets a new, full period if it ended in an outage that no heartbeats measured', () => {
    const back = after(RULING_ENDS, { hours: 13 });
    const until = after(back, { days: 5 });
    const again: DisputeEvent = { type: 'RulingExtended', data: { proposal: P, dispute: D, reason: 'Outage', until } };
    const lapse = (past: readonly Past<DisputeEvent>[], now: string) =>
      given(rulingDecider, past, context({ outage: { hours: 12 } })).when(
        'LapseDispute',
        { proposal: P, dispute: D },
        { now },
      );
    lapse(before, back).then(again);
    given(rulingDeadlineProcess, before, again)
      .thenOwed(D)
      .thenRuns(D, { command: 'LapseDispute', body: { proposal: P, dispute: D } }, until);
    given(disputesView, before, again).thenRow('dispute', D, { state: 'open', until });
    opine([...before, again], 'a', 'upheld', {}, back).then(opinion('a', 'upheld'));
    lapse([...before, again], until).then(lapsed('NoRuling', CONTEST_ENDS));
    // Somebody who joins sets a new deadline, which an outage can extend too.
    const further = after(until, { days: 1 });
    lapse([...before, again, joins(ZARA, further)], after(further, { hours: 13 })).then({
      ...again,
      data: { ...again.data, until: after(further, { days: 5, hours: 13 }) },
    });
  });
});

describe('a remedy', () => {
  const upheld = (remedy: Remedy) => [opened(NOOR, D, remedy), drawn(), ruled('upheld', [2, 0], remedy)];
  const counted: RecountOnRecord = {
    recounted: { yes: 5, no: 3, abstain: 0, roll: 9, outcome: 'passed' },
    agrees: true,
  };
  const recounted = (more: object): DisputeEvent => ({
    type: 'VoteRecounted',
    data: { proposal: P, dispute: D, ...counted, annuls: false, ...more },
  });

  test('can be a recorded recount, after which the contest period continues', () => {
    given(disputeDecider, upheld('recount'), context({ recount: counted }))
      .when('RecountVote', { proposal: P, dispute: D })
      .then(recounted({ resumes: CONTEST_ENDS }));
    given(disputeDecider, upheld('annul'), context({ recount: counted }))
      .when('RecountVote', { proposal: P, dispute: D })
      .thenRefused('DisputeSettled');
  });

  test('is annulment if a recount gives a different outcome', () => {
    const other: RecountOnRecord = {
      recounted: { yes: 3, no: 5, abstain: 0, roll: 9, outcome: 'NotApproved' },
      agrees: false,
    };
    given(disputeDecider, upheld('recount'), context({ recount: other }))
      .when('RecountVote', { proposal: P, dispute: D })
      .then(recounted({ ...other, annuls: true }));
    const differs = folded(disputes, ...upheld('recount'), recounted({ ...other, annuls: true }));
    given(annulmentDecider, decided(5, 3), { disputes: differs })
      .when('AnnulVote', { proposal: P, dispute: D })
      .then({ type: 'ProposalAnnulled', data: { proposal: P, dispute: D, reason: 'RecountDiffers' } });
    const agrees = folded(disputes, ...upheld('recount'), recounted({}));
    given(annulmentDecider, decided(5, 3), { disputes: agrees })
      .when('AnnulVote', { proposal: P, dispute: D })
      .thenRefused('DisputeSettled');
  });

  test('can annul a passed or a failed vote, once', () => {
    const annul = (past: readonly Past<ProposalEvent>[], state = folded(disputes, ...upheld('annul'))) =>
      given(annulmentDecider, past, { disputes: state }).when('AnnulVote', { proposal: P, dispute: D });
    annul(decided(5, 3)).then(annulled);
    annul(decided(3, 5)).then(annulled);
    annul([...decided(5, 3), annulled]).thenRefused('WrongPhase', { phase: 'annulled' });
    annul(decided(5, 3), folded(disputes, opened(NOOR, D, 'annul'))).thenRefused('DisputeSettled');
    annul(decided(5, 3), []).thenRefused('NoSuchDispute');
    given(protocolStatusView, decided(5, 3), opened(), annulled).thenRow('proposal', P, {
      state: 'annulled',
      disputes: 0,
    });
  });

  const veto = {
    guardians: 1,
    grounds: ['unlawful'],
    window: { days: 2 },
    override: frozenRule,
    voting: { days: 7 },
  } as const;
  const overridden = (yes: number, no: number): Past<ProposalEvent>[] => {
    const outcome = yes > no ? 'passed' : 'NotApproved';
    return [
      ...decided(5, 3, { ...WITH, veto }).slice(0, -1),
      { type: 'ProposalTimelocked', data: { proposal: P, reason: 'Certified', until: CLOSES } },
      { type: 'ProposalVetoed', data: { proposal: P, guardians: [ZARA] } },
      { type: 'OverrideVotingOpened', data: { proposal: P, round: 2, rule: frozenRule, closesAt: CLOSES } },
      pollsClosed,
      votingClosed(40),
      certified(yes, no, outcome),
      ...(outcome === 'passed' ? [] : [{ type: 'VetoUpheld', data: { proposal: P, outcome } } as const]),
      { type: 'ProposalContestable', data: { proposal: P, until: CONTEST_ENDS, outcome } },
    ];
  };

  /** The same dispute, about the second round: the override vote. */
  const onVeto = upheld('annul').map((event) =>
    event.type === 'DisputeOpened' ? { ...event, data: { ...event.data, round: 2 } } : event,
  );

  test('that annuls an override vote starts a new one, whatever the result was, and the veto remains', () => {
    const again: ProposalEvent = {
      type: 'OverrideVotingOpened',
      data: { proposal: P, round: 3, rule: frozenRule, closesAt: after(CLOSES, { days: 7 }), watched: true },
    };
    for (const past of [overridden(5, 3), overridden(3, 5)]) {
      given(disputeDecider, context({ proposal: folded(proposalFold, ...past) }))
        .when('OpenDispute', claim, { actor: NOOR, now: CLOSES })
        .then({ ...opened(), data: { ...opened().data, round: 2 } } as DisputeEvent);
      const state = given(annulmentDecider, past, { disputes: folded(disputes, ...onVeto) })
        .when('AnnulVote', { proposal: P, dispute: D }, { now: CLOSES })
        .then(annulled, again).state;
      // Every override vote is about the result from before the veto.
      expect(state).toMatchObject({ status: 'override-voting', round: 3, rollRound: 1, lastVote: { round: 1 } });
    }
    given(preEnactmentDecider, overridden(5, 3), { disputes: [] })
      .when('EndContest', { proposal: P }, { now: CONTEST_ENDS })
      .then({ type: 'ProposalTimelocked', data: { proposal: P, reason: 'VetoOverridden', until: CONTEST_ENDS } });
  });

  test('affects the disputed vote, and no later one', () => {
    const anew: Past<ProposalEvent>[] = [
      ...overridden(5, 3),
      annulled,
      { type: 'OverrideVotingOpened', data: { proposal: P, round: 3, rule: frozenRule, closesAt: CLOSES } },
    ];
    const third = [
      ...anew,
      pollsClosed,
      votingClosed(60),
      certified(5, 3, 'passed'),
      { type: 'ProposalContestable', data: { proposal: P, until: CONTEST_ENDS, outcome: 'passed' } } as const,
    ];
    const other = {
      ...opened(ZARA, OTHER, 'annul'),
      data: { ...opened(ZARA, OTHER, 'annul').data, round: 2 },
    } as DisputeEvent;
    const past = [...onVeto, other, drawn(['a'], OTHER)];
    // The upheld dispute has had its remedy, and no longer holds anything up.
    given(preEnactmentDecider, third, { disputes: folded(disputes, ...past) })
      .when('EndContest', { proposal: P }, { now: CONTEST_ENDS })
      .then({ type: 'ProposalTimelocked', data: { proposal: P, reason: 'VetoOverridden', until: CONTEST_ENDS } });
    given(annulmentDecider, third, { disputes: folded(disputes, ...past) })
      .when('AnnulVote', { proposal: P, dispute: D })
      .thenRefused('DisputeSettled');
    // Another dispute about the same vote gets no ruling either.
    for (const now of [anew, third]) {
      given(rulingDecider, past, context({ membership: as('arbiter'), proposal: folded(proposalFold, ...now) }))
        .when(
          'GiveOpinion',
          { proposal: P, dispute: OTHER, finding: 'upheld', reasons: 'r' },
          { actor: 'a', now: CLOSES },
        )
        .thenRefused('DisputeSettled');
    }
    const recount: RecountOnRecord = {
      recounted: { yes: 3, no: 5, abstain: 0, roll: 9, outcome: 'NotApproved' },
      agrees: false,
    };
    const owed = [
      ...onVeto,
      { ...other, data: { ...other.data, remedy: 'recount' } },
      { ...ruled('upheld', [2, 0]), data: { ...ruled('upheld', [2, 0]).data, dispute: OTHER } },
    ] as DisputeEvent[];
    given(disputeDecider, owed, context({ proposal: folded(proposalFold, ...third), recount }))
      .when('RecountVote', { proposal: P, dispute: OTHER })
      .then({ type: 'VoteRecounted', data: { proposal: P, dispute: OTHER, ...recount, annuls: false } });
  });

  test('is scheduled at once, like the draw, while a ruling is scheduled for its deadline', () => {
    const body = { proposal: P, dispute: D };
    given(arbiterDrawProcess, [opened()]).thenRuns(D, { command: 'DrawArbiters', body }, NOON);
    given(arbiterDrawProcess, [opened(), drawn()]).thenOwed();
    given(rulingDeadlineProcess, [opened(), drawn()]).thenRuns(D, { command: 'LapseDispute', body }, RULING_ENDS);
    for (const end of [ruled('upheld', [2, 0]), lapsed('NoArbiters')])
      given(rulingDeadlineProcess, [opened(), end]).thenOwed();
    given(recountProcess, upheld('recount')).thenOwed(D).thenRuns(D, { command: 'RecountVote', body });
    given(recountProcess, upheld('annul')).thenOwed();
    given(recountProcess, upheld('recount'), recounted({})).thenOwed();
    given(annulmentProcess, upheld('recount'), recounted({ annuls: true })).thenOwed(P);
    // Two upheld disputes annul the vote only once.
    const second = {
      ...ruled('upheld', [2, 0], 'annul'),
      data: { ...ruled('upheld', [2, 0], 'annul').data, dispute: OTHER },
    } as DisputeEvent;
    given(annulmentProcess, upheld('annul'), second).thenOwed(P);
    given(annulmentProcess, upheld('annul'), second, annulled).thenOwed();
  });
});

test('a passed proposal waits only while a dispute is open', () => {
  const end = (...past: readonly DisputeEvent[]) =>
    given(preEnactmentDecider, decided(5, 3), {
      disputes: folded(disputes, ...past),
      membership: membership.initial,
    }).when('EndContest', { proposal: P }, { now: CONTEST_ENDS });
  end(opened()).thenRefused('NotYetDue');
  end(opened(), ruled('upheld', [2, 0])).thenRefused('NotYetDue');
  end(opened(), lapsed('NoRuling')).then({ type: 'ProposalReleased', data: { proposal: P, reason: 'ContestOver' } });
  given(contestEndProcess, decided(5, 3)).thenRuns(
    `contest ${P}`,
    { command: 'EndContest', body: { proposal: P } },
    CONTEST_ENDS,
  );
  given(contestEndProcess, [...decided(5, 3), opened()]).thenOwed();
  given(contestEndProcess, [...decided(5, 3), opened(), opened(ZARA, OTHER), lapsed('NoRuling')]).thenOwed();
  given(contestEndProcess, [...decided(5, 3), opened(), lapsed('NoRuling', CONTEST_ENDS)]).thenRuns(
    `contest ${P}`,
    { command: 'EndContest', body: { proposal: P } },
    CONTEST_ENDS,
  );
});

test('disputes are shown with their draw, opinions and outcome', () => {
  const view = given(disputesView, opened(), drawn(), opinion('a', 'upheld'), ruled('upheld', [2, 0]), {
    type: 'VoteRecounted',
    data: {
      proposal: P,
      dispute: D,
      recounted: { yes: 5, no: 3, abstain: 0, roll: 9, outcome: 'passed' },
      agrees: true,
      annuls: false,
    },
  });
  view.thenRow('dispute', D, {
    proposal: P,
    state: 'upheld',
    by: NOOR,
    remedy: 'recount',
    affected: 1,
    lot: {
      secret: null,
      seed: 's',
      office: 'arbiter',
      candidates: PANEL,
      reserves: [],
      arbiters: PANEL,
      steppedAside: [],
    },
    opinions: [{ arbiter: 'a', finding: 'upheld', reasons: 'r', at: NOON }],
    recount: { recounted: { yes: 5, no: 3, abstain: 0, roll: 9, outcome: 'passed' }, agrees: true },
  });
  given(disputesView, opened(), drawn(), {
    type: 'ArbiterReplaced',
    data: { proposal: P, dispute: D, before: 'b', arbiter: 'd' },
  }).thenRow('dispute', D, {
    lot: {
      secret: null,
      seed: 's',
      office: 'arbiter',
      candidates: PANEL,
      reserves: [],
      arbiters: ['a', 'd', 'c'],
      steppedAside: [],
    },
  });
  given(disputesView, opened(), lapsed('NoRuling')).thenRow('dispute', D, { state: 'lapsed' });
  const joins: DisputeEvent = {
    type: 'DisputeJoined',
    data: { proposal: P, dispute: D, claim: 'c', by: ZARA, affected: 2, reasons: 'sealed', until: LATER },
  };
  const withOthers = new RememberedView(
    disputesView,
    recorded([opened(), drawn(), opinion('a', 'rejected'), joins, opinion('a', 'upheld')]),
  );
  const shown = (id: string) => findDispute(withOthers.at(5), readerOf(NOOR), P, id);
  expect(shown(D)).toMatchObject({
    state: 'open',
    affected: 1,
    until: LATER,
    joinedAt: NOON,
    opinions: [{ arbiter: 'a', finding: 'upheld', reasons: 'r', at: NOON }],
  });
  expect(shown('c')).toMatchObject({
    state: 'joined',
    heardIn: D,
    joinedAt: null,
    by: ZARA,
    affected: 2,
    irregularity: 'miscount',
  });
  // A whole town can join, so each claim writes only its own row, without copying the opinions.
  expect(withOthers.everIn('dispute').rows).toHaveLength(5);
  const onPage = (...past: readonly Past<DisputeEvent>[]) =>
    given(protocolStatusView, [...decided(5, 3), ...past] as readonly Past<DisputeEvent | ProposalEvent>[]);
  onPage(opened(), opened(ZARA, OTHER)).thenRow('proposal', P, { state: 'contestable', disputes: 2 });
  onPage(opened(), ruled('upheld', [2, 0])).thenRow('proposal', P, { disputes: 1 });
  onPage(opened(), ruled('rejected', [0, 2])).thenRow('proposal', P, { disputes: 0 });
});

const readerOf = (person: string): WordsReader => ({
  viewer: { person, linked: true, member: true, roles: ['member'], parties: [] },
  open: (sealed) => sealed,
});

describe('the earlier wordings of a complaint', () => {
  const corrected = (reasons: string, more: { keepsEarlier?: true } = { keepsEarlier: true }): DisputeEvent => ({
    type: 'DisputeCorrected',
    data: { proposal: P, dispute: D, claim: D, by: NOOR, affected: 1, reasons, ...more },
  });
  const shownTo = (person: string, ...later: DisputeEvent[]) => {
    const tables = new RememberedView(disputesView, recorded([opened(), ...later])).at(later.length + 1);
    return listDisputeWordings(tables, readerOf(person), D).map((one) => one.text);
  };
  const shownAfter = (...corrections: DisputeEvent[]) => shownTo(NOOR, ...corrections);

  test('are shown to a judge who was drawn, and to no other member', () => {
    expect(shownTo('a', drawn(), corrected('milder'))).toEqual(['sealed', 'milder']);
    expect(shownTo(ZARA, drawn(), corrected('milder'))).toEqual(['milder']);
  });

  test('stay hidden if they were replaced before the service began to keep wordings', () => {
    expect(shownAfter(corrected('milder'))).toEqual(['sealed', 'milder']);
    expect(shownAfter(corrected('milder', {}))).toEqual([]);
    expect(shownAfter(corrected('milder', {}), corrected('clearer'))).toEqual(['milder', 'clearer']);
  });

  test('are limited to the latest twenty', () => {
    const texts = Array.from({ length: 30 }, (_, n) => `wording ${n}`);
    expect(shownAfter(...texts.map((one) => corrected(one)))).toEqual(texts.slice(-21));
  });
});

describe('the margin of a vote', () => {
  const fraction = fc.tuple(fc.nat(4), fc.integer({ min: 1, max: 4 })).map(([n, d]) => ({ n: Math.min(n, d), d }));
  const threshold = fc.constantFrom<DecisionRule['threshold']>(
    { n: 1, d: 2, strict: true },
    { n: 1, d: 2, strict: false, tie: 'status-quo' },
    { n: 1, d: 2, strict: false, tie: 'passes' },
    { n: 2, d: 3, strict: false },
    { n: 3, d: 4, strict: true },
  );
  const rule = fc.record({ quorum: fraction, turnout: fraction, threshold, floor: fraction });
  const votes = fc
    .tuple(rule, fc.nat(4), fc.nat(4), fc.nat(3), fc.nat(4))
    .filter(([, yes, no, abstain, none]) => yes + no + abstain + none > 0);

  test('matches a brute-force search over every change to that many ballots', async () => {
    await fc.assert(
      fc.property(votes, fc.integer({ min: 1, max: 6 }), ([of, yes, no, abstain, none], affected) => {
        const roll = yes + no + abstain + none;
        const outcome = decideVoteOutcome(of, { yes, no, abstain, roll });
        let possible = false;
        for (let y = 0; y <= roll; y++)
          for (let n = 0; n <= roll - y; n++)
            for (let a = 0; a <= roll - y - n; a++) {
              const same = Math.min(y, yes) + Math.min(n, no) + Math.min(a, abstain) + Math.min(roll - y - n - a, none);
              if (
                roll - same <= affected &&
                (decideVoteOutcome(of, { yes: y, no: n, abstain: a, roll }) === 'passed') !== (outcome === 'passed')
              )
                possible = true;
            }
        expect(couldChangeOutcome({ yes, no, abstain, roll, rule: of, outcome }, affected)).toBe(possible);
      }),
      { numRuns: 3_000 },
    );
  });

  test('takes delegation into account, since one delegate’s ballot may carry many votes', () => {
    const counted: Judgement = { yes: 60, no: 39, abstain: 0, roll: 100, rule: frozenRule, outcome: 'passed' };
    expect([couldChangeOutcome(counted, 1), fewestBallotsToChangeOutcome(counted)]).toEqual([false, 11]);
    const carrying = (delegates: number, carried: number, largest: number): Judgement => ({
      ...counted,
      delegation: { delegates, carried, largest, hash: 'h' },
    });
    expect([
      couldChangeOutcome(carrying(1, 20, 20), 1),
      fewestBallotsToChangeOutcome(carrying(3, 9, 3)),
      fewestBallotsToChangeOutcome(carrying(1, 2, 2)),
    ]).toEqual([true, 3, 9]);
  });

  test('has a minimum number of ballots, below which the outcome cannot change', async () => {
    await fc.assert(
      fc.property(votes, ([of, yes, no, abstain, none]) => {
        const counts = { yes, no, abstain, roll: yes + no + abstain + none };
        const counted: Judgement = { ...counts, rule: of, outcome: decideVoteOutcome(of, counts) };
        const least = fewestBallotsToChangeOutcome(counted);
        for (let affected = 1; affected <= counts.roll; affected++)
          expect(couldChangeOutcome(counted, affected)).toBe(least !== undefined && affected >= least);
      }),
    );
  });
});

describe('the margin of an election', () => {
  const options = ['a', 'b', 'c'].map((option) => ({
    option,
    title: option,
    prose: option,
    measure: { kind: 'resolution' } as const,
  }));
  const approval = fc.subarray(['a', 'b', 'c']).map((codes) => codes.join(',') || 'none');
  const ranking = fc.shuffledSubarray(['a', 'b', 'c', 'status-quo'], { minLength: 1 }).map((codes) => codes.join('>'));
  const voters = 24;
  const rule: DecisionRule = { quorum: { n: 1, d: 3 }, threshold: { n: 1, d: 2, strict: true }, floor: { n: 1, d: 4 } };
  const result = (method: 'approval' | 'ranked', choices: readonly string[]): Judgement => {
    const measure = { kind: 'choose-one', method, tie: 'status-quo', options } as const;
    const count = countElection(
      measure,
      choices.map((choice) => [choice, 1] as const),
    );
    const { outcome, election } = decideElection(measure, count, { rule, roll: voters, rollRoot: 'root' });
    return { ballots: count.ballots, abstain: count.abstain, election, outcome, rule, roll: voters };
  };
  const electedBy = (judgement: Judgement) => ('election' in judgement ? judgement.election.elected : undefined);

  // Most ballots lean one way, so that wide margins are generated often enough.
  test.each([
    ['approval', approval, 'a'],
    ['ranked', ranking, 'a>status-quo'],
  ] as const)(
    'by %s: if it is reported as safe, no change to that many ballots elects another option',
    async (method, choice, usual) => {
      let held = 0;
      await fc.assert(
        fc.property(
          fc.array(fc.oneof({ weight: 5, arbitrary: fc.constant(usual) }, choice), {
            minLength: 12,
            maxLength: voters,
          }),
          fc.integer({ min: 1, max: 6 }),
          fc.array(fc.tuple(fc.nat(voters), choice), { minLength: 1, maxLength: 6 }),
          (choices, affected, changes) => {
            const before = result(method, choices);
            if (couldChangeOutcome(before, affected)) return;
            held += 1;
            const others = [...choices];
            for (const [voter, other] of changes.slice(0, affected)) others[voter % others.length] = other;
            expect(electedBy(result(method, others))).toBe(electedBy(before));
            expect(electedBy(result(method, choices.slice(Math.min(affected, choices.length))))).toBe(
              electedBy(before),
            );
          },
        ),
        { numRuns: 1_000 },
      );
      expect(held).toBeGreaterThan(50);
    },
  );

  test('is wide if one option is far ahead, and zero if nothing was elected', () => {
    const clear = result(
      'approval',
      Array.from({ length: 20 }, () => 'a'),
    );
    expect([couldChangeOutcome(clear, 3), fewestBallotsToChangeOutcome(clear)]).toEqual([false, 10]);
    expect(couldChangeOutcome(result('ranked', ['a>status-quo', 'status-quo>a']), 1)).toBe(true);
  });
});

test('the charter must set an odd number of arbiters, or none', () => {
  const of = (arbiters: number, ruling = { days: 5 }) =>
    findRulesFault({ ...FOUNDING_RULES, disputes: { arbiters, ruling } });
  expect([of(0), of(1), of(15)]).toEqual([undefined, undefined, undefined]);
  for (const wrong of [of(2), of(17), of(-1), of(3, { days: 0 }), of(3, { days: 91 })])
    expect(wrong).toEqual(expect.any(String));
});
