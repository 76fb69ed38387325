// A correction is recorded together with the bookings that carry it out. To a reader they are one thing.
import type { Recorded } from '#kernel';

interface Correcting {
  readonly correction?: string;
  readonly lot?: string;
  readonly partOf?: { readonly id: string };
}

/** The positions of bookings that only repeat a correction among these entries, each with that correction's position. */
export function repeatedIn(entries: readonly Recorded[]): ReadonlyMap<number, number> {
  const ofType = (wanted: string) =>
    entries.filter(({ type }) => type === wanted).map(({ position, data }) => ({ ...(data as Correcting), position }));
  const corrections = new Map(ofType('CorrectionMade').map((made) => [made.correction, made]));
  return new Map(
    ofType('QuantityBooked').flatMap(({ position, partOf, lot }) => {
      const made = corrections.get(partOf?.id);
      // A booking on the heap that the lot has gone into says something new.
      return made && made.lot === lot ? [[position, made.position]] : [];
    }),
  );
}
