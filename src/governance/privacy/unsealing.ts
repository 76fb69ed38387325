// Opening sealed ballots after the close: those that count, a few at a time, each with the key that shows what it says.
import { accept, decider, describeEvents, refuse, type Act, type Decision, type Event, type Recorded } from '#kernel';
import type { Inquiry, WholeLog } from '#runtime';
import { ballot, ballotStream, type BallotEvent } from '../voting/ballot.ts';
import { canonicalChoice } from '../voting/choice.ts';
import {
  electionIn,
  proposal as proposalFold,
  proposalStream,
  type CertifiedVote,
  type Proposal,
} from '../proposals/proposal.ts';
import { proposalRejections } from '../proposals/rejections.ts';
import { voteKey } from '../proposals/ballots-on-record.ts';
import type { UnsealBallots } from './privacy.commands.ts';
import { openSealed } from './sealing.ts';
import type { TrusteeEvent } from './trustee.ts';

export const unsealingStream = (proposal: string): string => `unsealing-${proposal}`;

export interface UnsealedBallot {
  readonly voter: string;
  /** In its one form; absent where the ballot is spoiled: it cannot be opened, or does not fit the vote. */
  readonly choice?: string;
  /** With it anybody who has the ballot can read it. */
  readonly contentKey?: string;
}

interface Unsealed {
  readonly ballots: readonly UnsealedBallot[];
  /** Position up to which ballots have been opened. */
  readonly through: number;
  /** Nothing is left to be opened. */
  readonly complete: boolean;
}

type KeyReleased = Extract<TrusteeEvent, { type: 'TrusteeKeyReleased' }>;

/** `serviceKey`: the private key, where the service opened them alone; it was with the last ones before it was released like a trustee's. */
export type UnsealingEvent = Event<
  'BallotsUnsealed',
  Unsealed & { readonly proposal: string; readonly round: number; readonly serviceKey?: string }
>;

export const unsealingEvents = describeEvents<UnsealingEvent>({
  BallotsUnsealed: { wire: 'governance.ballots-unsealed.v1', visibility: 'community', withheld: ['serviceKey'] },
});

/** How far the ballots of a round have been opened; `at`: where that was put on record last. */
export interface Unsealing {
  readonly round: number;
  readonly through: number;
  readonly complete: boolean;
  readonly at: number;
}

export const isComplete = (state: Unsealing, round: number): boolean => state.round === round && state.complete;

interface Context {
  readonly proposal: Proposal;
  readonly unsealed: Unsealed | undefined;
  /** The service's own key, where it opens ballots alone: it was made for this vote. */
  readonly own?: Pick<KeyReleased['data'], 'trustee' | 'key' | 'privateKey'> | undefined;
}

/** Where the service opens ballots alone, its key is on this stream, too. */
export const unsealing = decider<UnsealingEvent | KeyReleased, Unsealing>()({
  name: 'unsealing',
  initial: { round: 0, through: 0, complete: false, at: 0 },
  decide: {
    UnsealBallots(
      _: UnsealBallots,
      state,
      { proposal, unsealed, own }: Context & Act,
    ): Decision<UnsealingEvent | KeyReleased> {
      if (proposal.status !== 'unsealing' || isComplete(state, proposal.round))
        return refuse(proposalRejections.WrongPhase({ phase: proposal.status }));
      if (!unsealed) return refuse(proposalRejections.NotYetDue({ due: 'the keys of its trustees' }));
      const of = { proposal: proposal.proposal, round: proposal.round };
      const opened: UnsealingEvent = { type: 'BallotsUnsealed', data: { ...of, ...unsealed } };
      return own && unsealed.complete
        ? accept<UnsealingEvent | KeyReleased>(
            { type: 'TrusteeKeyReleased', data: { ...of, ...own, complete: true } },
            opened,
          )
        : accept(opened);
    },
  },
  evolve(state: Unsealing, event: Recorded<UnsealingEvent | KeyReleased>): Unsealing {
    if (event.type !== 'BallotsUnsealed') return state;
    const { round, through, complete } = event.data;
    return { round, through, complete, at: event.position };
  },
});

