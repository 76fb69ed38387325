// A correction is logged both as itself and as a `QuantityBooked` event on the lot. This finds those bookings, so that
// readers see each correction only once.
import type { Recorded } from '#kernel';

interface CorrectionFields {
  readonly correction?: string;
  readonly lot?: string;
  readonly partOf?: { readonly id: string };
}

/** Maps the position of each booking that merely repeats a correction to that correction's position. */
export function findRepeatedBookings(entries: readonly Recorded[]): ReadonlyMap<number, number> {
  const entriesOfType = (wanted: string) =>
    entries
      .filter(({ type }) => type === wanted)
      .map(({ position, data }) => ({ ...(data as CorrectionFields), position }));
  const corrections = new Map(entriesOfType('CorrectionMade').map((made) => [made.correction, made]));
  return new Map(
    entriesOfType('QuantityBooked').flatMap(({ position, partOf, lot }) => {
      const made = corrections.get(partOf?.id);
      // Keep a booking that is on a different lot, because it adds information. That happens if the corrected lot has
      // since been merged into a heap.
      return made && made.lot === lot ? [[position, made.position]] : [];
    }),
  );
}
