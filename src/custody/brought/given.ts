// Works out how much of a load was given to the community. A member who sold her own load has had its price already.
import { isOurPartyInView, type CommunityTables } from '#community';
import { add, isNegative, negated, quantityOf, scaleInProportion, subtract, type Quantity } from '#kernel';
import type { LedgerTables } from '../ledger/ledger.view.ts';
import type { LoadRow } from './brought.view.ts';

export interface Ownership {
  readonly ledger: LedgerTables;
  readonly people: CommunityTables;
}

const isOurs = ({ people }: Ownership, party: string): boolean => isOurPartyInView(people)(party);

/**
 * Follows an amount through its owner's splits and merges, as if each heap were evenly mixed.
 * @param since The log position at which it came into the lot.
 */
function followAmount(ownership: Ownership, owner: string, lot: string, since: number, amount: Quantity): Quantity {
  let given = { ...amount, amount: '0' };
  let left = amount;
  for (const entry of ownership.ledger.entry.scan({ lot })) {
    if (entry.owner !== owner && entry.since > since) return isOurs(ownership, entry.owner) ? add(given, left) : given;
    if (entry.since <= since || entry.otherLot === null || !isNegative(entry)) continue;
    const outflow = negated(entry);
    const part = scaleInProportion(left, outflow, add(outflow, { ...outflow, amount: entry.balance }));
    given = add(given, followAmount(ownership, owner, entry.otherLot, entry.since, part));
    left = subtract(left, part);
  }
  return given;
}

/** Divides a load into what became the community's or a facility's, and the rest. An empty part is left out. */
export function divideLoad(ownership: Ownership, load: LoadRow): Record<'given' | 'kept', LoadRow[]> {
  if (isOurs(ownership, load.owner)) return { given: [load], kept: [] };
  const given = followAmount(ownership, load.owner, load.key, 0, quantityOf(load));
  const asLoad = ({ amount }: Quantity) => (amount === '0' ? [] : [{ ...load, amount }]);
  return { given: asLoad(given), kept: asLoad(subtract(load, given)) };
}
