// The protocol status view, and the steps that are scheduled for a frozen proposal.
import { describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { type CharterEvent } from '#community';
import { CHOICES } from '#governance/proposal-state/choice.ts';
import type { ProposalState } from '#governance/proposal-state/machine.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import {
  certificationProcess,
  concludeEnactmentProcess,
  enactMeasureProcess,
  openVotingProcess,
  closePollsProcess,
  sealRollProcess,
  closeVotingProcess,
} from '#governance/proposals/proposal.process.ts';
import { sunsetProcess } from '#governance/proposals/renewal.ts';
import { votesAwaitingBallot } from '#governance/protocol-status/awaiting.queries.ts';
import { findVisibleProposal, listProposals } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import type { BallotEvent } from '#governance/voting/ballot.events.ts';
import { toTally } from '#governance/voting/ballots.rows.ts';
import { ballotKey, voteKey } from '#governance/voting/vote-key.ts';
import { msOf, type Event, type Viewer } from '#kernel';
import { at, given, NOON, recorded, type Past } from '../../support/given.ts';
import { tablesAfter } from '../../support/memory-tables.ts';
import {
  cast,
  certified,
  clause,
  CLOSES,
  drafted,
  enacted,
  extended,
  EXTENDED_TO,
  frozen,
  ILMARI,
  inDeliberation,
  inVoting,
  measure,
  needsRebase,
  NOOR,
  OPENS,
  opened,
  P,
  passed,
  pollsClosed,
  rebased,
  refusal,
  sealed,
  submitted,
  text,
  votingClosed,
  withdrawn,
  ZARA,
} from '../village.ts';
import { VISITOR } from '../../support/visitor.ts';

const tablesOf = (...events: readonly Past<Event>[]) => tablesAfter(protocolStatusView, recorded<Event>(events));
const member: Viewer = { person: ZARA, linked: true, member: true, roles: ['member'], parties: [] };

describe('protocol status', () => {
  test('shows a protocol in force: since when, and by which vote', () => {
    given(protocolStatusView, enacted(P, 2)).then('protocol', {
      [measure.protocol]: {
        decidedBy: 'members',
        title: text.title,
        prose: text.prose,
        clauses: [clause],
        proposal: P,
        charterRevision: 2,
        enactedAt: NOON,
        until: null,
        announcedAt: null,
        suspended: [],
      },
    });
    given(protocolStatusView, enacted('older', 2), enacted(P, 3)).thenRow('protocol', measure.protocol, {
      proposal: P,
      charterRevision: 3,
    });
  });

  test('shows every proposal in its phase', () => {
    const phases: Record<string, readonly Past<ProposalEvent | CharterEvent>[]> = {
      draft: [drafted()],
      submitted: [drafted(), submitted],
      inadmissible: [
        drafted(),
        submitted,
        { type: 'ProposalFoundInadmissible', data: { proposal: P, by: ILMARI, reason: 'x' } },
      ],
      deliberation: inDeliberation,
      withdrawn: [...inDeliberation, { type: 'ProposalWithdrawn', data: { proposal: P, admitted: true } }],
      frozen: [...inDeliberation, frozen(), sealed()],
      lapsed: [
        ...inDeliberation,
        frozen(),
        sealed(0),
        { type: 'ProposalLapsed', data: { proposal: P, reason: 'EmptyRoll' } },
      ],
      voting: inVoting,
      'polls-closed': [...inVoting, pollsClosed],
      'voting-closed': [...inVoting, pollsClosed, votingClosed(7)],
      passed,
      failed: [...inVoting, pollsClosed, votingClosed(7), certified(0, 1, 'NoQuorum')],
      enacted: [...passed, enacted(P, 2), { type: 'ProposalEnacted', data: { proposal: P, charterRevision: 2 } }],
      'needs-rebase': [...passed, needsRebase(2)],
    };
    for (const [state, past] of Object.entries(phases))
      given(protocolStatusView, past).thenRow('proposal', P, { state: state as ProposalState });
  });

  test('shows what the freeze fixed', () => {
    given(protocolStatusView, inVoting).thenRow('proposal', P, {
      frozenAt: 4,
      opensAt: OPENS,
      closesAt: CLOSES,
      charterRevision: 1,
      rollSize: 9,
      rollRoot: 'root',
      outcome: null,
      certificate: null,
    });
  });
});

