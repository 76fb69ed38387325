// The events of a ballot. Each voter has one stream for each proposal.
import { describeEvents, type Event, type Instant } from '#kernel';
import { isSecretChoice } from './secrecy.ts';

export const ballotStream = (proposal: string, voter: string): string => `ballot-${proposal}-${voter}`;

export type BallotEvent =
  | Event<'BallotCast', BallotCastV1 & InRound & Entered>
  | Event<'BallotWithdrawn', BallotWithdrawnV1 & InRound>;

export type InRound = {
  /** The round of voting, from 1. A proposal can be voted on more than once. */
  readonly round: number;
  /** Set in a meeting's vote, which this ballot may complete: when that vote opened. */
  readonly inRoomSince?: Instant;
};
type Entered = {
  /**
   * Set if the voter has no sign-in: the steward who entered the ballot, and the one who confirmed it. In a vote at the
   * council’s table, the first and the last councillor who confirmed its record.
   */
  readonly enteredBy?: readonly [string, string];
  /** Set if it repeats the record of a vote at the council’s table. */
  readonly atTable?: true;
};
type BallotWithdrawnV1 = {
  readonly proposal: string;
  readonly voter: string;
  /**
   * `yes`, `no` or `abstain`. In an election, the approved options (`shed,garden`) or a ranking
   * (`garden>shed=field`). It is encrypted if the vote is secret or sealed.
   */
  readonly choice: string;
};
type BallotCastV1 = BallotWithdrawnV1 & {
  /** If the voter had already voted, the `revision` of the event with their earlier ballot. */
  readonly replaces?: number;
};

/** Upgrades a version 1 event. Those have no round, because a proposal could then be voted on only once. */
const withFirstRound = <D>(before: D) => ({ ...before, round: 1 });

export const ballotEvents = describeEvents<BallotEvent>({
  BallotCast: {
    wire: 'governance.ballot-cast.v2',
    visibility: 'community',
    routineOf: ({ voter }) => voter,
    isSecret: ({ choice }) => isSecretChoice(choice),
    upcasters: { 'governance.ballot-cast.v1': (before: BallotCastV1) => withFirstRound(before) },
  },
  BallotWithdrawn: {
    wire: 'governance.ballot-withdrawn.v2',
    visibility: 'community',
    routineOf: ({ voter }) => voter,
    upcasters: { 'governance.ballot-withdrawn.v1': (before: BallotWithdrawnV1) => withFirstRound(before) },
  },
});
