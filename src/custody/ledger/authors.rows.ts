// A correction is booked by whoever confirms it. Its bookings do not name its author, but an earlier event of the same
// command does.
import type { Recorded } from '#kernel';
import { temporal, type RowsOf } from '#runtime';

export const authorTables = {
  /** Keyed by the id of the command that books the correction. */
  author: temporal({ person: 'text', reason: 'text?' }),
};

type Rows = RowsOf<typeof authorTables>;

interface Correcting extends Pick<Recorded, 'commandId'> {
  readonly data: { readonly reason?: string } & ({ readonly proposedBy: string } | { readonly by: string });
}

/** A command's first such event counts. A sale's correction is followed by one for each of its lines. */
export function noteAuthor({ commandId, data }: Correcting, { author }: Rows): void {
  if (author.current(commandId)) return;
  const person = 'by' in data ? data.by : data.proposedBy;
  author.open(commandId, { person, reason: data.reason ?? null });
}

/** The author is null unless a second person confirmed. */
export function readAuthor({ author }: Rows, { commandId, actor }: Recorded) {
  const { person = actor, reason = null } = author.current(commandId) ?? {};
  return { proposedBy: person === actor ? null : person, reason };
}