test('a proposal returned by an emergency session gets its original class back', () => {
  const { type, data } = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
  const urgent: ProposalEvent = {
    type,
    data: {
      ...data,
      decisionClass: 'emergency',
      emergency: { session: 's', presence: { n: 1, d: 3 }, effect: { days: 14 } },
    },
  };
  const returned: ProposalEvent = {
    type: 'ProposalReturned',
    data: { proposal: P, reason: 'TooFewPresent', present: 1, eligible: 9 },
  };
  given(protocolStatusView, [...inDeliberation, urgent]).thenRow('proposal', P, { decisionClass: 'emergency' });
  given(protocolStatusView, [...inDeliberation, urgent, sealed(1), returned]).thenRow('proposal', P, {
    state: 'deliberation',
    decisionClass: 'ordinary',
    emergency: null,
  });
});

test('an extended vote is open again until its second close', () => {
  const stamped = at(cast(ILMARI, 'yes'), { position: 30, time: msOf(CLOSES) });
  given(protocolStatusView, inVoting, stamped, pollsClosed, extended).thenRow('proposal', P, {
    state: 'voting',
    closesAt: EXTENDED_TO,
    extended: 'LateSwing',
    pollsClosedAt: null,
  });
  expect(toTally(tablesOf(...inVoting, stamped).tally.get(P))?.stampedLater).toEqual([30]);
  expect(toTally(tablesOf(...inVoting, stamped, pollsClosed, extended).tally.get(P))).toEqual({
    yes: 1,
    no: 0,
    abstain: 0,
    stampedLater: [],
  });
});

describe('other decisions', () => {
  test('a repealed protocol is no longer in force, and a passed resolution is on record', () => {
    given(protocolStatusView, enacted('a', 2), {
      type: 'ProtocolRepealed',
      data: { proposal: P, protocol: measure.protocol, charterRevision: 3 },
    }).then('protocol', {});
    given(protocolStatusView, {
      type: 'ResolutionAdopted',
      data: { proposal: P, title: 'An anthem', prose: 'We have one.' },
    }).then('resolution', {
      [P]: {
        title: 'An anthem',
        prose: 'We have one.',
        adoptedAt: NOON,
        decidedBy: 'members',
        once: false,
        replaces: null,
        state: 'in-force',
        endedAt: null,
        endedBy: null,
        doneBy: null,
        note: null,
      },
    });
  });

  test('a rebased proposal shows nothing of its first vote, and counts its second separately', () => {
    const second = [...passed, cast(ILMARI, 'yes'), needsRebase(2), rebased(2), frozen(2), sealed(), opened];
    given(protocolStatusView, passed, needsRebase(2)).thenRow('proposal', P, {
      touched: 'protocol moss-stays',
      round: 1,
    });
    given(protocolStatusView, second).thenRow('proposal', P, {
      state: 'voting',
      round: 2,
      touched: null,
      certificate: null,
      outcome: null,
      pollsClosedAt: null,
    });
    const ballots = [cast(NOOR, 'no', undefined, 2), cast(ILMARI, 'no', undefined, 2)];
    given(protocolStatusView, second, ballots).thenRow('tally', voteKey(P, 2), { yes: 0, no: 2, abstain: 0 });
    given(protocolStatusView, second, ballots).thenRow('tally', P, { yes: 1, no: 0, abstain: 0 });
    expect(findVisibleProposal(tablesOf(...second, ...ballots), member, P)?.counts).toEqual({
      yes: 0,
      no: 2,
      abstain: 0,
    });
  });
});

