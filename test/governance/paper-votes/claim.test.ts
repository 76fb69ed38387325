// Provisional ballots: cast by who is not on the roll, decided on by two stewards, counted once.
import { describe, expect, test } from '@jest/globals';
import { hash } from 'node:crypto';
import { membership } from '#community';
import { readBallotBox, readCurrentVote, tallyBallotBox } from '#governance/counting/counting.ts';
import { canvassDecider } from '#governance/paper-votes/canvass.ts';
import {
  claims,
  claimsStream,
  claimDecider,
  countSettledClaims,
  type ClaimEvent,
  type ClaimFinding,
} from '#governance/paper-votes/claim.ts';
import { polling } from '#governance/paper-votes/paper-votes.ts';
import {
  provisionalBallotDecider,
  provisionalBallotFold,
  type ProvisionalEvent,
} from '#governance/paper-votes/provisional.ts';
import type { ProposalEvent } from '#governance/proposal-state/proposal.events.ts';
import { proposalFold, proposalStream } from '#governance/proposal-state/proposal.ts';
import { ballotStream } from '#governance/voting/ballot.events.ts';
import { ballotDecider } from '#governance/voting/ballot.ts';
import { after } from '#kernel';
import { catalogue } from '#registry.ts';
import { readLogAsOf } from '#runtime';
import { at, folded, given, NOON, type Past } from '../../support/given.ts';
import { logOf } from '../../support/log-of.ts';
import {
  admitted,
  cast,
  CLOSES,
  frozen,
  ILMARI,
  inDeliberation,
  NOOR,
  opened,
  P,
  pollsClosed,
  sealed,
  steward,
  STRANGER,
  ZARA,
} from '../village.ts';

const OREN = '0000000c-0000-5000-8000-000000000000';
const CANVASS = { days: 2 };
const freeze = frozen() as Extract<ProposalEvent, { type: 'ProposalFrozen' }>;
const open = (more: object = {}): Past<ProposalEvent>[] => [
  ...inDeliberation,
  at({ ...freeze, data: { ...freeze.data, canvass: CANVASS, ...more } }, { position: 4 }),
  sealed(),
  opened,
];
const counting: Past<ProposalEvent>[] = [
  ...open(),
  pollsClosed,
  { type: 'VotingClosed', data: { proposal: P, pollsClosedAt: 7, canvassUntil: after(CLOSES, CANVASS) } },
];

const provisionally = (choice: string): ProvisionalEvent => ({
  type: 'ProvisionalBallotCast',
  data: { proposal: P, round: 1, voter: NOOR, choice: `hidden ${choice}`, grounds: 'sealed' },
});

describe('a provisional ballot', () => {
  const casts = (more: object = {}, past: readonly ProvisionalEvent[] = [], choice = 'yes', now = NOON) =>
    given(provisionalBallotDecider, past, {
      proposal: folded(proposalFold, ...open()),
      isOnRoll: false,
      ballot: ballotDecider.initial,
      conceal: (said: string) => `hidden ${said}`,
      ...more,
    }).when('CastProvisionalBallot', { proposal: P, choice, grounds: 'sealed' }, { actor: NOOR, now });

  test('cannot be cast in the name of a party', () => {
    casts({ onBehalfOf: 'meridian' }).thenRefused('VotesInOwnName');
  });

  test('can be cast and replaced by somebody who is not on the roll, until the close', () => {
    casts().then(provisionally('yes'));
    casts({}, [provisionally('yes')], 'no').then(provisionally('no'));
    casts({}, [], 'yes', CLOSES).thenRefused('VotingNotOpen');
    casts({}, [], 'perhaps').thenRefused('InvalidChoice');
    // What it would look like could be compared with what is on record.
    given(provisionalBallotDecider, {
      proposal: folded(proposalFold, ...open()),
      isOnRoll: false,
      ballot: ballotDecider.initial,
      conceal: String,
    })
      .when(
        'CastProvisionalBallot',
        { proposal: P, choice: 'yes', grounds: 'sealed' },
        { actor: NOOR, rehearsed: true },
      )
      .thenRefused('BallotNotTried');
  });

  test('is refused for somebody who is on the roll or has already voted', () => {
    casts({ isOnRoll: true }).thenRefused('OnRollAlready');
    // Who has left the community since is on no roll, and has voted: on a screen, or on paper.
    casts({ ballot: folded(ballotDecider, cast(NOOR, 'yes')) }).thenRefused('OnRollAlready');
    casts({ votedAt: 'hall' }).thenRefused('HasVotedOnPaper', { station: 'hall' });
  });

  test('can be replaced after the claim is upheld, but not after it is rejected', () => {
    casts({ finding: 'upheld' }, [provisionally('yes')], 'no').then(provisionally('no'));
    casts({ finding: 'rejected' }, [provisionally('yes')], 'no').thenRefused('ClaimIsSettled');
  });

  test('cannot be replaced by a new sign-in that took effect after it was cast', () => {
    // The ballot is at position 1.
    casts({ ballotsFixedAt: 2 }, [provisionally('yes')], 'no').thenRefused('BallotFixed');
    casts({ ballotsFixedAt: 2 }).then(provisionally('yes'));
  });

  test('is accepted only if there is a canvass to decide on it', () => {
    casts({ proposal: folded(proposalFold, ...open({ canvass: undefined })) }).thenRefused('NoProvisionalBallots');
    casts({ proposal: folded(proposalFold, ...counting) }).thenRefused('VotingNotOpen', { phase: 'canvass' });
  });
});

