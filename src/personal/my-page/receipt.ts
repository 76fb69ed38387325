// Builds the statement that a receipt signs. Only the person who made a log entry can get a receipt for it.
import type { LogReader } from '#event-log';
import { instantOf } from '#kernel';
import type { Statement } from '#history/proofs';

/** The statement to sign for a log entry. Undefined unless this person made the entry. */
export function buildReceiptStatement(
  log: Pick<LogReader, 'readAll' | 'chainAt'>,
  community: string,
  position: number,
  person: string,
): Statement | undefined {
  const entry = log.readAll(position - 1, 1)[0];
  const hash = log.chainAt(position);
  if (entry?.position !== position || entry.void || entry.metadata.actor !== person || hash === undefined)
    return undefined;
  return { format: 'biolithic-receipt-1', community, position, hash, time: instantOf(entry.time) };
}
