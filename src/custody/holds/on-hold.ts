// Finds the holds that cover a lot, and builds the rejection. Every movement, offer and handover runs this check.
import {
  holdRejections,
  isHoldActive,
  isMember,
  type Charter,
  type Hold,
  type HoldSite,
  type Membership,
} from '#community';
import { defined, SYSTEM_ACTOR, type Act, type Instant, type Rejection } from '#kernel';
import type { HeldLot } from '../lot-state/lot.ts';

interface Whereabouts {
  readonly place?: string | null;
  readonly location: string;
  readonly custodian: string;
}

interface Moment {
  readonly charter: Charter;
  readonly now: Instant;
}

/**
 * Whether a lot is at a hold's site. A lot without a registered place is matched by location name, as in a stock count.
 */
export const isAtHoldSite = (lot: Whereabouts, site: HoldSite & { readonly location: string }): boolean =>
  lot.custodian === site.facility || (lot.place ? lot.place === site.place : lot.location === site.location);

/** The active holds on the lot's current site, and on any site from which it was moved to safety. */
export const activeHoldsOnLot = (lot: HeldLot, { charter, now }: Moment): readonly Hold[] =>
  charter.status === 'absent'
    ? []
    : (charter.holds ?? []).filter(
        (hold) => isHoldActive(hold, now) && (lot.movedUnder?.includes(hold.hold) || isAtHoldSite(lot, hold)),
      );

/**
 * The `LotOnHold` rejection for the hold that ends last, or undefined if the lot is not on hold. Outsiders are not told
 * who ordered it, where, or until when.
 */
export function rejectionIfOnHold(
  lot: HeldLot,
  moment: Moment & Pick<Act, 'actor'> & { readonly membership: Membership },
): Rejection | undefined {
  const [last] = activeHoldsOnLot(lot, moment).toSorted((a, b) => b.until.localeCompare(a.until));
  if (!last) return undefined;
  if (moment.actor !== SYSTEM_ACTOR && !isMember(moment.membership)) return holdRejections.LotOnHold({ lot: lot.lot });
  const { hold, location, by, proposal, until } = last;
  return holdRejections.LotOnHold({ lot: lot.lot, hold, location, ...defined({ by, proposal }), until });
}