describe('the tally', () => {
  test('counts each voter’s last ballot, and none that was withdrawn', () => {
    const ballots = [
      cast(ILMARI, 'yes'),
      cast(NOOR, 'no'),
      cast(ILMARI, 'abstain', 0),
      cast(ZARA, 'yes'),
      withdrawn(ZARA, 'yes'),
    ];
    given(protocolStatusView, inVoting, ballots).thenRow('tally', P, { yes: 0, no: 1, abstain: 1 });
    expect(Object.keys(given(protocolStatusView, inVoting, ballots).rows('ballot'))).toEqual([
      ballotKey(P, ILMARI),
      ballotKey(P, NOOR),
    ]);
  });

  test('lists ballots timestamped at or after the close separately, as long as they are on record', () => {
    const late = (event: BallotEvent, position: number): Past<BallotEvent> =>
      at(event, { time: msOf(CLOSES), position });
    const onTime = (event: BallotEvent, position: number): Past<BallotEvent> =>
      at(event, { time: msOf(CLOSES) - 1, position });
    const stamped = (...ballots: readonly Past<BallotEvent>[]) =>
      toTally(tablesOf(...inVoting, ...ballots).tally.get(P))?.stampedLater;
    expect(stamped(onTime(cast(ILMARI, 'yes'), 10))).toEqual([]);
    expect(stamped(onTime(cast(ZARA, 'no'), 10), late(cast(NOOR, 'yes'), 11), late(cast(ILMARI, 'yes'), 12))).toEqual([
      11, 12,
    ]);
    expect(stamped(late(cast(ILMARI, 'yes'), 10), late(cast(ILMARI, 'no', 0), 11))).toEqual([11]);
    expect(stamped(late(cast(ILMARI, 'yes'), 10), late(withdrawn(ILMARI, 'yes'), 11))).toEqual([]);
  });

  test('agrees with a count of the ballots on record, whatever was cast, replaced and withdrawn', async () => {
    const voters = [ZARA, ILMARI, NOOR];
    const acts = fc.array(fc.tuple(fc.constantFrom(...voters), fc.constantFrom(...CHOICES, 'withdraw' as const)), {
      maxLength: 30,
    });
    await fc.assert(
      fc.property(acts, (done) => {
        const onRecord = new Map<string, (typeof CHOICES)[number]>();
        const ballots = done.flatMap(([voter, act]): BallotEvent[] => {
          const before = onRecord.get(voter);
          if (act === 'withdraw') return before && onRecord.delete(voter) ? [withdrawn(voter, before)] : [];
          onRecord.set(voter, act);
          return [cast(voter, act)];
        });
        const counted = Object.fromEntries(
          CHOICES.map((choice) => [choice, [...onRecord.values()].filter((one) => one === choice).length]),
        );
        given(protocolStatusView, inVoting, ballots).thenRow('tally', P, counted);
      }),
    );
  });
});

describe('who sees what', () => {
  const mine = tablesOf(...inVoting, cast(ILMARI, 'yes'));

  test('members see proposals from the draft on, and everybody else from their admission on', () => {
    for (const [past, shown] of [
      [[drafted()], false],
      [[drafted(), submitted], false],
      [inDeliberation, true],
    ] as const) {
      const tables = tablesOf(...past);
      expect(findVisibleProposal(tables, member, P)).toBeDefined();
      expect(findVisibleProposal(tables, VISITOR, P) !== undefined).toBe(shown);
      expect(listProposals(tables, member, {}).rows).toHaveLength(1);
      expect(listProposals(tables, VISITOR, {}).rows).toHaveLength(shown ? 1 : 0);
    }
    expect(listProposals(mine, member, { state: 'voting' }).rows).toHaveLength(1);
    expect(listProposals(mine, VISITOR, { state: 'enacted' }).rows).toHaveLength(0);
  });

  test('only members see running counts, and everybody sees certified ones', () => {
    expect(findVisibleProposal(mine, member, P)?.counts).toEqual({ yes: 1, no: 0, abstain: 0 });
    expect(findVisibleProposal(mine, VISITOR, P)?.counts).toBeNull();
    expect(findVisibleProposal(tablesOf(...inDeliberation), member, P)?.counts).toBeNull();
    const certifiedToo = tablesOf(
      ...inVoting,
      cast(ILMARI, 'yes'),
      pollsClosed,
      votingClosed(8),
      certified(1, 0, 'NoQuorum'),
    );
    expect(findVisibleProposal(certifiedToo, VISITOR, P)).toMatchObject({ counts: { yes: 1 }, outcome: 'NoQuorum' });
  });

  test('a vote is a task for everybody on its roll who has no ballot on record', () => {
    const admission = (...positions: number[]) => {
      const admissions = positions.map((position) => ({ position, time: msOf(NOON), as: 'admitted' }));
      return { people: { member: { get: () => ({ admissions }) } } as never, now: NOON };
    };
    expect(votesAwaitingBallot(mine, ZARA, admission(4))).toEqual([
      { proposal: P, title: text.title, closesAt: CLOSES },
    ]);
    expect(votesAwaitingBallot(mine, ZARA, admission(5))).toEqual([]);
    expect(votesAwaitingBallot(mine, ZARA, admission())).toEqual([]);
    expect(votesAwaitingBallot(mine, ILMARI, admission(4))).toEqual([]);
    expect(votesAwaitingBallot(tablesOf(...inVoting, pollsClosed), ZARA, admission(4))).toEqual([]);
  });
});

