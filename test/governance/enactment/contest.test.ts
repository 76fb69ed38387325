// The steps between certificate and enactment: the contest period, the timelock, a veto, and the vote to override it.
import { describe, expect, test } from '@jest/globals';
import {
  applyRulesChange,
  charter,
  FOUNDING_RULES,
  findRulesFault,
  membership,
  areRulesEquivalent,
  type DecisionRule,
  type Rules,
  type VetoRule,
} from '#community';
import { votingDecider } from '#governance/counting/certifying.ts';
import { enactmentDelaysFor } from '#governance/counting/enactment-delays.ts';
import { isCloseResult, type Judgement } from '#governance/proposal-state/margin.ts';
import { preEnactmentDecider } from '#governance/enactment/contest.ts';
import { contestEndProcess, timelockEndProcess } from '#governance/enactment/enactment.process.ts';
import type { EnactmentDelays } from '#governance/proposal-state/certificate.ts';
import type { Measure } from '#governance/proposal-state/measure.ts';
import type { ProposalEvent, TimelockReason } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import type { UndertakingEvent } from '#governance/proposal-state/undertaking.events.ts';
import { proposalDecider } from '#governance/proposals/proposal.decider.ts';
import { enactMeasureProcess, closePollsProcess } from '#governance/proposals/proposal.process.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import type { BallotEvent } from '#governance/voting/ballot.events.ts';
import { ballotDecider } from '#governance/voting/ballot.ts';
import type { Tally } from '#governance/voting/result.ts';
import { after } from '#kernel';
import { at, folded, given, NOON, type Past } from '../../support/given.ts';
import {
  admitted,
  AT_ONCE,
  cast,
  certified,
  CLOSES,
  drafted,
  frozen,
  ILMARI,
  inDeliberation,
  inForce,
  measure,
  NOOR,
  opened,
  ORDINARY,
  P,
  pollsClosed,
  sealed,
  steward,
  STRANGER,
  submitted,
  text,
  votingClosed,
  ZARA,
} from '../village.ts';

const OVERRIDE: DecisionRule = {
  quorum: { n: 1, d: 2 },
  threshold: { n: 2, d: 3, strict: false },
  floor: { n: 0, d: 1 },
};
const VETO: VetoRule = {
  guardians: 2,
  grounds: ['unlawful', 'harm-to-persons'],
  window: { days: 3 },
  override: OVERRIDE,
};
const WITH: EnactmentDelays = { contest: { days: 2 }, timelock: { days: 5 }, veto: { ...VETO, voting: { days: 7 } } };
const undisputed = { disputes: [], outage: { hours: 12 } };
const none = { roll: undefined, tally: undefined, swing: undefined };

/** A proposal that was frozen with these delays, and certified at position 9. */
const held = (of: EnactmentDelays, yes = 5, no = 1): readonly Past<ProposalEvent>[] => {
  const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
  return [
    ...inDeliberation,
    { ...freeze, data: { ...freeze.data, aftermath: of } },
    sealed(),
    opened,
    pollsClosed,
    votingClosed(7),
    certified(yes, no, yes > no ? 'passed' : 'NotApproved'),
  ];
};
const certify = (of: EnactmentDelays, yes = 5, no = 1, more: Partial<Tally> = {}) =>
  given(votingDecider, held(of).slice(0, -1), {
    ...none,
    tally: { yes, no, abstain: 0, stampedLater: [], ...more },
  }).when('CertifyProposal', { proposal: P }, { now: CLOSES });
const follows = (...args: Parameters<typeof certify>) => {
  const { decision } = certify(...args);
  return decision.accepted ? decision.events.slice(1) : decision;
};
const contestable = (until = after(CLOSES, { days: 2 })): ProposalEvent => ({
  type: 'ProposalContestable',
  data: { proposal: P, until, outcome: 'passed' },
});
const timelocked = (reason: TimelockReason, until: string, vetoUntil?: string): ProposalEvent => ({
  type: 'ProposalTimelocked',
  data: { proposal: P, reason, until, ...(vetoUntil === undefined ? {} : { vetoUntil }) },
});
const released = (reason: 'ContestOver' | 'TimelockOver'): ProposalEvent => ({
  type: 'ProposalReleased',
  data: { proposal: P, reason },
});

