// Compares when something happened with when it was recorded. The two differ for late entries and corrections.
import { instantOf, msOf, type Instant, type Recorded } from '#kernel';

export interface Timing {
  readonly kind: 'late' | 'correction';
  /** For a correction, the date of the entry that it corrects. */
  readonly happenedAt: Instant;
  readonly recordedAt: Instant;
}

/** An entry recorded within an hour of the event does not count as late. */
const LATE_AFTER_MS = 3_600_000;

export const isLate = (happenedAt: Instant, recordedAt: Instant): boolean =>
  msOf(recordedAt) - msOf(happenedAt) > LATE_AFTER_MS;

interface Dated {
  readonly occurredAt?: Instant;
  readonly corrects?: number;
  readonly entry?: number;
}

/**
 * When a late entry or a correction happened, and when it was recorded. Undefined for any other event.
 * @param timeAt Returns the date of the entry at a log position.
 */
export function timingOf({ type, data, time }: Recorded, timeAt: (position: number) => Instant): Timing | undefined {
  const { occurredAt, corrects, entry } = data as Dated;
  const recordedAt = instantOf(time);
  const correctsEntry = type === 'QuantityBooked' || type === 'TransferCancelled';
  const corrected = type === 'CorrectionMade' ? entry : correctsEntry ? corrects : undefined;
  if (corrected !== undefined) return { kind: 'correction', happenedAt: timeAt(corrected), recordedAt };
  return occurredAt !== undefined && isLate(occurredAt, recordedAt)
    ? { kind: 'late', happenedAt: occurredAt, recordedAt }
    : undefined;
}
