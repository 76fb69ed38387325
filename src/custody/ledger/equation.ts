// What must hold for every material, owner and dimension: all that came in is either still held or has gone out.
import { add, negated, subtract, type Quantity } from '../../kernel/index.ts';
import { amountIn, type Entry } from './entries.ts';

export const INCOMING = ['intake', 'found', 'received', 'made'] as const;
export const ACCOUNTED = ['held', 'used', 'disposed', 'given', 'lost', 'taken'] as const;
export type Term = (typeof INCOMING)[number] | (typeof ACCOUNTED)[number];

export type Account = Readonly<Record<Term | 'material' | 'owner' | 'unit', string>>;

export interface Posting {
  readonly owner: string;
  readonly material: string;
  readonly term: Term;
  readonly quantity: Quantity;
}

/** What an owner has in one lot, in its base unit. */
export type Holding = Omit<Posting, 'term'>;

export const accountKey = ({ owner, material, quantity }: Holding): string => `${owner} ${material} ${quantity.unit}`;

/** Why an owner has more or less. A correction goes to the term that it corrects, with its sign. Splits and merges post nothing. */
function causes({ kind, owner, formerOwner, change }: Entry, lot: Holding): Posting[] {
  if (formerOwner !== undefined) return [{ ...lot, owner: formerOwner, term: 'given' }, { ...lot, owner, term: 'received' }];
  if (!change) return [];
  const [gain, loss] = [INCOMING.find((term) => term === kind), ACCOUNTED.find((term) => term === kind)];
  if (gain) return [{ ...lot, owner, term: gain, quantity: change }];
  return loss ? [{ ...lot, owner, term: loss, quantity: negated(change) }] : [];
}

/** `held` is taken from the lot before and after the entry, never from the other terms, so the two sides can disagree. */
export function postingsOf(entry: Entry, before: Holding | undefined, after: Holding): Posting[] {
  if (!entry.change && before?.owner === after.owner) return [];
  const released: Posting[] = before ? [{ ...before, term: 'held', quantity: negated(before.quantity) }] : [];
  return [...causes(entry, after), ...released, { ...after, term: 'held' }];
}

const NOTHING: Readonly<Record<Term, string>> = {
  intake: '0', found: '0', received: '0', made: '0', held: '0', used: '0', disposed: '0', given: '0', lost: '0', taken: '0',
};

export function posted(account: Account | undefined, { owner, material, term, quantity }: Posting): Account {
  const before = account ?? { material, owner, unit: quantity.unit, ...NOTHING };
  return { ...before, [term]: add(amountIn(before.unit, before[term]), quantity).amount };
}

export const sumOf = (account: Account, terms: readonly Term[]): Quantity =>
  terms.map((term) => amountIn(account.unit, account[term])).reduce(add);

/** What came in and is not accounted for: zero when it adds up. */
export const differenceOf = (account: Account): Quantity => subtract(sumOf(account, INCOMING), sumOf(account, ACCOUNTED));