describe('the charter’s waiting periods after a certificate', () => {
  const founded = (rules: Partial<Rules>): Rules => ({ ...AT_ONCE, ...rules });

  test('are fixed at the freeze by class of proposal, and absent if the charter sets none', () => {
    expect(enactmentDelaysFor(measure, founded({}))).toBeUndefined();
    expect(
      enactmentDelaysFor(measure, founded({ contest: { charter: { days: 9 } }, timelock: { ordinary: {} } })),
    ).toBeUndefined();
    expect(
      enactmentDelaysFor(
        measure,
        founded({ contest: { ordinary: { days: 2 } }, timelock: { ordinary: { days: 5 } }, veto: VETO }),
      ),
    ).toEqual(WITH);
    expect(enactmentDelaysFor(measure, founded({ veto: { ...VETO, guardians: 0 } }))).toBeUndefined();
    const rules = founded({ timelock: { ordinary: { days: 5 } } });
    const living = {
      charter: folded(charter, ...inForce, {
        type: 'RulesChanged',
        data: { proposal: 'r', rules, charterRevision: 2 },
      }),
      membership: steward,
      unregistered: [],
      uncatalogued: [],
    };
    expect(
      given(proposalDecider, inDeliberation, living).when('FreezeProposal', { proposal: P, textRevision: 1 }).decision,
    ).toMatchObject({
      accepted: true,
      events: [{ type: 'ProposalFrozen', data: { aftermath: { timelock: { days: 5 } } } }],
    });
  });

  test('use the longer of the old and new period for a proposal that changes them', () => {
    const rules = founded({ timelock: { charter: { days: 5 } } });
    const to = (days: number) =>
      enactmentDelaysFor({ kind: 'change-rules', rules: { timelock: { charter: { days } } } }, rules);
    expect(to(0)).toEqual({ timelock: { days: 5 } });
    expect(to(8)).toEqual({ timelock: { days: 8 } });
    const option = {
      option: 'slower',
      title: 'Slower',
      prose: 'Slower.',
      measure: { kind: 'change-rules', rules: { timelock: { charter: { days: 8 } } } },
    } as const;
    expect(
      enactmentDelaysFor({ kind: 'choose-one', method: 'ranked', tie: 'status-quo', options: [option] }, rules),
    ).toEqual({ timelock: { days: 8 } });
  });

  test('are no shorter for charter-class proposals than for others', () => {
    const rules = founded({
      contest: { ordinary: { days: 2 } },
      timelock: { ordinary: { days: 5 }, charter: { days: 1 } },
    });
    expect(enactmentDelaysFor({ kind: 'expel-member', person: ILMARI }, rules)).toEqual({
      contest: { days: 2 },
      timelock: { days: 5 },
    });
  });

  test('default to two days after a narrow result, unless voting itself is shorter than that', () => {
    const { disputes } = FOUNDING_RULES as Required<Rules>;
    expect(enactmentDelaysFor(measure, FOUNDING_RULES)).toEqual({ close: { days: 2 }, disputes });
    expect(enactmentDelaysFor(measure, { ...FOUNDING_RULES, voting: { days: 1 } })).toBeUndefined();
    // Nor is there a wait if nobody could rule on a dispute.
    expect(enactmentDelaysFor(measure, { ...FOUNDING_RULES, disputes: { ...disputes, arbiters: 0 } })).toBeUndefined();
    expect(
      enactmentDelaysFor(measure, { ...FOUNDING_RULES, contest: { ordinary: { days: 3 }, close: { days: 2 } } }),
    ).toEqual({ contest: { days: 3 }, disputes });
  });

  test('stay the same where a change does not mention them', () => {
    const slower = applyRulesChange(FOUNDING_RULES, {
      contest: { charter: { days: 3 } },
      timelock: { ordinary: { days: 1 } },
    });
    expect(slower).toMatchObject({
      contest: { charter: { days: 3 }, close: { days: 2 } },
      timelock: { ordinary: { days: 1 } },
    });
    expect(applyRulesChange(slower, { contest: { close: {} }, timelock: { charter: { days: 5 } } })).toMatchObject({
      contest: { charter: { days: 3 }, close: {} },
      timelock: { ordinary: { days: 1 }, charter: { days: 5 } },
    });
    expect(applyRulesChange(AT_ONCE, { voting: { days: 5 } })).toEqual({ ...AT_ONCE, voting: { days: 5 } });
  });

  test('have bounds, and an empty period counts as none', () => {
    for (const wrong of [
      { contest: { ordinary: { days: 91 } } },
      { contest: { close: { days: 91 } } },
      { timelock: { charter: { days: 91 } } },
      { veto: { ...VETO, guardians: 101 } },
      { veto: { ...VETO, grounds: [] } },
      { veto: { ...VETO, window: {} } },
      { veto: { ...VETO, override: { ...OVERRIDE, threshold: { n: 1, d: 3, strict: true } } } },
    ] satisfies Partial<Rules>[])
      expect(findRulesFault(founded(wrong))).toEqual(expect.any(String));
    expect(findRulesFault(founded({ contest: { ordinary: { days: 2 } }, timelock: {}, veto: VETO }))).toBeUndefined();
    expect(
      areRulesEquivalent(
        founded({}),
        founded({ contest: { close: {} }, timelock: { ordinary: {} }, veto: { ...VETO, guardians: 0 } }),
      ),
    ).toBe(true);
    expect(areRulesEquivalent(founded({}), founded({ timelock: { ordinary: { days: 1 } } }))).toBe(false);
    expect(areRulesEquivalent(founded({}), FOUNDING_RULES)).toBe(false);
    expect(
      areRulesEquivalent(
        founded({ veto: VETO }),
        founded({ veto: { ...VETO, window: { hours: 72 }, grounds: VETO.grounds.toReversed() } }),
      ),
    ).toBe(true);
    expect(areRulesEquivalent(founded({ veto: VETO }), founded({ veto: { ...VETO, guardians: 3 } }))).toBe(false);
  });
});

