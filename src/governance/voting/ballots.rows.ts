// The ballot and tally tables of the protocol status projection, which change with every ballot cast.
import { instantOf, msOf } from '#kernel';
import { temporal, type RowsOf } from '#runtime';
import { isConcealed } from './secrecy.ts';
import { CHOICES, type Choice } from '../proposal-state/choice.ts';
import type { Tally } from './result.ts';

export const ballotTables = {
  /**
   * Current ballots, keyed by `ballotKey`. `vote` is the round's `voteKey`. `choice` is null for secret and spoiled
   * ballots, and for sealed ones until they are opened.
   */
  ballot: temporal({ vote: 'text', voter: 'text', choice: 'text?', castAt: 'instant' }, [['vote']]),
  /** The people who voted on paper, keyed by `ballotKey`. `station` is the polling station's code. */
  onPaper: temporal({ vote: 'text', voter: 'text', station: 'text', assisted: 'boolean', markedAt: 'instant' }, [
    ['vote'],
    ['vote', 'station'],
  ]),
  /** The running tally of each vote, keyed by `voteKey`. */
  tally: temporal({
    yes: 'integer',
    no: 'integer',
    abstain: 'integer',
    /**
     * The number of ballots that are not a readable yes, no or abstain: those that approve or rank options, and
     * encrypted ones.
     */
    marked: 'integer',
    closesAt: 'instant',
    /** The log positions of ballots timestamped at or after the closing time, by voter. */
    stampedLater: 'json',
  }),
};

type Rows = RowsOf<typeof ballotTables>;

/** The key of one round of voting on a proposal. */
export const voteKey = (proposal: string, round: number): string => (round === 1 ? proposal : `${proposal}.${round}`);

export const ballotKey = (vote: string, voter: string): string => `${vote}/${voter}`;

type StampedLater = Readonly<Record<string, number>>;

interface BallotRef {
  readonly proposal: string;
  readonly round: number;
  readonly voter: string;
}

/** Stores a voter's ballot, replacing any earlier one, and updates the tally. Without `cast`, removes the ballot. */
export function projectBallot(
  rows: Rows,
  { proposal, round, voter }: BallotRef,
  cast?: { readonly choice: string; readonly time: number; readonly position: number },
): void {
  const vote = voteKey(proposal, round);
  const key = ballotKey(vote, voter);
  const before = rows.ballot.current(key);
  const tally = rows.tally.current(vote);
  if (!tally) throw new Error(`a ballot on ${proposal}, whose vote never opened`);
  const { yes, no, abstain, marked } = tally;
  const counts = { yes, no, abstain, marked };
  if (before) counts[tallyColumnOf(before.choice)] -= 1;
  if (cast) counts[tallyColumnOf(cast.choice)] += 1;
  rows.tally.change(vote, { ...counts, ...updateLateBallots(tally, voter, cast) });
  if (cast) {
    const row = { vote, voter, choice: isConcealed(cast.choice) ? null : cast.choice, castAt: instantOf(cast.time) };
    if (before) rows.ballot.change(key, row);
    else rows.ballot.open(key, row);
  } else if (before) rows.ballot.close(key);
}

/**
 * The tally column for a choice. An election option can never be named yes, no or abstain, so it always goes in
 * `marked`.
 */
const tallyColumnOf = (choice: string | null): Choice | 'marked' =>
  (CHOICES as readonly (string | null)[]).includes(choice) ? (choice as Choice) : 'marked';

/** Returns the update to `stampedLater`, or an empty object if it is unchanged, as it nearly always is. */
function updateLateBallots(
  { closesAt, stampedLater }: { readonly closesAt: string; readonly stampedLater: unknown },
  voter: string,
  cast?: { readonly time: number; readonly position: number },
): { readonly stampedLater?: unknown } {
  const others = stampedLater as StampedLater;
  if (cast && cast.time >= msOf(closesAt)) return { stampedLater: { ...others, [voter]: cast.position } };
  // Check for the usual empty case first: using a voter's id as a property key makes V8 intern the string.
  if (Object.keys(others).length === 0 || !(voter in others)) return {};
  const { [voter]: _, ...left } = others;
  return { stampedLater: left };
}

/** Converts the tally row of a yes/no vote into the form that certification needs. */
export function toTally(
  row:
    | { readonly yes: number; readonly no: number; readonly abstain: number; readonly stampedLater: unknown }
    | undefined,
): Tally | undefined {
  if (!row) return undefined;
  const { yes, no, abstain, stampedLater } = row;
  return { yes, no, abstain, stampedLater: Object.values(stampedLater as StampedLater).toSorted((a, b) => a - b) };
}
