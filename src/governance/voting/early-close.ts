// Rules for closing a vote early. Everybody must have voted, and have had time to respond to the last change.
import {
  accept,
  after,
  decider,
  defineRejections,
  instantOf,
  msOf,
  refuse,
  type Act,
  type Decision,
  type Fold,
  type Instant,
} from '#kernel';
import { communityRejections, holdsRole, type Membership, type Rules } from '#community';
import type { MarkEvent } from './paper-mark.ts';
import type { CloseEarly } from './ballot.commands.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, VOTING_STATES, type Proposal } from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import type { BallotEvent } from './ballot.events.ts';
import type { EarlyClose, FrozenTerms } from '../proposal-state/certificate.ts';
import { keptOpenAfterRestore, type Restored } from '../proposal-state/extensions.ts';

const earlyCloseRejections = defineRejections({
  NoEarlyClose: [
    409,
    'this vote cannot be closed early',
    'The charter did not allow it when the vote was called. It will close at its deadline.',
  ],
  BallotsMissing: [
    409,
    'not everybody has cast their own ballot',
    'A vote can close early only once everybody on the roll has. A ballot that stewards entered does not count for that.',
  ],
  BallotsTooRecent: [
    409,
    'a ballot was cast or changed too recently',
    'Unless the vote is open and unanimous, everybody gets time to respond. The proposal’s page says when you can close it.',
  ],
});

/**
 * The early-close terms to record at the freeze. `quiet` is how long ballots must stay unchanged before an early close.
 * It is as long as the late-swing period, even in a secret or sealed vote, which has no late-swing extension.
 */
export function earlyCloseTermsFor(
  { earlyClose, lateSwing: { n, d } }: Rules,
  opensAt: Instant,
  closesAt: Instant,
): Pick<FrozenTerms, 'earlyClose'> {
  const seconds = Math.ceil(((msOf(closesAt) - msOf(opensAt)) * n) / d / 1_000);
  return earlyClose ? { earlyClose: { quiet: { seconds } } } : {};
}

export interface LastBallot {
  readonly castAt: Instant;
  /** Null for a paper ballot, which cannot be read yet. */
  readonly choice: string | null;
  /** Set if stewards entered it. They must not be able to end a vote with ballots that only they vouch for. */
  readonly isEntered?: true;
}

/** When a vote in which everybody has voted can be closed. */
export function earliestCloseTime({ quiet }: EarlyClose, isOpen: boolean, ballots: readonly LastBallot[]): Instant {
  const latest = ballots.reduce((last, { castAt }) => (castAt > last ? castAt : last), instantOf(0));
  const isUnanimous = isOpen && ballots.every(({ choice }) => choice !== null && choice === ballots[0]?.choice);
  return isUnanimous ? latest : after(latest, quiet);
}

/** A voter's ballot, cast online or on paper. Null if they have none. */
export const lastBallotFold: Fold<BallotEvent | MarkEvent, (LastBallot & { readonly round: number }) | null> = {
  name: 'last-ballot',
  initial: null,
  evolve(state, { type, data, time }) {
    if (type === 'BallotCast') {
      const cast = { round: data.round, castAt: instantOf(time), choice: data.choice };
      return data.enteredBy ? { ...cast, isEntered: true } : cast;
    }
    if (type === 'VoterMarked') return { round: data.round, castAt: instantOf(time), choice: null };
    // A withdrawal removes only an online ballot. A paper ballot, whose choice is null, still counts.
    if (type === 'BallotWithdrawn') return state?.choice === null ? state : null;
    return type === 'VoterMarkStruck' ? null : state;
  },
};

interface Context extends Act, Pick<Restored, 'restore'> {
  readonly membership: Membership;
  /** The ballots of everybody on the roll. Undefined if anybody has not voted. */
  readonly ballots: readonly LastBallot[] | undefined;
}

export const earlyCloseDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    CloseEarly(_: CloseEarly, state, { membership, ballots, restore, now }: Context): Decision<ProposalEvent> {
      return withProposalInPhase(state, VOTING_STATES, ({ proposal: id, frozen }) => {
        if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
        if (!frozen?.earlyClose) return refuse(earlyCloseRejections.NoEarlyClose());
        // Once the deadline has passed, leave the vote to the normal close, which may extend it. The process may not
        // have run yet.
        if (now >= frozen.closesAt) return refuse(proposalRejections.WrongPhase({ phase: 'polls-closed' }));
        if (!ballots || ballots.some(({ isEntered }) => isEntered))
          return refuse(earlyCloseRejections.BallotsMissing());
        const quiet = earliestCloseTime(frozen.earlyClose, frozen.privacy === undefined, ballots);
        const kept = keptOpenAfterRestore({ frozen }, restore) ?? quiet;
        const from = kept > quiet ? kept : quiet;
        if (now < from) return refuse(earlyCloseRejections.BallotsTooRecent({ from }));
        return accept({ type: 'PollsClosed', data: { proposal: id, early: true } });
      });
    },
  },
});