describe('a proposal that passed', () => {
  test('can be disputed first, then waits, then is enacted', () => {
    expect(follows(WITH)).toEqual([contestable()]);
    const past = [...held(WITH), contestable()];
    given(preEnactmentDecider, past, undisputed)
      .when('EndContest', { proposal: P }, { now: CLOSES })
      .thenRefused('NotYetDue', { due: after(CLOSES, { days: 2 }) });
    const ends = after(CLOSES, { days: 2 });
    given(preEnactmentDecider, past, undisputed)
      .when('EndContest', { proposal: P }, { now: ends })
      .then(timelocked('ContestOver', after(ends, { days: 5 }), after(ends, { days: 3 })));
    const waits = [...past, timelocked('ContestOver', after(ends, { days: 5 }), after(ends, { days: 3 }))];
    given(preEnactmentDecider, waits, undisputed)
      .when('EndTimelock', { proposal: P }, { now: ends })
      .thenRefused('NotYetDue', { due: after(ends, { days: 5 }) });
    given(preEnactmentDecider, waits, undisputed)
      .when('EndTimelock', { proposal: P }, { now: after(ends, { days: 5 }) })
      .then(released('TimelockOver'));
    expect(folded(proposalFold, ...waits, released('TimelockOver'))).toMatchObject({ status: 'passed' });
  });

  test('is not vetoable again if the service was down only on the term’s first day', () => {
    const [ends, notBefore] = [after(CLOSES, { days: 2 }), after(CLOSES, { days: 30 })];
    const waits = timelocked('ContestOver', notBefore, after(ends, { days: 3 }));
    const past = [...held({ ...WITH, notBefore }), contestable()];
    given(preEnactmentDecider, past, undisputed).when('EndContest', { proposal: P }, { now: ends }).then(waits);
    given(preEnactmentDecider, past, waits, undisputed)
      .when('EndTimelock', { proposal: P }, { now: after(notBefore, { days: 1 }) })
      .then(released('TimelockOver'));
  });

  test('gets its full contest and veto periods again if they ended in an outage that no heartbeats measured', () => {
    const ends = after(CLOSES, { days: 2 });
    const back = after(CLOSES, { days: 2, hours: 13 });
    const past = [...held(WITH), contestable()];
    const again: ProposalEvent = {
      type: 'ProposalContestable',
      data: { proposal: P, until: after(back, { days: 2 }), outcome: 'passed', again: true },
    };
    given(preEnactmentDecider, past, undisputed).when('EndContest', { proposal: P }, { now: back }).then(again);
    given(contestEndProcess, past, again)
      .thenOwed(`contest ${P}`)
      .thenRuns(`contest ${P}`, { command: 'EndContest', body: { proposal: P } }, after(back, { days: 2 }));
    const late = after(back, { days: 2 });
    given(preEnactmentDecider, past, again, undisputed)
      .when('EndContest', { proposal: P }, { now: late })
      .then(timelocked('ContestOver', after(late, { days: 5 }), after(late, { days: 3 })));
    // Here a dispute, not an outage, caused the delay.
    given(preEnactmentDecider, past, { ...undisputed, disputes: [{ round: 1, status: 'settled' } as never] })
      .when('EndContest', { proposal: P }, { now: back })
      .then(timelocked('ContestOver', after(back, { days: 5 }), after(back, { days: 3 })));

    const waits = [...past, timelocked('ContestOver', ends, ends)];
    const anew = after(back, { days: 3 });
    const vetoable: ProposalEvent = {
      type: 'ProposalTimelocked',
      data: { proposal: P, reason: 'ContestOver', until: anew, vetoUntil: anew, again: true },
    };
    given(preEnactmentDecider, waits, undisputed).when('EndTimelock', { proposal: P }, { now: back }).then(vetoable);
    given(preEnactmentDecider, waits, vetoable, undisputed)
      .when('EndTimelock', { proposal: P }, { now: anew })
      .then(released('TimelockOver'));
    given(preEnactmentDecider, past, timelocked('ContestOver', ends), undisputed)
      .when('EndTimelock', { proposal: P }, { now: back })
      .then(released('TimelockOver'));
  });

  test('waits after a narrow result either way, if the charter says so', () => {
    const close: EnactmentDelays = { close: { days: 2 } };
    expect(follows(close, 5, 4)).toEqual([contestable()]);
    expect(follows(close, 4, 5)).toMatchObject([{ type: 'ProposalContestable', data: { outcome: 'NotApproved' } }]);
    expect([follows(close, 5, 1), follows(close, 1, 5)]).toEqual([[], []]);
    expect(follows({ contest: { days: 1 }, ...close }, 5, 1)).toEqual([contestable(after(CLOSES, { days: 1 }))]);
    // In a large town, the margin is a twentieth of the roll instead of one vote.
    const counted = (yes: number, no: number, roll: number): Judgement => ({
      yes,
      no,
      abstain: 0,
      roll,
      rule: ORDINARY,
      outcome: yes > no ? 'passed' : 'NotApproved',
    });
    expect([
      isCloseResult(counted(5, 3, 9)),
      isCloseResult(counted(6, 3, 9)),
      isCloseResult(counted(209, 191, 400)),
      isCloseResult(counted(241, 159, 400)),
    ]).toEqual([true, false, true, false]);
  });

  test('waits if votes handled by others could have changed the result, so that falsified votes can always be disputed', () => {
    const close: EnactmentDelays = { close: { days: 2 } };
    const paper = { stations: 1, marked: 2, papers: 2, invalid: 0, differences: [], hash: 'h' };
    expect(follows(close, 6, 2)).toEqual([]);
    // Five opponents were marked as paper voters, but no papers were found.
    const lost = { ...paper, marked: 5, papers: 0, differences: [{ station: 'hall', marked: 5, papers: 0, drawn: 0 }] };
    expect(follows(close, 6, 2, { paper: lost })).toEqual([contestable()]);
    expect(follows(close, 6, 2, { paper })).toEqual([contestable()]);
    expect(
      follows(close, 6, 2, {
        paper: { ...paper, marked: 0, papers: 0, differences: [{ station: 'hall', marked: 0, papers: 0, drawn: 2 }] },
      }),
    ).toEqual([contestable()]);
    expect(follows(close, 6, 2, { provisional: { claimed: 4, upheld: 0, rejected: 1 } })).toEqual([contestable()]);
    expect(follows(close, 9, 0, { paper, provisional: { claimed: 1, upheld: 0, rejected: 1 } })).toEqual([]);
    const struck: ProposalEvent = { type: 'RollCorrected', data: { proposal: P, added: [], struck: [NOOR, STRANGER] } };
    const corrected = [...inDeliberation, struck, ...held(close).slice(inDeliberation.length, -1)];
    const { decision } = given(votingDecider, corrected, {
      ...none,
      tally: { yes: 6, no: 2, abstain: 0, stampedLater: [] },
    }).when('CertifyProposal', { proposal: P }, { now: CLOSES });
    expect(decision).toMatchObject({ events: [{ type: 'ProposalCertified' }, contestable()] });
  });

  test('skips any waiting period that the charter does not set', () => {
    expect(follows({ timelock: { days: 5 } })).toEqual([timelocked('Certified', after(CLOSES, { days: 5 }))]);
    expect(follows({ veto: WITH.veto as NonNullable<EnactmentDelays['veto']> })).toEqual([
      timelocked('Certified', after(CLOSES, { days: 3 }), after(CLOSES, { days: 3 })),
    ]);
    expect(follows({})).toEqual([]);
    given(preEnactmentDecider, held({ contest: { days: 2 } }), contestable(), undisputed)
      .when('EndContest', { proposal: P }, { now: after(CLOSES, { days: 2 }) })
      .then(released('ContestOver'));
  });

  test('has each step scheduled at its time, and its enactment once it is released', () => {
    const until = after(CLOSES, { days: 7 });
    const way = [...held(WITH), contestable()];
    given(contestEndProcess, way)
      .thenOwed(`contest ${P}`)
      .thenRuns(`contest ${P}`, { command: 'EndContest', body: { proposal: P } }, after(CLOSES, { days: 2 }));
    given(enactMeasureProcess, way).thenOwed();
    const waits = [...way, timelocked('ContestOver', until, until)];
    given(contestEndProcess, waits).thenOwed();
    given(timelockEndProcess, waits)
      .thenOwed(P)
      .thenRuns(P, { command: 'EndTimelock', body: { proposal: P } }, until);
    given(enactMeasureProcess, waits).thenOwed();
    given(timelockEndProcess, waits, released('TimelockOver')).thenOwed();
    given(enactMeasureProcess, waits, released('TimelockOver')).thenOwed(P);
    given(enactMeasureProcess, held({}), timelocked('Certified', until)).thenOwed();
  });
});

