// What frees a member's ration early: giving the very lot back, or somebody else's word on what arrived.
import { compare, inBaseUnit, isPositive, negated, subtract, type Fold, type Quantity } from '#kernel';
import type { Load } from '#runtime';
import { isTakenFromCommunity, type Holder } from '../lot-state/holder.ts';
import {
  accountStream,
  lotStream,
  type FreedRation,
  type LotId,
  type Passes,
  type TransferId,
} from '../lot-state/lot.events.ts';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import { accountFold, type AccountEvent, type AccountTaking } from './account.events.ts';

interface Origin {
  /** The lot that this one was split from, and who owned it then. Null if it was not. */
  readonly parent?: { readonly lot: LotId; readonly owner: string } | null;
  /** Who gave up its ownership since it was last handed over. */
  readonly givenUpBy?: string | undefined;
}

const originFold: Fold<AnyLotEvent, Origin> = {
  name: 'lot-origin',
  initial: {},
  evolve(origin, { type, data }) {
    if (type === 'LotRegistered' && origin.parent === undefined) return { parent: null };
    if (type === 'LotSplit' && origin.parent === undefined) return { parent: { lot: data.lot, owner: data.owner } };
    if (type === 'OwnershipGivenUp') return { ...origin, givenUpBy: data.person };
    if (type === 'OfferAccepted') return { ...origin, givenUpBy: undefined };
    return origin;
  },
};

/** The taking by which a member got this lot, or the lot that they split it from. */
function loadTakingOfLot(lot: LotId, member: string, load: Load): AccountTaking | undefined {
  const { takings } = load(accountFold, accountStream(member));
  const taking = takings.findLast((one) => one.lot === lot);
  if (taking || takings.length === 0) return taking;
  const { parent } = load(originFold, lotStream(lot));
  return parent?.owner === member ? loadTakingOfLot(parent.lot, member, load) : undefined;
}

const lesserOf = (a: Quantity, b: Quantity): Quantity => inBaseUnit(compare(a, b) < 0 ? a : b);

type Parties = Readonly<Record<'owner' | 'custodian' | 'recipient', Holder>>;

/** The member who gives the lot back: with its ownership, or after having given that up. */
function loadReturner(
  lot: LotId,
  { owner, custodian, recipient }: Parties,
  passes: Passes | undefined,
  load: Load,
): string | undefined {
  if (!isTakenFromCommunity(recipient, 'ownership-and-custody')) return undefined;
  if (owner.kind === 'member') return passes === 'ownership-and-custody' ? owner.id : undefined;
  return custodian.kind === 'member' && load(originFold, lotStream(lot)).givenUpBy === custodian.id
    ? custodian.id
    : undefined;
}

/** The most that this handover can free: what is offered, as far as it arrived of the taking and is not back yet. */
export function loadFreeableRation(
  { lot, quantity: offered }: { readonly lot: LotId; readonly quantity: Quantity },
  parties: Parties,
  passes: Passes | undefined,
  load: Load,
): FreedRation | undefined {
  const party = loadReturner(lot, parties, passes, load);
  const taking = party === undefined ? undefined : loadTakingOfLot(lot, party, load);
  if (party === undefined || !taking) return undefined;
  const most = lesserOf(offered, taking.shortfall ? subtract(taking.quantity, taking.shortfall) : taking.quantity);
  return isPositive(most) ? { party, lot: taking.lot, transfer: taking.transfer, quantity: most, most } : undefined;
}

export const freedByReturn = (freeable: FreedRation, accepted: Quantity): FreedRation => ({
  ...freeable,
  quantity: lesserOf(accepted, freeable.most),
});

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
