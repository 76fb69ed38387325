// Counts a vote's ballots from the log alone.
import { msOf } from '#kernel';
import type { Inquiry, WholeLog } from '#runtime';
import { handsOf, type Hands } from '../show-of-hands/hands.ts';
import type { MarkEvent } from '../polling/marking.ts';
import { papersOf, type Papers } from '../polling/papers.ts';
import { provisionalIn } from '../polling/upheld.ts';
import type { BallotEvent } from './ballot.ts';
import { choiceIn, type Choice } from './choice.ts';
import { countOf, type Choices } from './election.ts';
import { loadsOf, votesCarried } from '../delegation/loads.ts';
import type { ChooseOne, ElectionMethod } from '../proposals/measure.ts';
import { electionIn, proposal as proposalFold, proposalStream } from '../proposals/proposal.ts';
import { proposalRejections } from '../proposals/rejections.ts';
import { privacyRejections } from '../privacy/privacy.ts';
import { readSealed } from '../privacy/sealing.ts';
import { revealing } from '../privacy/secrecy.ts';
import { unsealedIn } from '../privacy/unsealing.ts';
import { voteKey } from '../proposals/ballots-on-record.ts';
import type { ProvisionalVotes } from './certificate.ts';
import type { Tally } from './result.ts';
import { SPOILED, Ballots, type Cast } from './ballots.ts';

