// Which lots a hold covers, and the refusal that they meet. Every step of a movement, every offer and every handover asks here.
import { holdRejections, isHolding, type Charter, type Hold, type HoldSite } from '#community';
import { defined, type Instant, type Rejection } from '#kernel';
import type { HeldLot } from '../lots/lot.ts';

interface Whereabouts {
  readonly place?: string | null;
  readonly location: string;
  readonly custodian: string;
}

interface Moment {
  readonly charter: Charter;
  readonly now: Instant;
}

/** As in a count, a lot without a place is wherever its location says. */
export const liesAt = (lot: Whereabouts, site: HoldSite & { readonly location: string }): boolean =>
  lot.custodian === site.facility || (lot.place ? lot.place === site.place : lot.location === site.location);

/** The holds on a lot: where it lies, and where it was moved to safety from. */
export const holdsOn = (lot: HeldLot, { charter, now }: Moment): readonly Hold[] =>
  charter.status === 'absent'
    ? []
    : (charter.holds ?? []).filter(
        (hold) => isHolding(hold, now) && (lot.movedUnder?.includes(hold.hold) || liesAt(lot, hold)),
      );

/** Names the hold that ends last. undefined if the lot is free. */
export function refusalByHold(lot: HeldLot, moment: Moment): Rejection | undefined {
  const [last] = holdsOn(lot, moment).toSorted((a, b) => b.until.localeCompare(a.until));
  if (!last) return undefined;
  const { hold, location, by, proposal, until } = last;
  return holdRejections.LotOnHold({ lot: lot.lot, hold, location, ...defined({ by, proposal }), until });
}
