// Casting, changing and withdrawing one member's ballot.
import { describe, test } from '@jest/globals';
import { membership, type MembershipEvent } from '#community';
import { proposalFold } from '#governance/proposal-state/proposal.ts';
import { ballotDecider } from '#governance/voting/ballot.ts';
import { msOf } from '#kernel';
import { at, folded, given, NOON } from '../../support/given.ts';
import {
  admitted,
  cast,
  certified,
  CLOSES,
  extended,
  EXTENDED_TO,
  frozen,
  ILMARI,
  inDeliberation,
  inVoting,
  needsRebase,
  opened,
  OPENS,
  outsider,
  P,
  pollsClosed,
  rebased,
  sealed,
  STRANGER,
  votingClosed,
  withdrawn,
} from '../village.ts';

const JUST_BEFORE = new Date(msOf(CLOSES) - 1).toISOString();
/** Frozen at position 4. */
const voting = folded(proposalFold, ...inVoting);
const onRoll = { proposal: voting, membership: folded(membership, admitted(ILMARI, ['member'], { position: 4 })) };
const vote = (choice: 'yes' | 'no' | 'abstain') =>
  ['CastBallot', { proposal: P, choice }, { actor: ILMARI, now: JUST_BEFORE }] as const;
const withdraw = ['WithdrawBallot', { proposal: P }, { actor: ILMARI, now: JUST_BEFORE }] as const;
const byRegister: MembershipEvent = {
  type: 'MemberAdmitted',
  data: {
    person: ILMARI,
    roles: ['member'],
    as: 'admitted',
    entered: { position: 2, time: msOf(NOON) },
    onPaper: true,
  },
};