/** Reads a round's ballots up to a log position. Pass `ballots` from an earlier position to add to them. */
export function ballotsOf(
  proposal: string,
  { round, frozen }: Cast,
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
export interface Box {
  readonly ballots: Ballots;
  /** The votes that each delegate carries, limited to the cap. Unset if delegation does not apply. */
  readonly carried?: ReadonlyMap<string, number>;
  /** Unset if there was no polling station, or the canvass has not ended. */
  readonly papers?: Papers | undefined;
  readonly hands?: Hands | undefined;
  /** The summary of provisional ballots. Upheld ones are already in `ballots`. */
  readonly provisional?: ProvisionalVotes | undefined;
  readonly isSealed?: true;
}

/**
 * Fills a ballot box from the log. `upTo` is the close of the polls or an earlier position. Pass `before` to add to
 * ballots already read.
 */
export function boxOf(proposal: string, cast: Cast, upTo: number, log: WholeLog, before?: Ballots): Box {
  const { round, frozen, canvassedAt } = cast;
  const ballots = ballotsOf(proposal, cast, upTo, log, before);
  const canvass =
    canvassedAt === undefined ? undefined : { proposal, round, from: frozen.at.position, upTo: canvassedAt };
  const provisional = canvass && provisionalIn(canvass, log);
  // A claimant is not on the roll, so has no other ballot.
  for (const { voter, choice, position } of provisional?.upheld ?? [])
    ballots.put(voter, choice, position, { late: false, first: false });
  return {
    ballots,
    ...(frozen.meeting ? { hands: handsOf({ proposal, round }, frozen.at.position, upTo, log) } : {}),
    ...(frozen.sealing ? { isSealed: true } : {}),
    ...(frozen.delegation ? { carried: votesCarried(proposal, frozen.delegation, { cast, ballots, upTo }, log) } : {}),
    ...(canvass
      ? { papers: papersOf({ ...canvass, marks: ballots.marks }, log), provisional: provisional?.votes }
      : {}),
  };
}

/** Every choice that counts, whether it was made online, on paper or by a show of hands. */
function* choicesIn({ ballots, carried, papers, hands }: Box): Choices {
  for (const one of ballots.choices(carried)) if (one[0] !== SPOILED) yield one;
  if (papers) yield* papers.choices;
  if (hands) yield* hands.choices;
}

/**
 * Decrypts the box's sealed or secret ballots in place.
 * @returns the spoiled ballots by voter, still sealed
 * @throws Rejection BallotsKeyNeeded
 */
export function openBox(
  { ballots }: Box,
  { round, frozen, election }: Cast,
  { proposal, key }: CountOf,
  log: WholeLog,
): ReadonlyMap<string, string> {
  const { privacy, sealing, at } = frozen;
  const closed = new Map<string, string>();
  if (!privacy) return closed;
  if (sealing) {
    const unsealed = unsealedIn(proposal, { round, after: at.position }, log);
    const vote = voteKey(proposal, round);
    ballots.read((sealed, voter) => {
      const { contentKey = '', choice: onRecord } = unsealed.get(voter) ?? {};
      const choice = choiceIn(election, readSealed(sealing, { vote, voter }, sealed, contentKey) ?? '', onRecord);
      if (choice === undefined) closed.set(voter, sealed);
      return choice ?? SPOILED;
    });
    return closed;
  }
  if (!key) throw privacyRejections.BallotsKeyNeeded();
  ballots.read(revealing(key, voteKey(proposal, round)));
  return closed;
}

/** Restores ballots that were wrongly recorded as spoiled. `choices` maps their voters to the real choices. */
export const putRight = ({ ballots }: Box, said: ReadonlyMap<string, string>): void =>
  ballots.read((choice, voter) => (choice === SPOILED ? (said.get(voter) ?? SPOILED) : choice));

/** Tallies a ballot box. For an election, `method` overrides the counting method. */
export function tallyOf(election: ChooseOne | undefined, box: Box, method?: ElectionMethod): Tally {
  const { ballots, carried, papers, hands, provisional, isSealed } = box;
  const rest = {
    stampedLater: ballots.stampedLater,
    ...(carried ? { delegation: loadsOf(carried) } : {}),
    ...(papers ? { paper: papers.votes } : {}),
    ...(hands ? { hands: hands.shown } : {}),
    ...(provisional ? { provisional } : {}),
    ...(isSealed ? { spoiled: ballots.spoiled(carried) } : {}),
  };
  if (election) return { ...countOf(election, choicesIn(box), method), ...rest };
  const counts = { yes: 0, no: 0, abstain: 0 };
  for (const [choice, times] of choicesIn(box)) counts[choice as Choice] += times;
  return { ...counts, ...rest };
}

export interface CountOf {
  readonly proposal: string;
  /** The service's ballot key. Only a secret vote needs it. */
  readonly key?: Uint8Array;
}

/**
 * Reads a proposal's current vote from the log.
 * @throws Rejection NoSuchProposal if the proposal is not frozen
 */
export function castOn(proposal: string, log: WholeLog): Cast & { readonly pollsClosedAt?: number } {
  const state = log.fold(proposalFold, proposalStream(proposal));
  if (state.status === 'absent' || !state.frozen) throw proposalRejections.NoSuchProposal();
  const { round, frozen, pollsClosedAt, canvassedAt } = state;
  const election = electionIn(state);
  return {
    round,
    frozen,
    canvassedAt,
    ...(pollsClosedAt === undefined ? {} : { pollsClosedAt }),
    ...(election ? { election } : {}),
  };
}

/** Counts the ballots of a proposal's current round, as of the requested position. */
export const count: Inquiry<CountOf, Tally> = {
  name: 'count',
  answer(log, asked) {
    const { proposal } = asked;
    const cast = castOn(proposal, log);
    const box = boxOf(proposal, cast, cast.pollsClosedAt ?? Infinity, log);
    openBox(box, cast, asked, log);
    return tallyOf(cast.election, box);
  },
};

/**
 * Tallies an open-ballot vote at each of the given ascending positions. Paper ballots are left out, as they are counted
 * after the close.
 */
export const growth: Inquiry<{ readonly proposal: string; readonly positions: readonly number[] }, readonly Tally[]> = {
  name: 'growth',
  answer(log, { proposal, positions }) {
    const { canvassedAt: _, ...cast } = castOn(proposal, log);
    const ballots = new Ballots();
    return positions.map((upTo) => tallyOf(cast.election, boxOf(proposal, cast, upTo, log, ballots)));
  },
};