test('a proposal that failed can be disputed, and has no waiting period', () => {
  const failed: ProposalEvent = {
    type: 'ProposalContestable',
    data: { proposal: P, until: after(CLOSES, { days: 2 }), outcome: 'NotApproved' },
  };
  expect(follows(WITH, 1, 5)).toEqual([failed]);
  expect(follows({ timelock: { days: 1 }, veto: WITH.veto as NonNullable<EnactmentDelays['veto']> }, 1, 5)).toEqual([]);
  given(contestEndProcess, held(WITH, 1, 5), failed).thenOwed();
  expect(folded(proposalFold, ...held(WITH, 1, 5), failed)).toMatchObject({
    status: 'failed',
    contestableUntil: after(CLOSES, { days: 2 }),
  });
});

test('a proposal that failed gets its contest period again if the service was down when it ended', () => {
  const ends = after(CLOSES, { days: 2 });
  const back = after(CLOSES, { days: 2, hours: 13 });
  const of: EnactmentDelays = { ...WITH, disputes: { arbiters: 3, ruling: { days: 5 } } };
  const failed: ProposalEvent = {
    type: 'ProposalContestable',
    data: { proposal: P, until: ends, outcome: 'NotApproved', renewable: true },
  };
  const again: ProposalEvent = {
    type: 'ProposalContestable',
    data: { proposal: P, until: after(back, { days: 2 }), outcome: 'NotApproved', again: true, renewable: true },
  };
  expect(follows(of, 1, 5)).toEqual([failed]);
  const past = [...held(of, 1, 5), failed];
  given(contestEndProcess, past)
    .thenOwed(`contest ${P}`)
    .thenRuns(`contest ${P}`, { command: 'EndContest', body: { proposal: P } }, ends);
  given(preEnactmentDecider, past, undisputed).when('EndContest', { proposal: P }, { now: back }).then(again);
  given(contestEndProcess, past, again).thenOwed(`contest ${P}`);
  expect(folded(proposalFold, ...past, again)).toMatchObject({
    status: 'failed',
    contestableUntil: after(back, { days: 2 }),
  });
  const inTime: UndertakingEvent = { type: 'UndertakingSettled', data: { undertaking: `contest ${P}` } };
  given(preEnactmentDecider, past, undisputed)
    .when('EndContest', { proposal: P }, { now: ends })
    .thenRefused('WrongPhase')
    .leaving(inTime);
  given(contestEndProcess, past, inTime).thenOwed();
});