describe('a ballot', () => {
  test('is yes, no or abstain, cast by somebody on the roll while the vote is open', () => {
    for (const choice of ['yes', 'no', 'abstain'] as const)
      given(ballotDecider, onRoll)
        .when(...vote(choice))
        .then(cast(ILMARI, choice));
  });

  test('can be replaced by another choice, any number of times', () => {
    given(ballotDecider, cast(ILMARI, 'yes'), onRoll)
      .when(...vote('no'))
      .then(cast(ILMARI, 'no', 0));
    given(ballotDecider, cast(ILMARI, 'yes'), cast(ILMARI, 'no', 0), onRoll)
      .when(...vote('yes'))
      .then(cast(ILMARI, 'yes', 1));
    given(ballotDecider, cast(ILMARI, 'yes'), onRoll)
      .when(...vote('yes'))
      .thenRefused('SameChoice');
  });

  test('cannot be changed or withdrawn by a new sign-in that took effect after it was cast', () => {
    const old = given(ballotDecider, { ...cast(ILMARI, 'yes'), position: 8 }, { ...onRoll, ballotsFixedAt: 9 });
    old.when(...vote('no')).thenRefused('BallotFixed');
    // The refusal must not tell the new sign-in what the ballot says.
    old.when(...vote('yes')).thenRefused('BallotFixed');
    old.when(...withdraw).thenRefused('BallotFixed');
  });

  test('can be cast by a new sign-in if there is no current ballot, and then changed', () => {
    const relinked = { ...onRoll, ballotsFixedAt: 9 };
    given(ballotDecider, cast(ILMARI, 'yes'), withdrawn(ILMARI, 'yes'), relinked)
      .when(...vote('no'))
      .then(cast(ILMARI, 'no'));
    given(ballotDecider, { ...cast(ILMARI, 'yes'), position: 10 }, relinked)
      .when(...vote('no'))
      .then(cast(ILMARI, 'no', 0));
  });

  test('can be withdrawn, and cast again', () => {
    given(ballotDecider, cast(ILMARI, 'yes'), onRoll)
      .when(...withdraw)
      .then(withdrawn(ILMARI, 'yes'));
    given(ballotDecider, cast(ILMARI, 'yes'), withdrawn(ILMARI, 'yes'), onRoll)
      .when(...vote('yes'))
      .then(cast(ILMARI, 'yes'));
    given(ballotDecider, onRoll)
      .when(...withdraw)
      .thenRefused('NoBallot');
    given(ballotDecider, cast(ILMARI, 'yes'), withdrawn(ILMARI, 'yes'), onRoll)
      .when(...withdraw)
      .thenRefused('NoBallot');
  });

  test('can be cast at most a thousand times in a vote, so that nobody can delay the opening of ballots', () => {
    const often = Array.from({ length: 1_000 }, (_, n) =>
      cast(ILMARI, n % 2 === 0 ? 'yes' : 'no', n === 0 ? undefined : n - 1),
    );
    given(ballotDecider, often.slice(1), onRoll)
      .when(...vote('yes'))
      .then(cast(ILMARI, 'yes', 998));
    given(ballotDecider, often, onRoll)
      .when(...vote('yes'))
      .thenRefused('BallotCastTooOften', { most: 1_000 });
    given(ballotDecider, often, onRoll)
      .when(...withdraw)
      .then(withdrawn(ILMARI, 'no'));
    given(ballotDecider, [...often, withdrawn(ILMARI, 'no')], onRoll)
      .when(...vote('yes'))
      .thenRefused('BallotCastTooOften');
  });

  test('from an earlier round does not count towards the limit in the next round', () => {
    const later = [
      ...inVoting,
      pollsClosed,
      votingClosed(7),
      certified(5, 1, 'passed'),
      needsRebase(2),
      rebased(2),
      at(frozen(2), { position: 14 }),
      sealed(),
      opened,
    ];
    const again = { ...onRoll, proposal: folded(proposalFold, ...later) };
    given(ballotDecider, cast(ILMARI, 'yes'), again)
      .when(...vote('yes'))
      .then(cast(ILMARI, 'yes', undefined, 2));
    given(ballotDecider, cast(ILMARI, 'yes'), again)
      .when(...withdraw)
      .thenRefused('NoBallot');
    given(ballotDecider, cast(ILMARI, 'yes'), cast(ILMARI, 'yes', undefined, 2), again)
      .when(...vote('no'))
      .then(cast(ILMARI, 'no', 1, 2));
  });

  test('is refused from the closing time on, even if the polls have not been closed yet', () => {
    given(ballotDecider, onRoll)
      .when('CastBallot', { proposal: P, choice: 'yes' }, { actor: ILMARI, now: CLOSES })
      .thenRefused('VotingNotOpen', { closesAt: CLOSES });
    given(ballotDecider, cast(ILMARI, 'yes'), onRoll)
      .when('WithdrawBallot', { proposal: P }, { actor: ILMARI, now: CLOSES })
      .thenRefused('VotingNotOpen');
  });

  test('is accepted until the second close if the vote is extended', () => {
    const goesOn = { ...onRoll, proposal: folded(proposalFold, ...inVoting, pollsClosed, extended) };
    given(ballotDecider, cast(ILMARI, 'yes'), goesOn)
      .when('CastBallot', { proposal: P, choice: 'no' }, { actor: ILMARI, now: CLOSES })
      .then(cast(ILMARI, 'no', 0));
    given(ballotDecider, cast(ILMARI, 'yes'), goesOn)
      .when('CastBallot', { proposal: P, choice: 'no' }, { actor: ILMARI, now: EXTENDED_TO })
      .thenRefused('VotingNotOpen', { closesAt: EXTENDED_TO });
  });

  test('is refused before the vote opens and after the polls close, whatever the clock says', () => {
    const phases = {
      deliberation: inDeliberation,
      frozen: [...inDeliberation, frozen(), sealed()],
      'polls-closed': [...inVoting, pollsClosed],
    };
    for (const [phase, past] of Object.entries(phases)) {
      given(ballotDecider, { ...onRoll, proposal: folded(proposalFold, ...past) })
        .when(...vote('yes'))
        .thenRefused('VotingNotOpen', { phase });
    }
    given(ballotDecider, { ...onRoll, proposal: folded(proposalFold, ...phases.frozen) })
      .when(...vote('yes'))
      .thenRefused('VotingNotOpen', { opensAt: OPENS });
    given(ballotDecider, { ...onRoll, proposal: proposalFold.initial })
      .when(...vote('yes'))
      .thenRefused('NoSuchProposal');
  });

  test('is refused for anybody who was not a member at the exact position of the freeze', () => {
    const admittedAt = (position: number) => ({
      proposal: voting,
      membership: folded(membership, admitted(ILMARI, ['member'], { position })),
    });
    given(ballotDecider, admittedAt(3))
      .when(...vote('yes'))
      .then(cast(ILMARI, 'yes'));
    given(ballotDecider, admittedAt(5))
      .when(...vote('yes'))
      .thenRefused('NotOnRoll', { frozenAt: 4 });
    given(ballotDecider, { proposal: voting, membership: outsider })
      .when('CastBallot', { proposal: P, choice: 'yes' }, { actor: STRANGER, now: NOON })
      .thenRefused('NotOnRoll');
  });

  test('must be cast on paper by a member from a register who had no identity at the freeze', () => {
    const identified = (position: number) => ({
      proposal: voting,
      membership: folded(membership, at(byRegister, { position })),
    });
    given(ballotDecider, identified(3))
      .when(...vote('yes'))
      .then(cast(ILMARI, 'yes'));
    given(ballotDecider, identified(5))
      .when(...vote('yes'))
      .thenRefused('VotesOnPaper', { frozenAt: 4 });
  });

  test('is refused for anybody who had not been a member as long as the frozen rules require', () => {
    const waiting = { ...frozen(), data: { ...frozen().data, membershipBeforeFreeze: { days: 1 } } } as ReturnType<
      typeof frozen
    >;
    const strict = folded(proposalFold, ...inDeliberation, at(waiting, { position: 4 }), sealed(), opened);
    const since = (ms: number) => ({
      proposal: strict,
      membership: folded(membership, admitted(ILMARI, ['member'], { position: 1, time: msOf(NOON) - ms })),
    });
    given(ballotDecider, since(86_400_000))
      .when(...vote('yes'))
      .then(cast(ILMARI, 'yes'));
    given(ballotDecider, since(86_399_999))
      .when(...vote('yes'))
      .thenRefused('NotOnRoll');
  });

  test('cannot be cast for anybody else, even a party that the voter represents', () => {
    given(ballotDecider, onRoll)
      .when('CastBallot', { proposal: P, choice: 'yes' }, { actor: ILMARI, onBehalfOf: 'acme', now: JUST_BEFORE })
      .thenRefused('VotesInOwnName');
  });
});