export interface UnsealAsked {
  readonly proposal: string;
  /** Ballots up to this position have been opened. */
  readonly after: number;
  /** Private keys by the places of the trustees. */
  readonly keys: readonly (readonly [place: number, privateKey: string])[];
}

/** Trustees' parts of ballots looked at in one go, and characters that ballots say: few enough to be put on record at once, and not to keep anything waiting. */
const [MOST_PARTS, MOST_SAID] = [750, 200_000];

/** The next ballots that count, opened; as of the close. */
export const unseal: Inquiry<UnsealAsked, Promise<Unsealed>> = {
  name: 'unseal',
  async answer(log, { proposal, after, keys }) {
    const voted = log.fold(proposalFold, proposalStream(proposal));
    if (voted.status === 'absent' || !voted.frozen?.sealing) throw proposalRejections.NoSuchProposal();
    const {
      round,
      frozen: { sealing, at },
    } = voted;
    const vote = voteKey(proposal, round);
    const ballots: UnsealedBallot[] = [];
    let said = 0;
    /** By voter, the revision of the ballot that counts: replaced or withdrawn ones count no more, and nobody learns what they said. */
    const counted = new Map<string, number | undefined>();
    const lastOf = (voter: string): number | undefined => {
      const last = log.fold(ballot, ballotStream(proposal, voter));
      return last.status === 'cast' ? last.revision : undefined;
    };
    for (const { data, revision, position } of log.events<Extract<BallotEvent, { type: 'BallotCast' }>>(
      ['BallotCast'],
      Math.max(after, at.position),
      Infinity,
    )) {
      const { voter } = data;
      if (data.proposal !== proposal || data.round !== round) continue;
      if (!counted.has(voter)) counted.set(voter, lastOf(voter));
      if (counted.get(voter) !== revision) continue;
      const opened = await openSealed(sealing, { vote, voter }, data.choice, new Map(keys));
      const choice = opened && canonicalChoice(electionIn(voted), opened.choice);
      ballots.push(opened && choice !== undefined ? { voter, choice, contentKey: opened.contentKey } : { voter });
      said += choice?.length ?? 0;
      if (ballots.length * sealing.trustees.length >= MOST_PARTS || said > MOST_SAID)
        return { ballots, through: position, complete: false };
    }
    return { ballots, through: at.position, complete: true };
  },
};

/** By voter, the ballots of a round that were opened. */
export function unsealedIn(
  proposal: string,
  { round, after }: { readonly round: number; readonly after: number },
  log: WholeLog,
): ReadonlyMap<string, UnsealedBallot> {
  const unsealed = new Map<string, UnsealedBallot>();
  for (const { data } of log.events<UnsealingEvent>(['BallotsUnsealed'], after, Infinity)) {
    if (data.proposal !== proposal || data.round !== round) continue;
    for (const one of data.ballots) if (one.contentKey !== undefined) unsealed.set(one.voter, one);
  }
  return unsealed;
}

type OnKeys = KeyReleased | UnsealingEvent;

/**
 * What the keys on record open of ballots that were left out as spoiled, by voter: nothing, or somebody has lied. `closed`: such ballots by voter, as they
 * are on record.
 */
export async function openedAfterAll(
  closed: ReadonlyMap<string, string>,
  { round, frozen: { sealing, at }, election }: CertifiedVote,
  proposal: string,
  log: WholeLog,
): Promise<ReadonlyMap<string, string>> {
  const found = new Map<string, string>();
  if (!sealing || closed.size === 0) return found;
  const keys = new Map<number, string>();
  for (const { type, data } of log.events<OnKeys>(['BallotsUnsealed', 'TrusteeKeyReleased'], at.position, Infinity)) {
    if (data.proposal !== proposal || data.round !== round) continue;
    if (type === 'TrusteeKeyReleased')
      keys.set(
        sealing.trustees.findIndex(({ key }) => key === data.key),
        data.privateKey,
      );
    else if (type === 'BallotsUnsealed' && data.serviceKey !== undefined) keys.set(0, data.serviceKey);
  }
  for (const [voter, text] of closed) {
    const opened = await openSealed(sealing, { vote: voteKey(proposal, round), voter }, text, keys);
    const choice = opened && canonicalChoice(election, opened.choice);
    if (choice !== undefined) found.set(voter, choice);
  }
  return found;
}
