// Where the material of a protocol or a barrier went since it took effect. What the reader may not see is null.
import type { Materials } from '#governance';
import { addDays, type Day, type Instant, type Period, type Quantity, type Unit } from '#kernel';
import { coversMaterial } from '#community';

export const SOURCES = [
  'stockAtStart',
  'takenIn',
  'received',
  'made',
  'openingStock',
  'otherFinds',
  'cameBack',
  'otherGains',
] as const;
export const PARTS = ['inStock', 'passedOn', 'disposed', 'used', 'lost', 'stolen', 'otherLosses'] as const;
export type Term = (typeof SOURCES)[number] | (typeof PARTS)[number];

/** The stock equation in one unit. `SOURCES` add up to the whole, and so do `PARTS`. */
export interface Whereabouts extends Readonly<Record<Term, string | null>> {
  readonly unit: Unit;
  readonly whole: string;
  readonly found: string | null;
  /** What the runs that used it disposed of. Some of that may come from their other inputs. */
  readonly rejects: string | null;
  /** A part of `passedOn`. */
  readonly leftAgainst: string | null;
  /** What has left according to reports that wait and to open matters. It still counts as `inStock`. */
  readonly reported: string | null;
  /** Who holds it now, as on the dashboard. Null once the rule has ended. */
  readonly withMembers: string | null;
  readonly withOutsiders: string | null;
  readonly withFacilities: string | null;
  /** What people own who have left. It still counts as `inStock`. */
  readonly ofFormerMembers: string | null;
  /** The last two, by facility and by person. Only for members and auditors. */
  readonly byName: readonly NamedPart[] | null;
}

export interface NamedPart {
  readonly partOf: 'withFacilities' | 'ofFormerMembers';
  readonly id: string;
  readonly amount: string;
}

export interface MaterialAmounts {
  readonly material: string;
  readonly name: string;
  readonly amounts: readonly Quantity[];
}

/** From the moment at which something took effect, until the moment at which it ended. The period has their days. */
export interface TimeInForce extends Period {
  readonly since: Instant;
  readonly until: Instant | null;
}

/** The materials that were covered from the same vote on, and for equally long. */
export interface CoveredGroup extends TimeInForce {
  readonly materials: Materials;
  /** Whether an amendment dropped them, on the last day. */
  readonly isDropped: boolean;
  readonly totals: readonly Whereabouts[];
  /** From the day of the vote's result until it took effect, and what went to outsiders in that time. */
  readonly wait: (Period & { readonly passedOn: readonly Quantity[] }) | null;
}

/** The figures across amendments. `from` is the day on which the rule last came into force. */
export interface SinceFirstCovered extends TimeInForce {
  /** The sums of the groups that were not dropped. */
  readonly totals: readonly Whereabouts[];
  readonly groups: readonly CoveredGroup[];
  /** What left against it but is in no group. */
  readonly otherBreaches: readonly MaterialAmounts[] | null;
  readonly notCovered: readonly MaterialAmounts[];
}

/** The day before a vote first covered a material. Undefined if none has. */
export function findLastDayUncovered(
  groups: readonly Pick<CoveredGroup, 'materials' | 'from' | 'wait'>[],
  material: string,
): Day | undefined {
  const starts = groups.filter((one) => coversMaterial(one, material)).map(({ from, wait }) => wait?.from ?? from);
  const [first] = starts.toSorted();
  return first && addDays(first, -1);
}

/** Its days are those of `sinceFirstCovered`, and are public even if the figures are not. */
export interface SinceTheVote extends Period {
  readonly hasEnded: boolean;
  /** Empty for a protocol without an `untouchable` clause. */
  readonly materials: Materials;
  readonly sinceFirstCovered: SinceFirstCovered | null;
}
