// A ballot that one steward has entered for a member without a sign-in. It waits on the voter's ballot stream until a
// second steward confirms it, which casts it.
import { describeEvents, type Event, type Fold } from '#kernel';
import type { OfVoter } from './paper-mark.ts';

/** It does not count until a second steward confirms it. */
export type EntryEvent = Event<
  'BallotEntered',
  {
    readonly proposal: string;
    readonly round: number;
    readonly voter: string;
    readonly choice: string;
    readonly steward: string;
  }
>;

export const entryEvents = describeEvents<EntryEvent>({
  BallotEntered: { wire: 'governance.ballot-entered.v1', visibility: 'community' },
});

export type UnconfirmedBallot = EntryEvent['data'] | null;

export const unconfirmedBallotFold: Fold<OfVoter | EntryEvent, UnconfirmedBallot> = {
  name: 'unconfirmed-ballot',
  initial: null,
  evolve(state, { type, data }) {
    if (type === 'BallotEntered') return data;
    return type === 'BallotCast' || type === 'VoterMarked' ? null : state;
  },
};
