// Opens sealed ballots in batches after the close. Only ballots that count are opened, and each is recorded with its
// content key.
import { accept, decider, describeEvents, refuse, type Act, type Decision, type Event, type Recorded } from '#kernel';
import type { Inquiry, WholeLog } from '#runtime';
import { ballotStream, type BallotEvent } from '../voting/ballot.events.ts';
import { ballotDecider } from '../voting/ballot.ts';
import { canonicalChoice } from '../proposal-state/choice.ts';
import {
  currentElectionOf,
  proposalFold,
  proposalStream,
  type CertifiedVote,
  type Proposal,
} from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { voteKey } from '../voting/vote-key.ts';
import type { UnsealBallots } from './privacy.commands.ts';
import { openSealedBallot } from '../voting/sealing.ts';
import type { TrusteeEvent } from './trustee.ts';

export const unsealingStream = (proposal: string): string => `unsealing-${proposal}`;

export interface UnsealedBallot {
  readonly voter: string;
  /** The choice in canonical form. Omitted if the ballot is spoiled: it cannot be opened, or is not a valid choice. */
  readonly choice?: string;
  /** Lets anyone who has the sealed ballot verify the choice. */
  readonly contentKey?: string;
}

interface Unsealed {
  readonly ballots: readonly UnsealedBallot[];
  /** The log position up to which ballots have been opened. */
  readonly through: number;
  /** True for the last batch. */
  readonly complete: boolean;
}

type KeyReleased = Extract<TrusteeEvent, { type: 'TrusteeKeyReleased' }>;

export type UnsealingEvent = Event<
  'BallotsUnsealed',
  Unsealed & {
    readonly proposal: string;
    readonly round: number;
    /** Only in older events. The service now releases its private key in the same way as a trustee. */
    readonly serviceKey?: string;
  }
>;

export const unsealingEvents = describeEvents<UnsealingEvent>({
  BallotsUnsealed: { wire: 'governance.ballots-unsealed.v1', visibility: 'community', withheld: ['serviceKey'] },
});

/** Progress in opening a round's ballots. `at` is the log position of the event that recorded the latest batch. */
export interface Unsealing {
  readonly round: number;
  readonly through: number;
  readonly complete: boolean;
  readonly at: number;
}

export const isUnsealingComplete = (state: Unsealing, round: number): boolean =>
  state.round === round && state.complete;

interface Context {
  readonly proposal: Proposal;
  readonly unsealed: Unsealed | undefined;
  /** The service's key for this vote, if it opens the ballots alone. */
  readonly own?: Pick<KeyReleased['data'], 'trustee' | 'key' | 'privateKey'> | undefined;
}

/**
 * Records each batch of opened ballots. If the service is the only trustee, it also records the release of the
 * service's key, on the same stream.
 */
export const unsealingDecider = decider<UnsealingEvent | KeyReleased, Unsealing>()({
  name: 'unsealing',
  initial: { round: 0, through: 0, complete: false, at: 0 },
  decide: {
    UnsealBallots(
      _: UnsealBallots,
      state,
      { proposal, unsealed, own }: Context & Act,
    ): Decision<UnsealingEvent | KeyReleased> {
      if (proposal.status !== 'unsealing' || isUnsealingComplete(state, proposal.round))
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

export interface UnsealQuery {
  readonly proposal: string;
  /** Ballots up to this log position have already been opened. */
  readonly after: number;
  /** The private keys, each with its trustee's index. */
  readonly keys: readonly (readonly [place: number, privateKey: string])[];
}

/**
 * A batch ends once it reaches this many trustee key shares, or this many characters of opened choices. The limits keep
 * each event small and each batch quick.
 */
const MAX_SHARES_PER_BATCH = 750;
const MAX_CHARACTERS_PER_BATCH = 200_000;

/**
 * Opens the next batch of sealed ballots, skipping any that were replaced or withdrawn. Run it as of the close of the
 * polls.
 */
export const unsealInquiry: Inquiry<UnsealQuery, Promise<Unsealed>> = {
  name: 'unseal',
  async answer(log, { proposal, after, keys }) {
    const voted = log.fold(proposalFold, proposalStream(proposal));
    if (voted.status === 'absent' || !voted.frozen?.sealing) throw proposalRejections.NoSuchProposal();
    const { round } = voted;
    const { sealing, at } = voted.frozen;
    const vote = voteKey(proposal, round);
    const ballots: UnsealedBallot[] = [];
    let characters = 0;
    /** The revision of each voter's final ballot. Replaced and withdrawn ballots are never opened. */
    const counted = new Map<string, number | undefined>();
    const finalBallotRevisionOf = (voter: string): number | undefined => {
      const last = log.fold(ballotDecider, ballotStream(proposal, voter));
      return last.status === 'cast' ? last.revision : undefined;
    };
    for (const { data, revision, position } of log.events<Extract<BallotEvent, { type: 'BallotCast' }>>(
      ['BallotCast'],
      Math.max(after, at.position),
      Infinity,
    )) {
      const { voter } = data;
      if (data.proposal !== proposal || data.round !== round) continue;
      if (!counted.has(voter)) counted.set(voter, finalBallotRevisionOf(voter));
      if (counted.get(voter) !== revision) continue;
      const opened = await openSealedBallot(sealing, { vote, voter }, data.choice, new Map(keys));
      const choice = opened && canonicalChoice(currentElectionOf(voted), opened.choice);
      ballots.push(opened && choice !== undefined ? { voter, choice, contentKey: opened.contentKey } : { voter });
      characters += choice?.length ?? 0;
      if (ballots.length * sealing.trustees.length >= MAX_SHARES_PER_BATCH || characters > MAX_CHARACTERS_PER_BATCH)
        return { ballots, through: position, complete: false };
    }
    return { ballots, through: at.position, complete: true };
  },
};

/** Reads a round's opened ballots from the log, by voter. */
export function readUnsealedBallots(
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
 * Tries the released keys on ballots that were recorded as spoiled, and returns any valid choices by voter. The result
 * is empty unless the record was falsified. `spoiled` maps voters to their sealed ballots.
 */
export async function recheckSpoiledBallots(
  spoiled: ReadonlyMap<string, string>,
  { round, frozen: { sealing, at }, election }: CertifiedVote,
  proposal: string,
  log: WholeLog,
): Promise<ReadonlyMap<string, string>> {
  const found = new Map<string, string>();
  if (!sealing || spoiled.size === 0) return found;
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
  for (const [voter, text] of spoiled) {
    const opened = await openSealedBallot(sealing, { vote: voteKey(proposal, round), voter }, text, keys);
    const choice = opened && canonicalChoice(election, opened.choice);
    if (choice !== undefined) found.set(voter, choice);
  }
  return found;
}
