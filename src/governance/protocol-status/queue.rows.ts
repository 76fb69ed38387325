// The queue of proposals awaiting admission. It holds only each proposer's latest few, so that one person cannot bury
// everyone else's.
import { temporal, json, type ReaderOf, type RowsOf } from '#runtime';

export const queueTables = {
  /** Keyed by ProposalId. */
  queue: temporal({ proposer: 'text' }),
  /** The ids of each proposer's queued proposals, oldest first. Keyed by PersonId. */
  places: temporal({ proposals: json<readonly string[]>() }),
};

const MAX_QUEUED_PER_PROPOSER = 3;

type Rows = RowsOf<typeof queueTables>;

const queuedProposalsOf = (rows: Rows, proposer: string) => rows.places.current(proposer)?.proposals ?? [];

/** Queues a submitted proposal. If its proposer is at the limit, their oldest one drops out. */
export function addToAdmissionQueue(rows: Rows, proposal: string, proposer: string): void {
  const proposals = [...queuedProposalsOf(rows, proposer), proposal];
  for (const oldest of proposals.splice(0, proposals.length - MAX_QUEUED_PER_PROPOSER)) rows.queue.close(oldest);
  rows.places.put(proposer, { proposals });
  rows.queue.open(proposal, { proposer });
}

/** Removes a proposal from the queue, if it is there. */
export function removeFromAdmissionQueue(rows: Rows, proposal: string): void {
  const proposer = rows.queue.current(proposal)?.proposer;
  if (proposer === undefined) return;
  rows.queue.close(proposal);
  rows.places.change(proposer, { proposals: queuedProposalsOf(rows, proposer).filter((one) => one !== proposal) });
}

/** The ids of the queued proposals, newest first. */
export const listAdmissionQueue = ({ queue }: ReaderOf<typeof queueTables>, limit: number): string[] =>
  queue.list({ order: 'newest', limit }).rows.map(({ key }) => key);
