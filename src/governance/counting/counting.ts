// Counts a vote's ballots from the log alone.
import { msOf } from '#kernel';
import type { Inquiry, WholeLog } from '#runtime';
import { readHandCount, type HandCount } from './hands.ts';
import type { MarkEvent } from '../voting/paper-mark.ts';
import { countPaperBallots, type Papers } from '../paper-votes/papers.ts';
import { readProvisionalBallots } from '../paper-votes/provisional-count.ts';
import type { BallotEvent } from '../voting/ballot.events.ts';
import { unsealedChoiceToCount, type Choice } from '../proposal-state/choice.ts';
import { countElection, type Choices } from '../voting/election.ts';
import {
  summariseDelegatedVotes,
  cappedVotesByDelegate,
  readBeforeFreeze,
  type BeforeFreeze,
} from '../delegation/loads.ts';
import type { ChooseOne, ElectionMethod } from '../proposal-state/measure.ts';
import { currentElectionOf, proposalFold, proposalStream } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { privacyRejections } from '../proposal-state/privacy.ts';
import { decryptSealedBallot } from '../voting/sealing.ts';
import { choiceRevealerFor } from '../voting/secrecy.ts';
import { readUnsealedBallots } from '../privacy/unsealing.ts';
import { voteKey } from '../voting/vote-key.ts';
import type { ProvisionalVotes } from '../proposal-state/certificate.ts';
import type { Tally } from '../voting/result.ts';
import { SPOILED, Ballots, type VoteToCount } from './ballots.ts';

/** Reads a round's ballots up to a log position. Pass `ballots` from an earlier position to add to them. */
export function readBallots(
  proposal: string,
  { round, frozen }: VoteToCount,
  upTo: number,
  log: WholeLog,
  ballots = new Ballots(),
): Ballots {
  const closes = msOf(frozen.closesAt);
  for (const { type, data, position, revision, time } of log.facts<BallotEvent | MarkEvent>(
    ['BallotCast', 'BallotWithdrawn', 'VoterMarked', 'VoterMarkStruck'],
    Math.max(frozen.at.position, ballots.asOf),
    upTo,
  )) {
    if (data.proposal !== proposal || data.round !== round) continue;
    if (type === 'BallotCast' && data.enteredBy) ballots.entered.add(data.voter);
    // Each voter has one stream per proposal, so revision 0 is their first ballot.
    if (type === 'BallotCast')
      ballots.put(data.voter, data.choice, position, { late: time >= closes, first: revision === 0 });
    else if (type === 'BallotWithdrawn') ballots.remove(data.voter);
    else if (type === 'VoterMarked') ballots.marks.set(data.voter, data.station);
    else ballots.marks.delete(data.voter);
  }
  ballots.asOf = upTo;
  return ballots;
}

/** Everything to count in a round as of one log position: ballots, delegated votes, papers and hands. */
export interface BallotBox {
  readonly ballots: Ballots;
  /** The votes that each delegate carries, limited to the cap. Unset if delegation does not apply. */
  readonly carried?: ReadonlyMap<string, number>;
  /** Unset if there was no polling station, or the canvass has not ended. */
  readonly papers?: Papers | undefined;
  readonly hands?: HandCount | undefined;
  /** The summary of provisional ballots. Upheld ones are already in `ballots`. */
  readonly provisional?: ProvisionalVotes | undefined;
  readonly isSealed?: true;
}

/**
 * Fills a ballot box from the log. `upTo` is the close of the polls or an earlier position. Pass `before` to add to
 * ballots already read.
 */
export function readBallotBox(
  proposal: string,
  cast: VoteToCount,
  upTo: number,
  log: WholeLog,
  before?: Ballots,
  beforeFreeze?: BeforeFreeze,
): BallotBox {
  const { round, frozen, canvassedAt } = cast;
  const ballots = readBallots(proposal, cast, upTo, log, before);
  const canvass =
    canvassedAt === undefined ? undefined : { proposal, round, from: frozen.at.position, upTo: canvassedAt };
  const provisional = canvass && readProvisionalBallots(canvass, log);
  // A claimant is not on the roll, so has no other ballot.
  for (const { voter, choice, position } of provisional?.upheld ?? [])
    ballots.put(voter, choice, position, { late: false, first: false });
  return {
    ballots,
    ...(frozen.meeting ? { hands: readHandCount({ proposal, round }, frozen.at.position, upTo, log) } : {}),
    ...(frozen.sealing ? { isSealed: true } : {}),
    ...(frozen.delegation
      ? { carried: cappedVotesByDelegate(proposal, frozen.delegation, { cast, ballots, upTo, beforeFreeze }, log) }
      : {}),
    ...(canvass
      ? { papers: countPaperBallots({ ...canvass, marks: ballots.marks }, log), provisional: provisional?.votes }
      : {}),
  };
}

/** Every choice that counts, whether it was made online, on paper or by a show of hands. */
function* choicesIn({ ballots, carried, papers, hands }: BallotBox): Choices {
  for (const one of ballots.choices(carried)) if (one[0] !== SPOILED) yield one;
  if (papers) yield* papers.choices;
  if (hands) yield* hands.choices;
}

