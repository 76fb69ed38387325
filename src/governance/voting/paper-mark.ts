// What officials record on a voter's ballot stream: the mark that says they voted on paper, and so cannot also vote
// online, and a ballot that a steward has entered for them.
import { describeEvents, ignoreUnknown, type Event, type Fold, type Recorded } from '#kernel';
import type { BallotEvent } from './ballot.events.ts';

interface OfMark {
  readonly proposal: string;
  readonly round: number;
  readonly voter: string;
  /** The polling station's code. */
  readonly station: string;
}

/**
 * What an officer reports about a voter. `marked`: the person voted on paper. `struck`: an earlier mark was a mistake
 * and should be removed.
 */
export type MarkSays = 'marked' | 'struck';

export type MarkEvent =
  /** The first officer's statement. It has no effect until a second officer confirms it. */
  | Event<'MarkStated', OfMark & { readonly officer: string; readonly says: MarkSays; readonly assisted?: true }>
  /** Two officers agree that the person voted on paper. The person can no longer vote any other way. */
  | Event<
      'VoterMarked',
      OfMark & {
        readonly officers: readonly [string, string];
        /** Someone helped the voter fill in the paper. */ readonly assisted?: true;
        /** The voter's online ballot was withdrawn as a result. */ readonly withdrew?: true;
        /** The voter has an online identity, and can be notified. */ readonly linked?: true;
      }
    >
  | Event<'VoterMarkStruck', OfMark & { readonly officers: readonly [string, string] }>;

export const markEvents = describeEvents<MarkEvent>({
  MarkStated: { wire: 'governance.mark-stated.v1', visibility: 'community' },
  VoterMarked: { wire: 'governance.voter-marked.v1', visibility: 'community' },
  VoterMarkStruck: { wire: 'governance.voter-mark-struck.v1', visibility: 'community' },
});

export interface Mark {
  /** The station and round in which the person voted on paper. */
  readonly marked?: { readonly round: number; readonly station: string };
  /** One officer's statement, waiting for a second officer. */
  readonly stated?: {
    readonly round: number;
    readonly station: string;
    readonly officer: string;
    readonly says: MarkSays;
    readonly assisted?: true;
  };
}

/** The events on a voter's ballot stream, which holds both their online ballots and their paper marks. */
export type OfVoter = MarkEvent | BallotEvent;

function evolve(state: Mark, event: Recorded<OfVoter>): Mark {
  switch (event.type) {
    case 'MarkStated': {
      const { proposal: _, voter: __, ...stated } = event.data;
      return { ...state, stated };
    }
    case 'VoterMarked':
      return { marked: { round: event.data.round, station: event.data.station } };
    case 'VoterMarkStruck':
      return {};
    case 'BallotCast':
    case 'BallotWithdrawn':
      return state;
    default:
      return ignoreUnknown(state, event);
  }
}

/** Folds the marks on a voter's ballot stream. */
export const paperMarkFold: Fold<OfVoter, Mark> = { name: 'paper-mark', initial: {}, evolve };

/** The polling station at which the person voted on paper in a round, if any. */
export const stationMarkedAt = ({ marked }: Mark, round: number): string | undefined =>
  marked?.round === round ? marked.station : undefined;

/** One steward has entered the ballot of a member without a sign-in. It counts once a second steward confirms it. */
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
  BallotEntered: { wire: 'governance.ballot-entered.v1', visibility: 'community', routineOf: ({ voter }) => voter },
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
