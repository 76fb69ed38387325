// Turns events into ledger entries, one for each lot affected. Traces, accounts and exports are all built from these
// entries.
import { inBaseUnit, negated, type Quantity, type Unit } from '#kernel';
import type { AnyLotEvent } from '../lot-state/lot.ts';
import { CAUSES, type Cause } from '../lot-state/movement.events.ts';

export const ENTRY_KINDS = [
  ...CAUSES,
  'split',
  'merged',
  'handed-over',
  'entrusted',
  'returned',
  'given-up',
  'moved',
  'packed',
  'unpacked',
] as const;
export type EntryKind = (typeof ENTRY_KINDS)[number];

export const LEDGER_EVENTS = [
  'LotRegistered',
  'LotSplit',
  'LotMerged',
  'QuantityBooked',
  'LotMoved',
  'LotPacked',
  'OfferAccepted',
  'TransferCancelled',
  'CustodyEntrusted',
  'CustodyReturned',
  'OwnershipGivenUp',
] as const;
export type LedgerEvent = Extract<AnyLotEvent, { type: (typeof LEDGER_EVENTS)[number] }>;

/** One event's effect on one lot. Quantities are in the base unit of their dimension. */
export type Entry = EntryOnLot & (ChangedQuantity | SameQuantity);

/** A quantity changes only for a cause, which the accounts have a term for, or between two lots. */
interface ChangedQuantity {
  readonly kind: Cause | 'split' | 'merged';
  /** Negative for a decrease. */
  readonly change: Quantity;
  /** The lot's quantity afterwards, according to the event. */
  readonly balance: Quantity;
}

type SameQuantity = { readonly kind: EntryKind; readonly change?: never; readonly balance?: never };

interface EntryOnLot {
  readonly lot: string;
  readonly owner: string;
  readonly custodian: string;
  readonly otherLot?: string;
  readonly formerOwner?: string;
  readonly formerCustodian?: string;
  /** The log position of the handover that this one cancels. */
  readonly cancels?: number;
  /** The former owner, if the change is what it never passed on after all. */
  readonly keptBy?: string;
}

/** The log position of the entry that the event corrects, if it is a correction. */
export const correctedPositionOf = ({ type, data }: LedgerEvent): number | undefined => {
  if (type === 'LotSplit') return data.neverLeft?.acceptance;
  return 'corrects' in data ? data.corrects : undefined;
};

export const quantityInUnit = (unit: Unit, amount = '0'): Quantity => ({ amount, unit });

const changeAndBalance = (change: Quantity, balance: Quantity) => ({
  change: inBaseUnit(change),
  balance: inBaseUnit(balance),
});

const lotAndParties = ({ lot, owner, custodian }: EntryOnLot) => ({ lot, owner, custodian });

/** A split or merge produces two entries: first for the source lot, then for the receiving lot. */
export function toLedgerEntries({ type, data }: LedgerEvent): readonly Entry[] {
  const { lot } = data;
  switch (type) {
    case 'LotRegistered':
      return [
        { ...lotAndParties(data), kind: data.cause ?? 'intake', ...changeAndBalance(data.quantity, data.quantity) },
      ];
    case 'QuantityBooked':
      return [{ ...lotAndParties(data), kind: data.cause, ...changeAndBalance(data.change, data.left) }];
    case 'LotSplit':
      return [
        {
          ...lotAndParties({ ...data, ...data.neverLeft }),
          ...(data.neverLeft && { keptBy: data.owner }),
          kind: 'split',
          otherLot: data.part,
          ...changeAndBalance(negated(data.quantity), data.left),
        },
        {
          ...lotAndParties(data),
          kind: 'split',
          lot: data.part,
          otherLot: lot,
          ...changeAndBalance(data.quantity, data.quantity),
        },
      ];
    case 'LotMerged':
      return [
        {
          ...lotAndParties(data),
          kind: 'merged',
          otherLot: data.into,
          ...changeAndBalance(negated(data.quantity), quantityInUnit(data.quantity.unit)),
        },
        {
          ...lotAndParties(data),
          kind: 'merged',
          lot: data.into,
          otherLot: lot,
          ...changeAndBalance(data.quantity, data.total),
        },
      ];
    case 'LotMoved':
      return [{ ...lotAndParties(data), kind: 'moved' }];
    case 'LotPacked':
      return [{ ...lotAndParties(data), kind: data.container === null ? 'unpacked' : 'packed' }];
    case 'OfferAccepted': {
      const { owner, to, from, passes } = data;
      const owned = passes === 'ownership-and-custody' && to !== owner ? { owner: to, formerOwner: owner } : { owner };
      return [{ lot, kind: 'handed-over', custodian: to, formerCustodian: from, ...owned }];
    }
    case 'TransferCancelled': {
      const { owner, from: custodian, to, corrects: cancels } = data;
      return [{ lot, kind: 'handed-over', owner, custodian, formerOwner: to, formerCustodian: to, cancels }];
    }
    case 'CustodyEntrusted':
      return [{ lot, kind: 'entrusted', owner: data.owner, custodian: data.community, formerCustodian: data.person }];
    case 'CustodyReturned':
      return [{ lot, kind: 'returned', owner: data.owner, custodian: data.person, formerCustodian: data.community }];
    case 'OwnershipGivenUp':
      return [{ lot, kind: 'given-up', owner: data.community, custodian: data.custodian, formerOwner: data.person }];
  }
}