describe('a claim', () => {
  const of = { proposal: P, round: 1, voter: NOOR };
  const judged = (by: string, finding: ClaimFinding): ClaimEvent => ({
    type: 'ClaimJudged',
    data: { ...of, steward: by, finding, reason: 'r' },
  });
  const settled = (finding: ClaimFinding, stewards: [string, string]): ClaimEvent => ({
    type: 'ClaimSettled',
    data: { ...of, finding, stewards, ...(finding === 'upheld' ? { choice: 'yes' } : {}) },
  });
  const finds = (past: readonly ClaimEvent[], by: string, finding: ClaimFinding, more: object = {}) =>
    given(claimDecider, past, {
      proposal: folded(proposalFold, ...counting),
      representatives: [],
      membership: steward,
      provisional: folded(provisionalBallotFold, provisionally('yes')),
      reveal: (text: string) => text.replace('hidden ', ''),
      ...more,
    }).when('FindOnClaim', { proposal: P, voter: NOOR, finding, reason: 'r' }, { actor: by, now: CLOSES });

  test('is decided when two stewards agree, and then its ballot can be read', () => {
    finds([], ZARA, 'upheld').then(judged(ZARA, 'upheld'));
    finds([judged(ZARA, 'upheld')], OREN, 'upheld').then(judged(OREN, 'upheld'), settled('upheld', [ZARA, OREN]));
    finds([judged(ZARA, 'upheld'), judged(OREN, 'rejected')], STRANGER, 'rejected').then(
      judged(STRANGER, 'rejected'),
      settled('rejected', [OREN, STRANGER]),
    );
    finds([judged(ZARA, 'upheld')], ZARA, 'upheld').thenRefused('ClaimIsSettled');
    // Whoever thinks better of it has one voice all the same.
    finds([judged(ZARA, 'upheld')], ZARA, 'rejected').then(judged(ZARA, 'rejected'));
    finds(
      [judged(ZARA, 'upheld'), judged(OREN, 'upheld'), settled('upheld', [ZARA, OREN])],
      STRANGER,
      'rejected',
    ).thenRefused('ClaimIsSettled');
  });

  test('can be decided while the polls are open, and an upheld voter’s last ballot counts in its original order', async () => {
    finds([judged(ZARA, 'upheld')], OREN, 'upheld', { proposal: folded(proposalFold, ...open()) }).then(
      judged(OREN, 'upheld'),
      settled('upheld', [ZARA, OREN]),
    );
    const again: ProvisionalEvent = { type: 'ProvisionalBallotCast', data: { ...of, choice: 'no', grounds: 'sealed' } };
    const votes = [
      [ballotStream(P, NOOR), provisionally('yes')],
      [claimsStream(P), settled('upheld', [ZARA, OREN])],
      [ballotStream(P, NOOR), again],
      [ballotStream(P, ZARA), cast(ZARA, 'yes')],
    ] as const;
    const closing: ProposalEvent[] = [
      pollsClosed,
      { type: 'VotingClosed', data: { proposal: P, pollsClosedAt: 12, canvassUntil: CLOSES } },
      { type: 'CanvassClosed', data: { proposal: P, reason: 'Complete' } },
    ];
    const ofProposal = (events: readonly Past<ProposalEvent>[]) =>
      events.map((event) => [proposalStream(P), event] as const);
    const log = await logOf(...ofProposal(open()), ...votes, ...ofProposal(closing));
    const whole = readLogAsOf(log, catalogue, log.head().position);
    const box = readBallotBox(P, readCurrentVote(P, whole), 12, whole);
    expect(tallyBallotBox(undefined, box)).toMatchObject({
      yes: 1,
      no: 1,
      provisional: { claimed: 1, upheld: 1, rejected: 0 },
    });
    expect(box.ballots.hash()).toBe(hash('sha256', `${NOOR} no 10\n${ZARA} yes 11\n`));
    await log.shutdown();
  });

  test('is decided by uninvolved stewards, for a ballot in this vote, before the canvass ends', () => {
    finds([], NOOR, 'upheld').thenRefused('OwnCase');
    finds([], ILMARI, 'upheld').thenRefused('OwnCase');
    finds([], ZARA, 'upheld', { membership: folded(membership, admitted(ZARA)) }).thenRefused('StewardRequired');
    finds([], ZARA, 'upheld', { provisional: undefined }).thenRefused('NoSuchClaim');
    finds([], ZARA, 'upheld', {
      proposal: folded(proposalFold, ...counting, { type: 'CanvassClosed', data: { proposal: P, reason: 'TimeOver' } }),
    }).thenRefused('CanvassOver');
  });

  test('that is undecided keeps the canvass open until its deadline', () => {
    const state = folded(claims, judged(ZARA, 'upheld'), judged(OREN, 'upheld'), settled('upheld', [ZARA, OREN]));
    expect([countSettledClaims(state, 1), countSettledClaims(state, 2)]).toEqual([1, 0]);
    const ends = (undecided: number, now = CLOSES) =>
      given(canvassDecider, counting, {
        polling: polling.initial,
        differences: [],
        undecided,
        representatives: [],
        membership: steward,
      }).when('CloseCanvass', { proposal: P }, { actor: ZARA, now });
    ends(1).thenRefused('CanvassIncomplete', { undecided: 1 });
    ends(0).then({ type: 'CanvassClosed', data: { proposal: P, reason: 'Complete' } });
    ends(1, after(CLOSES, CANVASS)).then({ type: 'CanvassClosed', data: { proposal: P, reason: 'TimeOver' } });
  });
});
