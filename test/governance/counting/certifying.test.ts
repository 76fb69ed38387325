// A vote's rules from freeze to certificate and enactment.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import {
  applyRulesChange,
  charter,
  FOUNDING_RULES,
  decideVoteOutcome,
  type CharterEvent,
  type RulesChange,
} from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import {
  enactmentConclusionDecider,
  enactMeasureDecider,
  enactmentResultOf,
} from '#governance/enactment/enact-measure.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { sunsetDecider } from '#governance/proposals/renewal.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { after } from '#kernel';
import { at, folded, given, NOON, type Past } from '../../support/given.ts';
import {
  AT_ONCE,
  certified,
  CLOSES,
  drafted,
  enacted,
  extended,
  EXTENDED_TO,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  inVoting,
  lapsed,
  measure,
  needsRebase,
  OPENS,
  opened,
  ORDINARY,
  P,
  passed,
  pollsClosed,
  rebased,
  refusal,
  sealed,
  SWING_FROM,
  text,
  votingClosed,
  ZARA,
} from '../village.ts';

const none = { roll: undefined, tally: undefined, swing: undefined };
const isFrozen = [...inDeliberation, at(frozen(), { position: 4 })];

describe('the roll', () => {
  test('is sealed once, after the freeze', () => {
    const roll = { ...none, roll: { size: 9, root: 'root' } };
    given(votingDecider, isFrozen, roll).when('SealRoll', { proposal: P }).then(sealed());
    given(votingDecider, isFrozen, sealed(), roll).when('SealRoll', { proposal: P }).thenRefused('WrongPhase');
    given(votingDecider, inDeliberation, roll).when('SealRoll', { proposal: P }).thenRefused('WrongPhase');
  });
});

