// The queue of proposals that wait to be admitted. Only the last few of each proposer stand in it, so that nobody hides from stewards what others wait for.
import { temporal, type ReaderOf, type RowsOf } from '#runtime';

export const queueTables = {
  /** By ProposalId. */
  queue: temporal({ proposer: 'text' }),
  /** By PersonId: ProposalIds of the proposer's that stand in it, the oldest first. */
  places: temporal({ proposals: 'json' }),
};

const MOST_PLACES = 3;

type Rows = RowsOf<typeof queueTables>;

const placesOf = (rows: Rows, proposer: string) =>
  (rows.places.current(proposer)?.proposals ?? []) as readonly string[];

/** A proposal is submitted; the oldest of as many as have a place makes room for it. */
export function queuesUp(rows: Rows, proposal: string, proposer: string): void {
  const proposals = [...placesOf(rows, proposer), proposal];
  if (proposals.length > MOST_PLACES) rows.queue.close(proposals.shift() as string);
  if (rows.places.current(proposer)) rows.places.change(proposer, { proposals });
  else rows.places.open(proposer, { proposals });
  rows.queue.open(proposal, { proposer });
}

/** It waits no more, whether it had a place or not. */
export function leavesQueue(rows: Rows, proposal: string): void {
  const proposer = rows.queue.current(proposal)?.proposer;
  if (proposer === undefined) return;
  rows.queue.close(proposal);
  rows.places.change(proposer, { proposals: placesOf(rows, proposer).filter((one) => one !== proposal) });
}

/** ProposalIds in the queue, newest first. */
export const queued = ({ queue }: ReaderOf<typeof queueTables>, limit: number): string[] =>
  queue.list({ order: 'newest', limit }).rows.map(({ key }) => key);
