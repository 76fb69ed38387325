// Finds bookings that duplicate a correction. The log records both, but readers should see only one line.
import type { Recorded } from '#kernel';

interface CorrectionFields {
  readonly correction?: string;
  readonly lot?: string;
  readonly partOf?: { readonly id: string };
}

/** Maps the position of each booking that merely repeats a correction to that correction's position. */
export function findRepeatedBookings(entries: readonly Recorded[]): ReadonlyMap<number, number> {
  const ofType = (wanted: string) =>
    entries
      .filter(({ type }) => type === wanted)
      .map(({ position, data }) => ({ ...(data as CorrectionFields), position }));
  const corrections = new Map(ofType('CorrectionMade').map((made) => [made.correction, made]));
  return new Map(
    ofType('QuantityBooked').flatMap(({ position, partOf, lot }) => {
      const made = corrections.get(partOf?.id);
      // Keep a booking on another lot, such as the heap that this one was merged into, because it adds information.
      return made && made.lot === lot ? [[position, made.position]] : [];
    }),
  );
}