describe('a veto', () => {
  const guardian = { representatives: [], membership: folded(membership, admitted(ZARA, ['member', 'guardian'])) };
  const body = { proposal: P, ground: 'unlawful', reasons: 'The harbour law forbids it.' } as const;
  const VETO_ENDS = after(CLOSES, { days: 3 });
  const ENDS = after(CLOSES, { days: 5 });
  const waits = [...held(WITH), contestable(), timelocked('ContestOver', ENDS, VETO_ENDS)];
  const vetoed = (by: string): ProposalEvent => ({ type: 'VetoCast', data: { guardian: by, ...body } });
  const stopped: ProposalEvent = { type: 'ProposalVetoed', data: { proposal: P, guardians: [ZARA, NOOR] } };
  const overriding: ProposalEvent = {
    type: 'OverrideVotingOpened',
    data: { proposal: P, round: 2, rule: OVERRIDE, closesAt: after(CLOSES, { days: 7 }), watched: true },
  };
  const by = (actor: string, now = CLOSES) => ({ actor, now });

  test('is cast by each guardian with a ground and reasons; enough vetoes stop the proposal, and the roll votes', () => {
    given(preEnactmentDecider, waits, guardian).when('VetoProposal', body, by(ZARA)).then(vetoed(ZARA));
    given(preEnactmentDecider, waits, vetoed(ZARA), guardian)
      .when('VetoProposal', body, by(NOOR))
      .then(vetoed(NOOR), stopped, overriding);
  });

  test('is cast by a guardian, once, in time, on a ground that the charter lists, and never in their own case', () => {
    const tries = (past: readonly Past<ProposalEvent>[], how: object = {}, act = by(ZARA), who: object = guardian) =>
      given(preEnactmentDecider, past, who).when('VetoProposal', { ...body, ...how }, act);
    tries(waits, {}, by(ZARA), { membership: steward }).thenRefused('GuardianRequired');
    tries(waits, { ground: 'breaks-charter' }).thenRefused('GroundNotListed', { grounds: VETO.grounds });
    tries(waits, {}, by(ILMARI)).thenRefused('OwnCase');
    tries([...waits, vetoed(ZARA)]).thenRefused('VetoedAlready');
    tries(waits, {}, by(ZARA, VETO_ENDS)).thenRefused('VetoWindowOver', { vetoUntil: VETO_ENDS });
    tries([...held({}), timelocked('Certified', ENDS)]).thenRefused('NoVeto');
    tries([...held(WITH), contestable()]).thenRefused('WrongPhase');
    tries([...waits, vetoed(ZARA), vetoed(NOOR), stopped, overriding], {}, by(STRANGER)).thenRefused('WrongPhase', {
      phase: 'override-voting',
    });
    tries([]).thenRefused('NoSuchProposal');
  });

  test('cannot be used to keep a guardian in office or to protect the guardians’ powers', () => {
    const of = (decided: Measure) => {
      const membershipOf = (person: string) =>
        folded(membership, admitted(person, person === NOOR ? ['member', 'guardian'] : ['member']));
      return given(preEnactmentDecider, drafted(ILMARI, 1, { ...text, measure: decided }), waits.slice(1), {
        ...guardian,
        membershipOf,
      }).when('VetoProposal', body, by(ZARA));
    };
    of({ kind: 'recall-role', person: NOOR, role: 'guardian' }).thenRefused('NoVeto');
    of({ kind: 'recall-role', person: NOOR, role: 'keeper' }).then(vetoed(ZARA));
    of({ kind: 'expel-member', person: NOOR }).thenRefused('NoVeto');
    of({ kind: 'expel-member', person: STRANGER }).then(vetoed(ZARA));
    of({ kind: 'change-rules', rules: { veto: { ...VETO, guardians: 0 } } }).thenRefused('NoVeto');
    // If other changes are bundled with it, the proposal can be vetoed after all.
    of({ kind: 'change-rules', rules: { veto: { ...VETO, guardians: 0 }, voting: { seconds: 1 } } }).then(vetoed(ZARA));
  });

  test('ends the timelock, and starts an override vote with the same roll and its own closing time', () => {
    const over = [...waits, vetoed(ZARA), vetoed(NOOR), stopped, overriding];
    given(timelockEndProcess, over).thenOwed();
    given(closePollsProcess, over)
      .thenOwed(P)
      .thenRuns(P, { command: 'ClosePolls', body: { proposal: P } }, after(CLOSES, { days: 7 }));
    const state = folded(proposalFold, ...over);
    expect(state).toMatchObject({
      status: 'override-voting',
      round: 2,
      rollRound: 1,
      roll: { size: 9, root: 'root' },
      frozen: { rule: OVERRIDE, at: { position: 4 } },
      lastVote: { round: 1, certificate: { yes: 5 } },
    });
    expect(state).not.toHaveProperty('certificate');
    const first = [cast(ILMARI, 'yes')] as Past<BallotEvent>[];
    const voter = { proposal: state, membership: folded(membership, at(admitted(ILMARI), { position: 3 })) };
    given(ballotDecider, first, voter)
      .when('CastBallot', { proposal: P, choice: 'yes' }, by(ILMARI, CLOSES))
      .then(cast(ILMARI, 'yes', undefined, 2));
    given(ballotDecider, first, voter)
      .when('CastBallot', { proposal: P, choice: 'yes' }, by(ILMARI, after(CLOSES, { days: 7 })))
      .thenRefused('VotingNotOpen');
    given(votingDecider, over, none)
      .when('ClosePolls', { proposal: P }, { now: CLOSES })
      .thenRefused('NotYetDue', { due: after(CLOSES, { days: 7 }) });
  });

  const counted = [
    ...waits,
    vetoed(ZARA),
    vetoed(NOOR),
    stopped,
    overriding,
    at(pollsClosed, { position: 30 }),
    votingClosed(30),
  ];
  const count = (yes: number, no: number) =>
    given(votingDecider, counted, { ...none, tally: { yes, no, abstain: 0, stampedLater: [] } }).when(
      'CertifyProposal',
      { proposal: P },
      { now: after(CLOSES, { days: 7 }) },
    );

  test('is overridden under the charter’s override rule: the proposal waits once more, and cannot be vetoed again', () => {
    const { decision, state } = count(6, 3);
    expect(decision).toMatchObject({
      accepted: true,
      events: [
        { type: 'ProposalCertified', data: { override: true, rule: OVERRIDE, outcome: 'passed' } },
        timelocked('VetoOverridden', after(CLOSES, { days: 12 })),
      ],
    });
    expect(state).toMatchObject({ status: 'timelocked' });
    const again = [
      ...counted,
      { ...certified(6, 3, 'passed') },
      timelocked('VetoOverridden', after(CLOSES, { days: 12 })),
    ];
    given(preEnactmentDecider, again, guardian).when('VetoProposal', body, by(ZARA)).thenRefused('NoVeto');
    given(enactMeasureProcess, again).thenOwed();
  });

  test('is upheld if the override vote fails', () => {
    const { decision, state } = count(5, 3);
    expect(decision).toMatchObject({
      accepted: true,
      events: [
        { data: { outcome: 'NotApproved' } },
        { type: 'VetoUpheld', data: { proposal: P, outcome: 'NotApproved' } },
      ],
    });
    expect(state).toMatchObject({ status: 'veto-upheld' });
  });

  test('is shown with who cast it and why, and the override vote shows no data from the earlier vote', () => {
    const over = [...waits, vetoed(ZARA), vetoed(NOOR), stopped, overriding];
    given(protocolStatusView, over).thenRow('proposal', P, {
      state: 'override-voting',
      round: 2,
      rule: OVERRIDE,
      certificate: null,
      outcome: null,
      contestableUntil: null,
      vetoUntil: null,
      timelockedUntil: null,
      vetoes: [ZARA, NOOR].map((who) => ({ guardian: who, ground: 'unlawful', reasons: body.reasons, at: NOON })),
    });
    const view = given(protocolStatusView, over, cast(ILMARI, 'no', undefined, 2));
    view.thenRow('tally', `${P}.2`, { yes: 0, no: 1 });
    view.thenRow('tally', P, { yes: 0, no: 0 });
    for (const [state, event] of [
      ['contestable', contestable()],
      ['timelocked', timelocked('Certified', ENDS)],
    ] as const)
      given(protocolStatusView, held(WITH), event).thenRow('proposal', P, { state });
    given(protocolStatusView, held(WITH), contestable(), released('ContestOver')).thenRow('proposal', P, {
      state: 'passed',
    });
    given(protocolStatusView, over, { type: 'VetoUpheld', data: { proposal: P, outcome: 'NoQuorum' } }).thenRow(
      'proposal',
      P,
      { state: 'veto-upheld' },
    );
  });
});

test('a rebase starts afresh, with nothing carried over from the previous vote', () => {
  const past: Past<ProposalEvent>[] = [
    ...held({ timelock: { days: 1 } }),
    timelocked('Certified', NOON),
    released('TimelockOver'),
    { type: 'ProposalNeedsRebase', data: { proposal: P, touched: 'protocol moss-stays', movedTo: 2 } },
    { type: 'ProposalRebased', data: { proposal: P, writtenAgainst: 2, title: 't', prose: 'p', measure } },
  ];
  const state = folded(proposalFold, drafted(), submitted, ...past.slice(2));
  expect(state).toMatchObject({ status: 'deliberation', round: 1 });
  for (const field of ['timelock', 'contestableUntil', 'vetoes', 'rollRound']) expect(state).not.toHaveProperty(field);
});
