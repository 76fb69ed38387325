// Ballots on record and what they add up to: the part of protocol status that moves with every vote.
import { instantOf, msOf } from '#kernel';
import { temporal, type RowsOf } from '#runtime';
import { isConcealed } from '../privacy/secrecy.ts';
import { CHOICES, type Choice } from '../voting/choice.ts';
import type { Tally } from '../voting/result.ts';

export const ballotTables = {
  /** Ballots on record, by `ballotKey`; `vote` is the `voteKey` of its round. What a ballot says is not here while it is sealed, nor ever where it is secret or spoiled. */
  ballot: temporal({ vote: 'text', voter: 'text', choice: 'text?', castAt: 'instant' }, [['vote']]),
  /** Who has voted on paper, by `ballotKey`; `station`: code of the polling station. */
  onPaper: temporal({ vote: 'text', voter: 'text', station: 'text', assisted: 'boolean', markedAt: 'instant' }, [
    ['vote'],
    ['vote', 'station'],
  ]),
  /** What the ballots on record add up to, by `voteKey`. */
  tally: temporal({
    yes: 'integer',
    no: 'integer',
    abstain: 'integer',
    /** Ballots that approve or rank options, and those that cannot be read. */
    marked: 'integer',
    closesAt: 'instant',
    /** Positions of ballots that the log stamped at or after the closing time, by voter. */
    stampedLater: 'json',
  }),
};

type Rows = RowsOf<typeof ballotTables>;

/** A vote on a proposal: each round is one of its own. */
export const voteKey = (proposal: string, round: number): string => (round === 1 ? proposal : `${proposal}.${round}`);

export const ballotKey = (vote: string, voter: string): string => `${vote}/${voter}`;

type StampedLater = Readonly<Record<string, number>>;

interface OnRecord {
  readonly proposal: string;
  readonly round: number;
  readonly voter: string;
}

/** Puts a ballot on record in the place of the one before, or takes it off. */
export function record(
  rows: Rows,
  { proposal, round, voter }: OnRecord,
  cast?: { readonly choice: string; readonly time: number; readonly position: number },
): void {
  const vote = voteKey(proposal, round);
  const key = ballotKey(vote, voter);
  const before = rows.ballot.current(key);
  const tally = rows.tally.current(vote);
  if (!tally) throw new Error(`a ballot on ${proposal}, whose vote never opened`);
  const { yes, no, abstain, marked } = tally;
  const counts = { yes, no, abstain, marked };
  if (before) counts[kindOf(before.choice)] -= 1;
  if (cast) counts[kindOf(cast.choice)] += 1;
  rows.tally.change(vote, { ...counts, ...stamped(tally, voter, cast) });
  if (cast) {
    const row = { vote, voter, choice: isConcealed(cast.choice) ? null : cast.choice, castAt: instantOf(cast.time) };
    if (before) rows.ballot.change(key, row);
    else rows.ballot.open(key, row);
  } else if (before) rows.ballot.close(key);
}

/** No option is named like one of the three. */
const kindOf = (choice: string | null): Choice | 'marked' =>
  (CHOICES as readonly (string | null)[]).includes(choice) ? (choice as Choice) : 'marked';

/** The list of ballots stamped later, where it changes: hardly ever. */
function stamped(
  { closesAt, stampedLater }: { readonly closesAt: string; readonly stampedLater: unknown },
  voter: string,
  cast?: { readonly time: number; readonly position: number },
): { readonly stampedLater?: unknown } {
  const others = stampedLater as StampedLater;
  if (cast && cast.time >= msOf(closesAt)) return { stampedLater: { ...others, [voter]: cast.position } };
  // Asked first, as it is what nearly every ballot finds: looking a voter up in an object makes the text a name for good.
  if (Object.keys(others).length === 0 || !(voter in others)) return {};
  const { [voter]: _, ...left } = others;
  return { stampedLater: left };
}

/** The tally's row of a vote of yes and no, as certification takes it. */
export function tallied(
  row:
    | { readonly yes: number; readonly no: number; readonly abstain: number; readonly stampedLater: unknown }
    | undefined,
): Tally | undefined {
  if (!row) return undefined;
  const { yes, no, abstain, stampedLater } = row;
  return { yes, no, abstain, stampedLater: Object.values(stampedLater as StampedLater).toSorted((a, b) => a - b) };
}
