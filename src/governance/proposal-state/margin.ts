// Works out a vote's margin: whether changing a given number of ballots could have changed the outcome.
import { decideApproval, hasQuorum, decideVoteOutcome, type Counts } from '#community';
import { STATUS_QUO } from './choice.ts';
import type { RollCorrections } from './on-roll.ts';
import { winnersOf } from './seats.ts';
import type { Certified, Counted, ElectionCounts } from './certificate.ts';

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
 * failing. All ways of failing count as one. For an election, returns true unless the same options provably still win.
 */
export function couldChangeOutcome(judgement: Judgement, affected: number): boolean {
  // The ballots were never opened, so a different outcome cannot be ruled out.
  if ('unopened' in judgement) return true;
  const votes = maxVotesOf(judgement, affected);
  return 'election' in judgement ? couldElectAnother(judgement, votes) : couldFlipYesNoVote(judgement, votes);
}

/**
 * The most votes that `persons` voters could control. Assumes the worst case, in which they are the delegates with the
 * most delegated votes.
 */
const maxVotesOf = ({ roll, delegation }: Pick<Judgement, 'roll' | 'delegation'>, persons: number): number =>
  delegation
    ? Math.max(persons, Math.min(roll, persons + Math.min(delegation.carried, persons * delegation.largest)))
    : persons;

type Elected = Pick<Certified, 'roll' | 'rule' | 'outcome'> & ElectionCounts;

/**
 * Whether `affected` changed votes could change who is elected. Returns false only if, with all those votes cast
 * against them, each winner would still meet the quorum and threshold and still beat every loser. While a seat is
 * empty, no loser may be within reach of the threshold either.
 */
function couldElectAnother({ ballots, abstain, election, roll, rule, outcome }: Elected, affected: number): boolean {
  if (outcome !== 'passed') return true;
  if (!hasQuorum(rule, { decisive: ballots - affected, any: ballots + abstain - affected, roll })) return true;
  const { options, seats = 1 } = election;
  const quo = options.indexOf(STATUS_QUO);
  const winners = winnersOf(election).map((code) => options.indexOf(code));
  const losers = [...options.keys()].filter((option) => !winners.includes(option));
  const supportOver = (option: number, rival: number): number =>
    (election.method === 'approval' ? election.approvals[option] : election.pairwise[option]?.[rival]) ?? 0;
  const meetsThreshold = (option: number, gained: number): boolean => {
    const yes = supportOver(option, quo);
    const no = election.method === 'approval' ? ballots - yes : supportOver(quo, option);
    return (
      yes + gained > 0 && decideApproval(rule, { yes: yes + gained, no: Math.max(0, no - gained), roll }) === 'passed'
    );
  };
  // Options that win every head-to-head comparison with the rest come before them under the Schulze method.
  const couldLose = (winner: number): boolean =>
    !meetsThreshold(winner, -affected) ||
    losers.some((loser) => supportOver(winner, loser) - affected <= supportOver(loser, winner) + affected);
  return (
    winners.some(couldLose) ||
    (winners.length < seats && losers.some((loser) => loser !== quo && meetsThreshold(loser, affected)))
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
  // Try to make the vote pass. Switching a no to yes helps most with the threshold. Adding a yes from a non-voter helps
  // with quorum and turnout, so add only as many non-voters as quorum and turnout need.
  const none = roll - yes - no - abstain;
  const countsAfterSwitch = ({ fromNo, fromAbstain, fromNone }: SwitchedToYes) => ({
    yes: yes + fromNo + fromAbstain + fromNone,
    no: no - fromNo,
    abstain: abstain - fromAbstain,
  });
  const votesShortOf = (share: { readonly n: number; readonly d: number }, have: number): number =>
    Math.max(0, Math.ceil((share.n * roll) / share.d) - have);
  const turnout = votesShortOf(rule.turnout ?? { n: 0, d: 1 }, yes + no + abstain);
  const decisive = votesShortOf(rule.quorum, yes + no);
  const fromNone = Math.min(none, Math.max(turnout, decisive), affected);
  const fromAbstain = Math.min(abstain, Math.max(0, decisive - fromNone), affected - fromNone);
  const fromNo = Math.min(no, affected - fromNone - fromAbstain);
  const rest = affected - fromNone - fromAbstain - fromNo;
  const moreNone = Math.min(none - fromNone, rest);
  return passes(
    countsAfterSwitch({
      fromNo,
      fromAbstain: Math.min(abstain, fromAbstain + rest - moreNone),
      fromNone: fromNone + moreNone,
    }),
  );
}

/**
 * Counts the votes that cannot be verified from the log, because only two officials vouch for them: paper ballots,
 * entered ballots, shows of hands, provisional ballots and roll corrections.
 */
function countAttestedVotes(
  { paper, entered = 0, hands, provisional }: Pick<Certified, 'paper' | 'entered' | 'hands' | 'provisional'>,
  { added, struck }: RollCorrections,
): number {
  // Include surplus ballot papers. If a box holds more papers than there are voters marked off, the excess is removed
  // at random.
  const onPaper = paper ? paper.differences.reduce((sum, { drawn }) => sum + drawn, paper.marked) : 0;
  return onPaper + entered + (hands?.present ?? 0) + (provisional?.claimed ?? 0) + added.length + struck.length;
}

/** 5% of the roll, and at least one ballot. */
const closeMarginOf = ({ roll }: Judgement): number => Math.max(1, Math.floor(roll / 20));

/** Whether the figures themselves are close, whoever vouches for them. */
export const hasNarrowMargin = (counted: Judgement): boolean => couldChangeOutcome(counted, closeMarginOf(counted));

/**
 * Whether the result is close enough to be flipped by 5% of the roll (at least one ballot) plus every vote that only
 * officials vouch for. Including those votes stops officials from faking a margin too wide to dispute.
 */
export const isCloseResult = (
  counted: Judgement & Pick<Certified, 'paper' | 'entered' | 'hands' | 'provisional'>,
  corrections: RollCorrections = { added: [], struck: [] },
): boolean => couldChangeOutcome(counted, closeMarginOf(counted) + countAttestedVotes(counted, corrections));

/** The fewest affected ballots that could change the outcome; undefined if not even all of them could. */
export function fewestBallotsToChangeOutcome(counted: Judgement): number | undefined {
  let low = 1;
  let high = counted.roll;
  if (!couldChangeOutcome(counted, high)) return undefined;
  while (low < high) {
    const middle = Math.floor((low + high) / 2);
    if (couldChangeOutcome(counted, middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
