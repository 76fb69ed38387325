// Where the material of a protocol or a barrier went since it took effect. What the reader may not see is null.
import type { Materials } from '#governance';
import type { Period, Quantity, Unit } from '#kernel';

export const SOURCES = ['stockAtStart', 'takenIn', 'received', 'made', 'found', 'cameBack', 'otherGains'] as const;
export const PARTS = ['inStock', 'passedOn', 'disposed', 'used', 'lost', 'stolen', 'otherLosses'] as const;
export type Term = (typeof SOURCES)[number] | (typeof PARTS)[number];

/** The stock equation in one unit. `SOURCES` add up to the whole, and so do `PARTS`. */
export interface Whereabouts extends Readonly<Record<Term, string | null>> {
  readonly unit: Unit;
  readonly whole: string;
  /** What the runs that used it disposed of. Some of that may come from their other inputs. */
  readonly rejects: string | null;
  /** A part of `passedOn`. */
  readonly leftAgainst: string | null;
  /** What has left according to reports that wait and to open matters. It still counts as `inStock`. */
  readonly reported: string | null;
  /** Who holds it now, as on the dashboard. Null once the rule has ended. */
  readonly withMembers: string | null;
  readonly withOutsiders: string | null;
}

export interface MaterialAmounts {
  readonly material: string;
  readonly name: string;
  readonly amounts: readonly Quantity[];
}

export interface SinceTheVote extends Period {
  readonly hasEnded: boolean;
  /** Empty for a protocol without an `untouchable` clause. */
  readonly materials: Materials;
  readonly totals: readonly Whereabouts[] | null;
  /** What left against it but is outside the totals: products, and what left under an earlier list of materials. */
  readonly otherBreaches: readonly MaterialAmounts[] | null;
  /** The materials added since that list was proposed of which most went to outsiders. */
  readonly notCovered: readonly MaterialAmounts[] | null;
}
