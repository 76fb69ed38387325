// Ballots and running tallies, as rows of the protocol status view. They change with every ballot cast.
import { instantOf, msOf } from '#kernel';
import { temporal, json, nullable, type RowsOf, type Projection, type Row } from '#runtime';
import { isConcealed } from './secrecy.ts';
import { isChoice, type Choice } from '../proposal-state/choice.ts';
import type { Tally } from './result.ts';
import type { BallotEvent } from './ballot.events.ts';
import type { EntryEvent, MarkEvent } from './paper-mark.ts';
import type { UnsealingEvent } from '../privacy/unsealing.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import type { tables } from '../protocol-status/protocol-status.tables.ts';
import { voteKey, ballotKey } from './vote-key.ts';

export const ballotTables = {
  /**
   * Current ballots, keyed by `ballotKey`. `vote` is the round's `voteKey`. `choice` is null for secret and spoiled
   * ballots, and for sealed ones until they are opened. `enteredBy` names the two stewards who entered the ballot
   * of a member without a sign-in.
   */
  ballot: temporal(
    { vote: 'text', voter: 'text', choice: 'text?', castAt: 'instant', enteredBy: nullable(json<readonly string[]>()) },
    [['vote']],
  ),
  /** Ballots that one steward has entered and a second has yet to confirm, keyed by `ballotKey`. */
  unconfirmedBallot: temporal({ vote: 'text', voter: 'text', choice: 'text', steward: 'text' }, [['vote']]),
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
    /** How many of all these ballots were entered by stewards. */
    entered: 'integer',
    closesAt: 'instant',
    /** The log positions of ballots timestamped at or after the closing time, by voter. */
    stampedLater: json<Readonly<Record<string, number>>>(),
  }),
};

type Rows = RowsOf<typeof ballotTables>;

type TallyRow = Row<typeof ballotTables.tally.columns>;

interface BallotRef {
  readonly proposal: string;
  readonly round: number;
  readonly voter: string;
  readonly enteredBy?: readonly string[];
}

function closeUnconfirmedBallot({ unconfirmedBallot }: Rows, { proposal, round, voter }: BallotRef): void {
  const key = ballotKey(voteKey(proposal, round), voter);
  if (unconfirmedBallot.current(key)) unconfirmedBallot.close(key);
}

/** Stores a voter's ballot, replacing any earlier one, and updates the tally. Without `cast`, removes the ballot. */
function projectBallot(
  rows: Rows,
  { proposal, round, voter, enteredBy }: BallotRef,
  cast?: { readonly choice: string; readonly time: number; readonly position: number },
): void {
  const vote = voteKey(proposal, round);
  const key = ballotKey(vote, voter);
  const before = rows.ballot.current(key);
  const tally = rows.tally.require(vote);
  const { yes, no, abstain, marked, entered } = tally;
  const counts = { yes, no, abstain, marked, entered };
  if (before) counts[tallyColumnOf(before.choice)] -= 1;
  if (cast) counts[tallyColumnOf(cast.choice)] += 1;
  if (before?.enteredBy) counts.entered -= 1;
  if (enteredBy) counts.entered += 1;
  rows.tally.change(vote, { ...counts, ...updateLateBallots(tally, voter, cast) });
  if (cast) {
    const choice = isConcealed(cast.choice) ? null : cast.choice;
    rows.ballot.put(key, { vote, voter, choice, castAt: instantOf(cast.time), enteredBy: enteredBy ?? null });
  } else if (before) rows.ballot.close(key);
}

/**
 * The tally column for a choice. An election option can never be named yes, no or abstain, so it always goes in
 * `marked`.
 */
const tallyColumnOf = (choice: string | null): Choice | 'marked' => (isChoice(choice) ? choice : 'marked');

/** Returns the update to `stampedLater`, or an empty object if it is unchanged, as it nearly always is. */
function updateLateBallots(
  { closesAt, stampedLater: others }: TallyRow,
  voter: string,
  cast?: { readonly time: number; readonly position: number },
): Partial<TallyRow> {
  if (cast && cast.time >= msOf(closesAt)) return { stampedLater: { ...others, [voter]: cast.position } };
  // Check for the usual empty case first: using a voter's id as a property key makes V8 intern the string.
  if (Object.keys(others).length === 0 || !(voter in others)) return {};
  const { [voter]: _, ...left } = others;
  return { stampedLater: left };
}

const openTally = (rows: Rows, vote: string, closesAt: string): void =>
  rows.tally.open(vote, { yes: 0, no: 0, abstain: 0, marked: 0, entered: 0, closesAt, stampedLater: {} });

export const ballotProjection: Projection<
  ProposalEvent | BallotEvent | MarkEvent | EntryEvent | UnsealingEvent,
  typeof tables
> = {
  VotingOpened: ({ data: { proposal, closesAt } }, rows) =>
    openTally(rows, voteKey(proposal, rows.proposal.require(proposal).round), closesAt),
  OverrideVotingOpened: ({ data: { proposal, round, closesAt } }, rows) =>
    openTally(rows, voteKey(proposal, round), closesAt),
  BallotCast({ data, time, position }, rows) {
    projectBallot(rows, data, { choice: data.choice, time, position });
    if (data.enteredBy) closeUnconfirmedBallot(rows, data);
  },
  BallotEntered({ data: { proposal, round, voter, choice, steward } }, { unconfirmedBallot }) {
    const vote = voteKey(proposal, round);
    unconfirmedBallot.put(ballotKey(vote, voter), { vote, voter, choice, steward });
  },
  BallotWithdrawn: ({ data }, rows) => projectBallot(rows, data),
  // Ballots that were late are no longer late under the new closing time.
  VotingExtended: ({ data: { proposal, closesAt } }, rows) =>
    rows.tally.change(voteKey(proposal, rows.proposal.require(proposal).round), { closesAt, stampedLater: {} }),
  VoterMarked({ data: { proposal, round, voter, station, assisted = false }, time }, rows) {
    const vote = voteKey(proposal, round);
    rows.onPaper.open(ballotKey(vote, voter), { vote, voter, station, assisted, markedAt: instantOf(time) });
    closeUnconfirmedBallot(rows, { proposal, round, voter });
  },
  VoterMarkStruck: ({ data: { proposal, round, voter } }, rows) =>
    rows.onPaper.close(ballotKey(voteKey(proposal, round), voter)),
  BallotsUnsealed({ data: { proposal, round, ballots } }, rows) {
    for (const { voter, choice = null } of ballots)
      if (choice !== null) rows.ballot.change(ballotKey(voteKey(proposal, round), voter), { choice });
  },
};

/** Converts the tally row of a yes/no vote into the form that certification needs. */
export function toTally(row: TallyRow | undefined): Tally | undefined {
  if (!row) return undefined;
  const { yes, no, abstain, stampedLater } = row;
  return { yes, no, abstain, stampedLater: Object.values(stampedLater).toSorted((a, b) => a - b) };
}