/**
 * Decrypts the box's sealed or secret ballots in place.
 * @returns the spoiled ballots by voter, still sealed
 * @throws Rejection BallotsKeyNeeded
 */
export function decryptBallotBox(
  { ballots }: BallotBox,
  { round, frozen, election }: VoteToCount,
  { proposal, key }: CountQuery,
  log: WholeLog,
): ReadonlyMap<string, string> {
  const { privacy, sealing, at } = frozen;
  const spoiled = new Map<string, string>();
  if (!privacy) return spoiled;
  if (sealing) {
    const unsealed = readUnsealedBallots(proposal, { round, after: at.position }, log);
    const vote = voteKey(proposal, round);
    ballots.revealChoices((sealed, voter) => {
      const { contentKey = '', choice: onRecord } = unsealed.get(voter) ?? {};
      const choice = unsealedChoiceToCount(
        election,
        decryptSealedBallot(sealing, { vote, voter }, sealed, contentKey) ?? '',
        onRecord,
      );
      if (choice === undefined) spoiled.set(voter, sealed);
      return choice ?? SPOILED;
    });
    return spoiled;
  }
  if (!key) throw privacyRejections.BallotsKeyNeeded();
  ballots.revealChoices(choiceRevealerFor(key, voteKey(proposal, round)));
  return spoiled;
}

/** Restores ballots that were wrongly recorded as spoiled. `choices` maps their voters to the real choices. */
export const restoreSpoiledBallots = ({ ballots }: BallotBox, choices: ReadonlyMap<string, string>): void =>
  ballots.revealChoices((choice, voter) => (choice === SPOILED ? (choices.get(voter) ?? SPOILED) : choice));

/** Tallies a ballot box. For an election, `method` overrides the counting method. */
export function tallyBallotBox(election: ChooseOne | undefined, box: BallotBox, method?: ElectionMethod): Tally {
  const { ballots, carried, papers, hands, provisional, isSealed } = box;
  const rest = {
    stampedLater: ballots.stampedLater,
    ...(carried ? { delegation: summariseDelegatedVotes(carried) } : {}),
    ...(papers ? { paper: papers.votes } : {}),
    ...(ballots.entered.size > 0 ? { entered: ballots.entered.size } : {}),
    ...(hands ? { hands: hands.shown } : {}),
    ...(provisional ? { provisional } : {}),
    ...(isSealed ? { spoiled: ballots.countSpoiled(carried) } : {}),
  };
  if (election) return { ...countElection(election, choicesIn(box), method), ...rest };
  const counts = { yes: 0, no: 0, abstain: 0 };
  for (const [choice, times] of choicesIn(box)) counts[choice as Choice] += times;
  return { ...counts, ...rest };
}

export interface CountQuery {
  readonly proposal: string;
  /** The service's ballot key. Only a secret vote needs it. */
  readonly key?: Uint8Array;
}

/**
 * Reads a proposal's current vote from the log.
 * @throws Rejection NoSuchProposal if the proposal is not frozen
 */
export function readCurrentVote(proposal: string, log: WholeLog): VoteToCount & { readonly pollsClosedAt?: number } {
  const state = log.fold(proposalFold, proposalStream(proposal));
  if (state.status === 'absent' || !state.frozen) throw proposalRejections.NoSuchProposal();
  const { round, frozen, pollsClosedAt, canvassedAt } = state;
  const election = currentElectionOf(state);
  return {
    round,
    frozen,
    canvassedAt,
    ...(pollsClosedAt === undefined ? {} : { pollsClosedAt }),
    ...(election ? { election } : {}),
  };
}

/** Counts the ballots of a proposal's current round, as of the requested position. */
export const ballotCountInquiry: Inquiry<CountQuery, Tally> = {
  name: 'count',
  answer(log, asked) {
    const { proposal } = asked;
    const cast = readCurrentVote(proposal, log);
    const box = readBallotBox(proposal, cast, cast.pollsClosedAt ?? Infinity, log);
    decryptBallotBox(box, cast, asked, log);
    return tallyBallotBox(cast.election, box);
  },
};

/**
 * Tallies a vote at each of the given log positions, which must be in ascending order. Only for votes that are neither
 * secret nor sealed. Paper ballots are left out, as they are counted after the close.
 */
export const talliesAtPositionsInquiry: Inquiry<
  { readonly proposal: string; readonly positions: readonly number[] },
  readonly Tally[]
> = {
  name: 'growth',
  answer(log, { proposal, positions }) {
    const { canvassedAt: _, ...cast } = readCurrentVote(proposal, log);
    const ballots = new Ballots();
    const beforeFreeze = cast.frozen.delegation ? readBeforeFreeze(cast, log) : undefined;
    return positions.map((upTo) =>
      tallyBallotBox(cast.election, readBallotBox(proposal, cast, upTo, log, ballots, beforeFreeze)),
    );
  },
};
