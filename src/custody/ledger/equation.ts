// The ledger's balance equation. For each material, owner and dimension, the amount that came in equals the amount
// still held plus the amount that went out.
import { add, negated, subtract, type Quantity, type Unit } from '#kernel';
import { quantityInUnit, type Entry } from './entries.ts';
import type { FormerOwner } from './lineage.ts';

export const INCOMING = ['intake', 'found', 'received', 'made'] as const;
export const ACCOUNTED = ['held', 'used', 'disposed', 'given', 'lost', 'taken'] as const;
export type Term = (typeof INCOMING)[number] | (typeof ACCOUNTED)[number];

export type LedgerAccount = Readonly<Record<Term | 'material' | 'owner', string> & { unit: Unit }>;

/** The amount that an owner has in one lot, in the base unit. */
export interface AccountBalance {
  readonly owner: string;
  readonly material: string;
  readonly quantity: Quantity;
}

export interface Posting extends AccountBalance {
  readonly term: Term;
  /** Who it was `given` to, or `received` from. */
  readonly otherOwner?: string;
  /** For a correction, the log position of the handover that passed on the wrong amount. */
  readonly passedOnAt?: number;
}

export const accountKey = ({ owner, material, quantity }: AccountBalance): string =>
  `${owner} ${material} ${quantity.unit}`;

const ownershipTransferPostings = (what: Omit<Posting, 'term'>, from: string, to: string): Posting[] => [
  { ...what, owner: from, term: 'given', otherOwner: to },
  { ...what, owner: to, term: 'received', otherOwner: from },
];

/**
 * The postings that explain why an owner has more or less material. Splits and merges post nothing.
 * A correction is posted to whoever owned the lot at the corrected entry. It is then posted as given and received from
 * each former owner (`givers`) to the next, ending with the current owner. A cancelled handover is no return: it takes
 * back what was posted as given and received.
 */
function postingsExplainingChange(
  { kind, owner, formerOwner, change, cancels, keptBy }: Entry,
  lot: AccountBalance,
  givers: readonly FormerOwner[],
): Posting[] {
  if (formerOwner !== undefined && cancels !== undefined)
    return ownershipTransferPostings({ ...lot, quantity: negated(lot.quantity) }, owner, formerOwner);
  if (formerOwner !== undefined) return ownershipTransferPostings(lot, formerOwner, owner);
  if (change && keptBy !== undefined && keptBy !== owner)
    return ownershipTransferPostings({ ...lot, quantity: change }, keptBy, owner);
  if (!change || kind === 'split' || kind === 'merged') return [];
  const changed = { ...lot, owner: givers[0]?.owner ?? owner, quantity: change };
  const passed = givers.flatMap((giver, n) =>
    ownershipTransferPostings({ ...changed, passedOnAt: giver.until }, giver.owner, givers[n + 1]?.owner ?? owner),
  );
  const isGain = INCOMING.some((term) => term === kind);
  return [{ ...changed, term: kind, quantity: isGain ? change : negated(change) }, ...passed];
}

/**
 * All postings for a ledger entry. The `held` term comes from the lot's state before and after the entry, not from the
 * other terms, so that the equation can reveal errors.
 */
export function postingsOf(
  entry: Entry,
  before: AccountBalance | undefined,
  after: AccountBalance,
  givers: readonly FormerOwner[],
): Posting[] {
  if (!entry.change && before?.owner === after.owner) return [];
  const released: Posting[] = before ? [{ ...before, term: 'held', quantity: negated(before.quantity) }] : [];
  return [...postingsExplainingChange(entry, after, givers), ...released, { ...after, term: 'held' }];
}

const ZERO_TERMS: Readonly<Record<Term, string>> = {
  intake: '0',
  found: '0',
  received: '0',
  made: '0',
  held: '0',
  used: '0',
  disposed: '0',
  given: '0',
  lost: '0',
  taken: '0',
};

export function applyPosting(
  account: LedgerAccount | undefined,
  { owner, material, term, quantity }: Posting,
): LedgerAccount {
  const before = account ?? { material, owner, unit: quantity.unit, ...ZERO_TERMS };
  return { ...before, [term]: add(quantityInUnit(before.unit, before[term]), quantity).amount };
}

export const sumAccountTerms = (account: LedgerAccount, terms: readonly Term[]): Quantity =>
  terms.map((term) => quantityInUnit(account.unit, account[term])).reduce(add);

/** The amount that came in but is not accounted for. Zero when the account balances. */
export const unaccountedQuantityOf = (account: LedgerAccount): Quantity =>
  subtract(sumAccountTerms(account, INCOMING), sumAccountTerms(account, ACCOUNTED));
