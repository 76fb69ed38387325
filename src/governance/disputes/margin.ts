// Works out a vote's margin: whether changing a given number of ballots could have changed the outcome.
import { decideApproval, hasQuorum, decideVoteOutcome, type Counts } from '#community';
import { STATUS_QUO } from '../voting/choice.ts';
import type { RollCorrections } from '../voting/on-roll.ts';
import type { Certified, Counted, ElectionCounts } from '../voting/certificate.ts';

/** A vote's counts, with the roll and rule that decided its outcome. */
export type Judgement = Pick<Certified, 'roll' | 'rule' | 'outcome' | 'delegation'> & Counted;

/** How many voters switch to yes: from no, from abstaining and from not voting. */
interface SwitchedToYes {
  readonly fromNo: number;
  readonly fromAbstain: number;
  readonly fromNone: number;
}

/**
 * Whether changing, adding or removing the ballots of `affected` voters could flip the vote between passing and
 * failing. All ways of failing count as one. For an election, returns true unless the same option provably still wins.
 */
export function couldChangeOutcome(judgement: Judgement, affected: number): boolean {
  // The ballots were never opened, so a different outcome cannot be ruled out.
  if ('unopened' in judgement) return true;
  const votes = maxVotesOf(judgement, affected);
  return 'election' in judgement ? couldElectAnother(judgement, votes) : couldFlipYesNoVote(judgement, votes);
}

/** The most votes that this many voters can hold, assuming they are the delegates who carried the most. */
const maxVotesOf = ({ roll, delegation }: Pick<Judgement, 'roll' | 'delegation'>, persons: number): number =>
  delegation
    ? Math.max(persons, Math.min(roll, persons + Math.min(delegation.carried, persons * delegation.largest)))
    : persons;

type Elected = Pick<Certified, 'roll' | 'rule' | 'outcome'> & ElectionCounts;

/**
 * The winner is safe only if it still qualifies, and still beats every rival, with `affected` votes moved against it.
 */
function couldElectAnother({ ballots, abstain, election, roll, rule, outcome }: Elected, affected: number): boolean {
  const { elected } = election;
  if (outcome !== 'passed' || elected === undefined) return true;
  if (!hasQuorum(rule, { decisive: ballots - affected, any: ballots + abstain - affected, roll })) return true;
  const fails = (yes: number, no: number): boolean =>
    yes <= affected || decideApproval(rule, { yes: yes - affected, no: no + affected, roll }) !== 'passed';
  const first = election.options.indexOf(elected);
  const others = [...election.options.keys()].filter((option) => option !== first);
  if (election.method === 'approval') {
    const votes = (option: number): number => election.approvals[option] ?? 0;
    return (
      fails(votes(first), ballots - votes(first)) ||
      others.some((option) => votes(first) - affected <= votes(option) + affected)
    );
  }
  const above = (a: number, b: number): number => election.pairwise[a]?.[b] ?? 0;
  const quo = election.options.indexOf(STATUS_QUO);
  // An option that wins every head-to-head comparison comes first under the Schulze method.
  return (
    fails(above(first, quo), above(quo, first)) ||
    others.some((option) => above(first, option) - affected <= above(option, first) + affected)
  );
}

function couldFlipYesNoVote(
  { yes, no, abstain, roll, rule, outcome }: Pick<Certified, 'rule' | 'outcome'> & Counts,
  affected: number,
): boolean {
  const passes = (counts: Omit<Counts, 'roll'>): boolean => decideVoteOutcome(rule, { ...counts, roll }) === 'passed';
  if (outcome === 'passed') {
    // Try to make it fail: switch yes votes to no, or remove ballots (yes first) until it misses the quorum.
    const turned = Math.min(affected, yes);
    const more = affected - turned;
    const fewerNo = Math.min(more, no);
    return (
      !passes({ yes: yes - turned, no: no + turned, abstain }) ||
      !passes({ yes: yes - turned, no: no - fewerNo, abstain: abstain - Math.min(more - fewerNo, abstain) })
    );
  }
  // Try to make it pass. Switching a no helps the threshold most; adding a non-voter helps quorum and turnout. Add only
  // as many non-voters as those two need.
  const none = roll - yes - no - abstain;
  const after = ({ fromNo, fromAbstain, fromNone }: SwitchedToYes) => ({
    yes: yes + fromNo + fromAbstain + fromNone,
    no: no - fromNo,
    abstain: abstain - fromAbstain,
  });
  const missing = (share: { readonly n: number; readonly d: number }, have: number): number =>
    Math.max(0, Math.ceil((share.n * roll) / share.d) - have);
  const turnout = missing(rule.turnout ?? { n: 0, d: 1 }, yes + no + abstain);
  const decisive = missing(rule.quorum, yes + no);
  const fromNone = Math.min(none, Math.max(turnout, decisive), affected);
  const fromAbstain = Math.min(abstain, Math.max(0, decisive - fromNone), affected - fromNone);
  const fromNo = Math.min(no, affected - fromNone - fromAbstain);
  const rest = affected - fromNone - fromAbstain - fromNo;
  const moreNone = Math.min(none - fromNone, rest);
  return passes(
    after({ fromNo, fromAbstain: Math.min(abstain, fromAbstain + rest - moreNone), fromNone: fromNone + moreNone }),
  );
}

/**
 * Counts the votes that rest on two officials' word: paper ballots, shows of hands, provisional ballots and roll
 * corrections.
 */
function countAttestedVotes(
  { paper, hands, provisional }: Pick<Certified, 'paper' | 'hands' | 'provisional'>,
  { added, struck }: RollCorrections,
): number {
  // Include the papers that had to be drawn out at random because no voter was marked for them.
  const onPaper = paper ? paper.differences.reduce((sum, { drawn }) => sum + drawn, paper.marked) : 0;
  return onPaper + (hands?.present ?? 0) + (provisional?.claimed ?? 0) + added.length + struck.length;
}

/**
 * Whether the result could be flipped by 5% of the roll (at least one ballot) plus every vote that rests on officials'
 * word. Including those votes stops anyone from faking a margin too wide to dispute.
 */
export const isCloseResult = (
  counted: Judgement & Pick<Certified, 'paper' | 'hands' | 'provisional'>,
  corrections: RollCorrections = { added: [], struck: [] },
): boolean =>
  couldChangeOutcome(counted, Math.max(1, Math.floor(counted.roll / 20)) + countAttestedVotes(counted, corrections));

/** The fewest affected ballots that could change the outcome; undefined if not even all of them could. */
export function fewestBallotsToChangeOutcome(counted: Judgement): number | undefined {
  let [low, high] = [1, counted.roll];
  if (!couldChangeOutcome(counted, high)) return undefined;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (couldChangeOutcome(counted, middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