describe('the vote', () => {
  test('opens at its time, not before, and only on a sealed roll', () => {
    given(votingDecider, isFrozen, sealed(), none).when('OpenVoting', { proposal: P }, { now: OPENS }).then(opened);
    given(votingDecider, isFrozen, sealed(), none)
      .when('OpenVoting', { proposal: P }, { now: NOON })
      .thenRefused('NotYetDue', { due: OPENS });
    given(votingDecider, isFrozen, none)
      .when('OpenVoting', { proposal: P }, { now: OPENS })
      .thenRefused('RollNotSealed');
  });

  test('never opens on an empty roll', () => {
    given(votingDecider, isFrozen, sealed(0), none).when('OpenVoting', { proposal: P }, { now: OPENS }).then(lapsed);
  });

  test('that could not be opened before its closing time is held again, so an outage never ends a proposal', () => {
    const returned: ProposalEvent = { type: 'ProposalReturned', data: { proposal: P, reason: 'NotOpenedInTime' } };
    given(votingDecider, isFrozen, sealed(), none).when('OpenVoting', { proposal: P }, { now: CLOSES }).then(returned);
    expect(folded(proposalFold, ...isFrozen, sealed(), returned)).toMatchObject({ status: 'deliberation', round: 1 });
  });

  test('closes in two steps: the polls at their time, then the voting as of that position', () => {
    given(votingDecider, inVoting, none).when('ClosePolls', { proposal: P }, { now: CLOSES }).then(pollsClosed);
    given(votingDecider, inVoting, none).when('ClosePolls', { proposal: P }, { now: OPENS }).thenRefused('NotYetDue');
    given(votingDecider, inVoting, at(pollsClosed, { position: 42 }), none)
      .when('CloseVoting', { proposal: P })
      .then(votingClosed(42));
    given(votingDecider, inVoting, none)
      .when('CloseVoting', { proposal: P })
      .thenRefused('WrongPhase', { phase: 'voting' });
  });

  const tally = (yes: number, no: number) => ({ yes, no, abstain: 0, stampedLater: [] });
  const polled = [...inVoting, at(pollsClosed, { position: 42 })];
  const close = (
    past: readonly Past<ProposalEvent>[],
    before: readonly [number, number],
    after: readonly [number, number],
    now = CLOSES,
  ) =>
    given(votingDecider, past, { ...none, swing: { before: tally(...before), now: tally(...after) } }).when(
      'CloseVoting',
      { proposal: P },
      { now },
    );

  test('is extended once if its outcome flipped at the last moment, either way, so that others can respond', () => {
    close(polled, [2, 2], [3, 2]).then(extended);
    close(polled, [3, 2], [3, 3]).then(extended);
    close(polled, [1, 1], [2, 1]).then(extended);
    close(polled, [3, 2], [5, 4]).then(votingClosed(42));
    // A change from one kind of failure to another is not a flip.
    close(polled, [0, 1], [2, 3]).then(votingClosed(42));
    const again = [...polled, extended, at(pollsClosed, { position: 52 })];
    close(again, [2, 2], [3, 2]).then(votingClosed(52));
    given(votingDecider, polled, none).when('CloseVoting', { proposal: P }).then(votingClosed(42));
  });

  test('to override a veto is extended like any other if it flipped at the last moment', () => {
    const vetoedAt = after(CLOSES, { days: 1 });
    const closesAt = after(CLOSES, { days: 8 });
    const vetoed: readonly ProposalEvent[] = [
      { type: 'ProposalTimelocked', data: { proposal: P, reason: 'Certified', until: vetoedAt, vetoUntil: vetoedAt } },
      { type: 'ProposalVetoed', data: { proposal: P, guardians: [ZARA] } },
      { type: 'OverrideVotingOpened', data: { proposal: P, round: 2, rule: ORDINARY, closesAt, watched: true } },
    ];
    const overriding = [...passed, ...vetoed];
    given(protocolStatusView, overriding).thenRow('proposal', P, { swingFrom: after(SWING_FROM, { days: 8 }) });
    const goesOn: ProposalEvent = {
      type: 'VotingExtended',
      data: {
        proposal: P,
        reason: 'LateSwing',
        pollsClosedAt: 42,
        closesAt: after(EXTENDED_TO, { days: 8 }),
        watched: true,
      },
    };
    close([...overriding, at(pollsClosed, { position: 42 })], [2, 2], [3, 2], closesAt).then(goesOn);
    const again = [...overriding, at(pollsClosed, { position: 42 }), goesOn];
    expect(folded(proposalFold, ...again)).toMatchObject({ status: 'override-voting', extended: 'LateSwing' });
    given(protocolStatusView, again).thenRow('proposal', P, {
      state: 'override-voting',
      closesAt: after(EXTENDED_TO, { days: 8 }),
    });
    close([...again, at(pollsClosed, { position: 52 })], [2, 2], [3, 2]).then(votingClosed(52));
  });

  test('gets the full extension even if its close is handled a little late', () => {
    const late = after(CLOSES, { minutes: 3 });
    close(polled, [2, 2], [3, 2], late).then({
      ...extended,
      data: { ...extended.data, closesAt: after(EXTENDED_TO, { minutes: 3 }) },
    } as ProposalEvent);
  });

  test('that was extended ends at its second close, and its certificate says so', () => {
    given(votingDecider, polled, extended, none)
      .when('ClosePolls', { proposal: P }, { now: CLOSES })
      .thenRefused('NotYetDue', { due: EXTENDED_TO });
    given(votingDecider, polled, extended, none)
      .when('ClosePolls', { proposal: P }, { now: EXTENDED_TO })
      .then(pollsClosed);
    const { decision } = given(votingDecider, polled, extended, at(pollsClosed, { position: 52 }), votingClosed(52), {
      ...none,
      tally: tally(5, 2),
    }).when('CertifyProposal', { proposal: P });
    expect(decision).toMatchObject({
      accepted: true,
      events: [{ data: { extended: 'LateSwing', pollsClosedAt: 52, outcome: 'passed' } }],
    });
  });

  test('is certified with its counts, rule, roll, and the log positions it is based on', () => {
    const tally = { yes: 5, no: 2, abstain: 1, stampedLater: [41] };
    given(votingDecider, inVoting, at(pollsClosed, { position: 42 }), votingClosed(42), { ...none, tally })
      .when('CertifyProposal', { proposal: P })
      .then({
        type: 'ProposalCertified',
        data: {
          proposal: P,
          yes: 5,
          no: 2,
          abstain: 1,
          roll: 9,
          rollRoot: 'root',
          rule: ORDINARY,
          frozenAt: 4,
          pollsClosedAt: 42,
          stampedLater: [41],
          outcome: 'passed',
        },
      });
  });

  test('has the outcome that the frozen rule gives', () => {
    const outcomes = { NoQuorum: [1, 1, 7], NotApproved: [2, 2, 0], passed: [2, 1, 6] } as const;
    for (const [outcome, [yes, no, abstain]] of Object.entries(outcomes)) {
      const { decision } = given(votingDecider, inVoting, pollsClosed, votingClosed(7), {
        ...none,
        tally: { yes, no, abstain, stampedLater: [] },
      }).when('CertifyProposal', { proposal: P });
      expect(decision).toMatchObject({ accepted: true, events: [{ data: { outcome } }] });
      expect(decideVoteOutcome(ORDINARY, { yes, no, abstain, roll: 9 })).toBe(outcome);
    }
  });

  test('needs a quorum of the roll together with the voters whose claims were upheld', () => {
    const certifiedWith = (upheld: number) =>
      given(votingDecider, inVoting, pollsClosed, votingClosed(7), {
        ...none,
        tally: { ...tally(2, 1), provisional: { claimed: 1, upheld, rejected: 1 - upheld } },
      }).when('CertifyProposal', { proposal: P }).decision;
    expect(certifiedWith(0)).toMatchObject({ events: [{ data: { roll: 9, outcome: 'passed' } }] });
    expect(certifiedWith(1)).toMatchObject({ events: [{ data: { roll: 10, outcome: 'NoQuorum' } }] });
  });
});

