// What frees a member's ration early: giving the very lot back, or somebody else's word on what arrived.
import { compare, dimensionOf, inBaseUnit, isPositive, negated, subtract, type Fold, type Quantity } from '#kernel';
import type { Load } from '#runtime';
import { accountStream, lotStream, type FreedRation, type LotId, type TransferId } from '../lot-state/lot.events.ts';
import type { AnyLotEvent, HeldLot } from '../lot-state/lot.ts';
import { accountFold, type AccountEvent, type AccountTaking } from './account.events.ts';

/** The lot that this one was split from, and who owned it then. Only a stream's first event can say that. */
const originFold: Fold<AnyLotEvent, { readonly lot?: LotId; readonly owner?: string } | null> = {
  name: 'lot-origin',
  initial: null,
  evolve(origin, { type, data }) {
    if (type === 'LotRegistered') return origin ?? {};
    if (type === 'LotSplit') return origin ?? { lot: data.lot, owner: data.owner };
    return origin;
  },
};

/** The taking by which a member got this lot, or the lot that they split it from. */
export function loadTakingOfLot({ lot, owner }: Pick<HeldLot, 'lot' | 'owner'>, load: Load): AccountTaking | undefined {
  const { takings } = load(accountFold, accountStream(owner));
  const taking = takings.findLast((one) => one.lot === lot);
  if (taking || takings.length === 0) return taking;
  const origin = load(originFold, lotStream(lot));
  return origin?.lot !== undefined && origin.owner === owner
    ? loadTakingOfLot({ lot: origin.lot, owner }, load)
    : undefined;
}

/** What is accepted back frees no more than had arrived. */
export function freedByReturn(
  { lot, transfer, quantity, shortfall }: AccountTaking,
  returned: Quantity,
): FreedRation | undefined {
  const kept = shortfall ? subtract(quantity, shortfall) : quantity;
  if (!isPositive(kept) || dimensionOf(kept.unit) !== dimensionOf(returned.unit)) return undefined;
  return { lot, transfer, quantity: compare(returned, kept) < 0 ? inBaseUnit(returned) : kept };
}

/** The event after which a ration counts only what arrived, if it counts more now. */
export function loadShortfallEnd(party: string, transfer: TransferId, load: Load): AccountEvent[] {
  const taking = load(accountFold, accountStream(party)).takings.find((one) => one.transfer === transfer);
  if (!taking?.shortfall) return [];
  return [
    {
      type: 'TakingCorrected',
      data: { party, lot: taking.lot, transfer, change: negated(taking.shortfall), endsShortfall: true },
    },
  ];
}
