// Loads the state needed to decide on a movement, and checks whether the actor may change a lot.
import { charter, CHARTER_STREAM, memberStream, membership, type Charter, type Membership } from '#community';
import type { Act } from '#kernel';
import type { Load } from '#runtime';
import { actsFor, isInNameOf, loadHolder, type Holder } from '../lot-state/holder.ts';
import { lotStream, type LotId } from '../lot-state/lot.events.ts';
import { lotFold, type HeldLot, type Lot } from '../lot-state/lot.ts';
import { custodyRejections } from '../lot-state/rejections.ts';
import { loadDailyStocks, type DailyStocks } from './daily-stock.ts';
import { movementRejections } from './rejections.ts';

export interface MovementContext {
  readonly charter: Charter;
  /** The actor's membership. */
  readonly membership: Membership;
  readonly lots: readonly Lot[];
  readonly dailyStocks: DailyStocks;
  /** The owners and custodians of those lots, keyed by party id. */
  readonly holders: ReadonlyMap<string, Holder>;
}

/**
 * @param ids Every lot that the command changes, including new ones.
 * @param takenAt The time given for a command that takes from these lots, if it is backdated.
 */
export function loadMovementContext(
  ids: readonly LotId[],
  load: Load,
  { actor }: Act,
  takenAt?: string,
): MovementContext {
  const rules = load(charter, CHARTER_STREAM);
  const lots = ids.map((id) => load(lotFold, lotStream(id)));
  const parties = new Set(lots.flatMap((lot) => (lot.status === 'held' ? [lot.owner, lot.custodian] : [])));
  const holders = new Map([...parties].map((id) => [id, loadHolder(id, rules, load)]));
  const dailyStocks = loadDailyStocks(lots, takenAt, rules, load);
  return { charter: rules, membership: load(membership, memberStream(actor)), lots, dailyStocks, holders };
}

/**
 * A lot cannot change while it is on offer, packed, or in trust for a suspended member.
 * @throws Rejection AlreadyOffered, LotIsPacked, HeldInTrust
 */
export function assertLotUnlocked({ lot, offer, container, trust }: HeldLot): void {
  if (offer) throw custodyRejections.AlreadyOffered({ lot, transfer: offer.transfer });
  if (container !== undefined) throw movementRejections.LotIsPacked({ lot, container });
  if (trust && !trust.ended) throw custodyRejections.HeldInTrust({ lot, for: trust.for });
}

/**
 * Checks that the actor acts for the lot's custodian and that the lot is unlocked. Returns the custodian.
 * @throws Rejection NotTheCustodian, InAnotherName, and those of `assertLotUnlocked`
 */
export function assertMayChangeLot(lot: HeldLot, context: MovementContext & Act): Holder {
  const custodian = context.holders.get(lot.custodian);
  if (!custodian || !actsFor(custodian, { act: context, membership: context.membership }, 'transfers')) {
    throw custodyRejections.NotTheCustodian({ lot: lot.lot });
  }
  if (!isInNameOf(context, custodian)) throw custodyRejections.InAnotherName();
  assertLotUnlocked(lot);
  return custodian;
}