describe('enactment', () => {
  const enact = { proposal: P };
  const withPassed = { proposal: folded(proposalFold, ...passed) };

  test('puts the voted text in force at the enactment’s log position, as the charter’s next revision', () => {
    given(enactMeasureDecider, inForce, withPassed).when('EnactMeasure', enact).then(enacted(P, 2));
    const after2 = folded(charter, ...inForce, enacted('another', 2, 'other'), at(enacted(P, 3), { position: 77 }));
    expect(after2).toMatchObject({
      revision: 3,
      protocols: [{ protocol: 'other' }, { protocol: measure.protocol, proposal: P, since: 77 }],
    });
  });

  test('needs a certificate that says passed', () => {
    const failed = folded(proposalFold, ...inVoting, pollsClosed, votingClosed(7), certified(1, 5, 'NotApproved'));
    for (const not of [folded(proposalFold, ...inVoting), failed, proposalFold.initial])
      given(enactMeasureDecider, inForce, { proposal: not }).when('EnactMeasure', enact).thenRefused('NotPassed');
  });

  test('happens once', () => {
    given(enactMeasureDecider, inForce, enacted(P, 2), withPassed)
      .when('EnactMeasure', enact)
      .thenRefused('AlreadyConcluded');
  });

  const passedAs = (of: Measure) => ({
    proposal: folded(proposalFold, drafted(ILMARI, 1, { ...text, measure: of }), ...passed.slice(1)),
  });

  test('does what each kind of measure says, and nothing else', () => {
    const repeal = passedAs({ kind: 'repeal-protocol', protocol: 'other' });
    given(enactMeasureDecider, inForce, enacted('x', 1, 'other'), repeal)
      .when('EnactMeasure', enact)
      .then({ type: 'ProtocolRepealed', data: { proposal: P, protocol: 'other', charterRevision: 2 } });
    const change = passedAs({ kind: 'change-rules', rules: { reading: { days: 9 } } });
    const rules = { ...AT_ONCE, reading: { days: 9 } };
    given(enactMeasureDecider, inForce, change)
      .when('EnactMeasure', enact)
      .then({ type: 'RulesChanged', data: { proposal: P, rules, charterRevision: 2 } });
    given(enactMeasureDecider, inForce, passedAs({ kind: 'resolution' }))
      .when('EnactMeasure', enact)
      .then({ type: 'ResolutionAdopted', data: { proposal: P, title: text.title, prose: text.prose } });
    const past: CharterEvent[] = [
      ...inForce,
      enacted('x', 2, 'other'),
      { type: 'ProtocolRepealed', data: { proposal: 'r', protocol: 'other', charterRevision: 3 } },
      { type: 'RulesChanged', data: { proposal: 'c', rules, charterRevision: 4 } },
      { type: 'ResolutionAdopted', data: { proposal: 'w', title: 't', prose: 'p' } },
    ];
    expect(folded(charter, ...past)).toMatchObject({
      revision: 4,
      protocols: [],
      rules,
      moved: { 'protocol other': 3, rules: 4 },
    });
  });

  test('for a limited term ends automatically, on time, once', () => {
    const forATime = passedAs({ ...measure, until: EXTENDED_TO });
    const inForceForATime: CharterEvent = {
      ...enacted(P, 2),
      data: { ...enacted(P, 2).data, until: EXTENDED_TO },
    } as CharterEvent;
    given(enactMeasureDecider, inForce, forATime).when('EnactMeasure', enact).then(inForceForATime);
    const ends = { protocol: measure.protocol };
    const ended: CharterEvent = {
      type: 'ProtocolEnded',
      data: { proposal: P, protocol: measure.protocol, charterRevision: 3 },
    };
    given(sunsetDecider, inForce, inForceForATime)
      .when('EndProtocol', ends, { now: CLOSES })
      .thenRefused('NotYetDue', { due: EXTENDED_TO });
    given(sunsetDecider, inForce, inForceForATime).when('EndProtocol', ends, { now: EXTENDED_TO }).then(ended);
    for (const past of [[inForceForATime, ended], [inForceForATime, enacted('newer', 3)], []]) {
      given(sunsetDecider, inForce, past)
        .when('EndProtocol', ends, { now: EXTENDED_TO })
        .thenRefused('ProtocolNotInForce');
    }
    expect(folded(charter, ...inForce, inForceForATime, ended)).toMatchObject({
      revision: 3,
      protocols: [],
      moved: { 'protocol moss-stays': 3 },
    });
  });

  describe('of a rule change after another rule change', () => {
    const changed = (proposal: string, charterRevision: number, change: RulesChange): CharterEvent => ({
      type: 'RulesChanged',
      data: { proposal, rules: applyRulesChange(AT_ONCE, change), charterRevision },
    });
    const enactAfter = (own: RulesChange, ...others: readonly CharterEvent[]) =>
      given(enactMeasureDecider, inForce, others, passedAs({ kind: 'change-rules', rules: own })).when(
        'EnactMeasure',
        enact,
      );
    const refused = (more: object = {}): CharterEvent => ({
      type: 'EnactmentRefused',
      data: { proposal: P, touched: 'rules', reason: 'NeedsRebase', frozenAt: 1, movedTo: 2, ...more },
    });
    const reading = { reading: { days: 9 } };
    const token = { token: { days: 1 } };

    test('keeps both if they change different settings', () => {
      enactAfter(reading, changed('c', 2, token)).then(changed(P, 3, { ...token, ...reading }));
    });

    test('treats each class of proposal as a setting of its own', () => {
      const rule = { ...FOUNDING_RULES.decision.charter, quorum: { n: 3, d: 4 } };
      enactAfter({ decision: { charter: rule } }, changed('c', 2, { decision: { ordinary: rule } })).then(
        changed(P, 3, { decision: { ordinary: rule, charter: rule } }),
      );
    });

    test('never undoes the other, even by repeating the old value', () => {
      enactAfter(reading, changed('c', 2, { reading: { days: 1 } })).then(refused());
      enactAfter({ ...reading, token: AT_ONCE.token }, changed('c', 2, token)).then(refused());
    });

    test('is refused if the two do not fit together', () => {
      const { ordinary, charter: decision } = FOUNDING_RULES.decision;
      const periods = { notice: { hours: 6 }, voting: { hours: 1 }, effect: { days: 30 }, every: { days: 7 } };
      const emergency = { conveners: ['steward'], decision, presence: { n: 1, d: 2 }, ...periods } as const;
      const higher = { decision: { ordinary: { ...ordinary, threshold: decision.threshold } } };
      enactAfter(higher, changed('c', 2, token)).then(changed(P, 3, { ...token, ...higher }));
      enactAfter(higher, changed('c', 2, { emergency })).then(refused());
    });

    test('is superseded by the one that made the same change', () => {
      enactAfter(reading, changed('c', 2, reading), changed('d', 3, { ...reading, ...token })).then(
        refused({ reason: 'Superseded', by: 'c' }),
      );
    });
  });

  const rival = { ...enacted('rival', 2), data: { ...enacted('rival', 2).data, prose: 'Or not.' } } as CharterEvent;

  test('never overwrites what a rival put in force since the freeze', () => {
    given(enactMeasureDecider, inForce, rival, withPassed).when('EnactMeasure', enact).then(refusal);
    given(enactMeasureDecider, inForce, rival, refusal, withPassed)
      .when('EnactMeasure', enact)
      .thenRefused('AlreadyConcluded');
    expect(folded(charter, ...inForce, rival, refusal)).toMatchObject({
      revision: 2,
      protocols: [{ proposal: 'rival' }],
    });
  });

  test('is checked again when the proposal was rebased and has passed again', () => {
    const again = folded(
      proposalFold,
      ...passed,
      needsRebase(2),
      rebased(2),
      frozen(2),
      sealed(),
      opened,
      pollsClosed,
      votingClosed(17),
      certified(5, 1, 'passed'),
    );
    expect(again).toMatchObject({ status: 'passed', round: 2 });
    given(enactMeasureDecider, inForce, rival, refusal, { proposal: again })
      .when('EnactMeasure', enact)
      .then(enacted(P, 3));
    given(enactMeasureDecider, inForce, rival, refusal, enacted(P, 3), { proposal: again })
      .when('EnactMeasure', enact)
      .thenRefused('AlreadyConcluded');
  });

  test('replaces an older text of the protocol that was in force when it was frozen', () => {
    const later = folded(
      proposalFold,
      ...inDeliberation,
      frozen(2),
      sealed(),
      opened,
      pollsClosed,
      votingClosed(7),
      certified(5, 1, 'passed'),
    );
    given(enactMeasureDecider, inForce, enacted('older', 2), { proposal: later })
      .when('EnactMeasure', enact)
      .then(enacted(P, 3));
  });

  test('is reported to the proposal, even if a later text has replaced it meanwhile', () => {
    const conclude = (...events: readonly CharterEvent[]) =>
      given(enactmentConclusionDecider, passed, {
        found: enactmentResultOf(folded(charter, ...inForce, ...events), P, () => 'pending'),
      }).when('ConcludeEnactment', { proposal: P });
    const told: ProposalEvent = { type: 'ProposalEnacted', data: { proposal: P, charterRevision: 2 } };
    conclude(enacted(P, 2)).then(told);
    conclude(enacted(P, 2), enacted('later', 3)).then(told);
    conclude(rival, refusal).then(needsRebase(2));
    conclude(rival).thenRefused('NotYetDue');
  });

  test('of rival proposals succeeds for exactly one of them, in any order', async () => {
    await fc.assert(
      fc.property(fc.shuffledSubarray(['a', 'b', 'c', 'd'], { minLength: 1 }), (order) => {
        let past: CharterEvent[] = inForce;
        for (const id of order) {
          const own = passed.map(
            (event) => ({ ...event, data: { ...event.data, proposal: id } }) as Past<ProposalEvent>,
          );
          const { decision } = given(enactMeasureDecider, past, { proposal: folded(proposalFold, ...own) }).when(
            'EnactMeasure',
            {
              proposal: id,
            },
          );
          if (decision.accepted) past = [...past, ...decision.events];
        }
        const state = folded(charter, ...past);
        expect(state).toMatchObject({ protocols: [{ proposal: order[0] }], revision: 2 });
        expect(past.filter(({ type }) => type === 'EnactmentRefused')).toHaveLength(order.length - 1);
      }),
    );
  });
});