describe('a frozen proposal schedules', () => {
  const body = { proposal: P };

  test('the sealing of its roll at once', () => {
    given(sealRollProcess, frozen()).thenRuns(P, { command: 'SealRoll', body }, NOON);
    given(sealRollProcess, frozen(), sealed()).thenOwed();
  });

  test('its opening at the fixed time once its roll is sealed, or else its lapse', () => {
    given(openVotingProcess, frozen()).thenOwed();
    given(openVotingProcess, frozen(), sealed()).thenRuns(P, { command: 'OpenVoting', body }, OPENS);
    given(openVotingProcess, frozen(), sealed(), opened).thenOwed();
    given(openVotingProcess, frozen(), sealed(0), {
      type: 'ProposalLapsed',
      data: { proposal: P, reason: 'EmptyRoll' },
    }).thenOwed();
  });

  test('the close of its polls at the fixed time, then the close of voting, then its certificate', () => {
    given(closePollsProcess, opened).thenRuns(P, { command: 'ClosePolls', body }, CLOSES);
    given(closePollsProcess, opened, pollsClosed).thenOwed();
    given(closeVotingProcess, pollsClosed).thenRuns(P, { command: 'CloseVoting', body }, NOON);
    given(closeVotingProcess, pollsClosed, votingClosed(1)).thenOwed();
    given(closeVotingProcess, pollsClosed, extended).thenOwed();
    given(closePollsProcess, opened, pollsClosed, extended).thenRuns(P, { command: 'ClosePolls', body }, EXTENDED_TO);
    given(certificationProcess, votingClosed(1)).thenRuns(P, { command: 'CertifyProposal', body }, NOON);
    given(certificationProcess, votingClosed(1), certified(1, 0, 'NoQuorum')).thenOwed();
  });

  test('its enactment when it has passed, and only then', () => {
    given(enactMeasureProcess, certified(5, 1, 'passed')).thenRuns(P, { command: 'EnactMeasure', body });
    for (const outcome of ['NoQuorum', 'NotApproved'] as const)
      given(enactMeasureProcess, certified(1, 5, outcome)).thenOwed();
    given(enactMeasureProcess, certified(5, 1, 'passed'), enacted(P, 2)).thenOwed();
  });

  const ended: CharterEvent = {
    type: 'ProtocolEnded',
    data: { proposal: P, protocol: measure.protocol, charterRevision: 3 },
  };

  test('the end of anything it put in force temporarily, unless another decision comes first', () => {
    const forATime = { ...enacted(P, 2), data: { ...enacted(P, 2).data, until: CLOSES } } as CharterEvent;
    given(sunsetProcess, forATime).thenRuns(
      measure.protocol,
      { command: 'EndProtocol', body: { protocol: measure.protocol } },
      CLOSES,
    );
    given(sunsetProcess, enacted(P, 2)).thenOwed();
    given(sunsetProcess, forATime, ended).thenOwed();
    given(sunsetProcess, forATime, enacted('newer', 3)).thenOwed();
    given(sunsetProcess, forATime, {
      type: 'ProtocolRepealed',
      data: { proposal: 'r', protocol: measure.protocol, charterRevision: 3 },
    }).thenOwed();
    given(protocolStatusView, forATime).thenRow('protocol', measure.protocol, { until: CLOSES });
    given(protocolStatusView, forATime, ended).then('protocol', {});
  });

  test('a report of its outcome, whether it was enacted or not', () => {
    given(enactMeasureProcess, certified(5, 1, 'passed'), refusal).thenOwed();
    for (const settled of [enacted(P, 2), refusal])
      given(concludeEnactmentProcess, settled).thenRuns(P, { command: 'ConcludeEnactment', body });
    given(concludeEnactmentProcess, enacted(P, 2), {
      type: 'ProposalEnacted',
      data: { proposal: P, charterRevision: 2 },
    }).thenOwed();
    given(concludeEnactmentProcess, refusal, needsRebase(2)).thenOwed();
  });
});
