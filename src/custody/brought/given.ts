// Works out how much of a load was given to the community. A member who sold her own load has had its price already.
import { isOurPartyInView, type CommunityTables } from '#community';
import { add, isNegative, negated, quantityOf, scaleInProportion, subtract, type Day, type Quantity } from '#kernel';
import type { LedgerTables } from '../ledger/ledger.view.ts';
import type { LoadRow } from './brought.view.ts';

export interface Ownership {
  readonly ledger: LedgerTables;
  readonly people: CommunityTables;
}

const isOurs = ({ people }: Ownership, party: string): boolean => isOurPartyInView(people)(party);

type GivenPart = Quantity & { readonly day: Day | null };

interface Following {
  /** Whether the member's own losses before she gave it are taken off. */
  readonly lessLosses: boolean;
}

/**
 * Follows an amount through its owner's splits and merges, as if each heap were evenly mixed.
 * @param since The log position at which it came into the lot.
 */
function followAmount(
  following: Ownership & Following & { readonly owner: string },
  lot: string,
  since: number,
  amount: Quantity,
): GivenPart[] {
  const given: GivenPart[] = [];
  let left = amount;
  for (const entry of following.ledger.entry.scan({ lot })) {
    if (entry.since <= since) continue;
    if (entry.owner !== following.owner)
      return isOurs(following, entry.owner) ? [...given, { ...left, day: entry.day }] : given;
    const isLoss = following.lessLosses && entry.kind !== 'intake';
    if (!isNegative(entry) || (entry.otherLot === null && !isLoss)) continue;
    const outflow = negated(entry);
    const part = scaleInProportion(left, outflow, add(outflow, { ...outflow, amount: entry.balance }));
    if (entry.otherLot !== null) given.push(...followAmount(following, entry.otherLot, entry.since, part));
    left = subtract(left, part);
  }
  return given;
}

/** The parts of a load that became the community's or a facility's, each with the day on which it did. */
export const listGivenParts = (ownership: Ownership, load: LoadRow, following: Following): GivenPart[] =>
  isOurs(ownership, load.owner)
    ? [load]
    : followAmount({ ...ownership, ...following, owner: load.owner }, load.key, 0, quantityOf(load));

/** Divides a load into what became the community's or a facility's, and the rest. An empty part is left out. */
export function divideLoad(ownership: Ownership, load: LoadRow): Record<'given' | 'kept', LoadRow[]> {
  if (isOurs(ownership, load.owner)) return { given: [load], kept: [] };
  const parts = listGivenParts(ownership, load, { lessLosses: false });
  const given = parts.reduce<Quantity>(add, { amount: '0', unit: load.unit });
  const asLoad = ({ amount }: Quantity) => (amount === '0' ? [] : [{ ...load, amount }]);
  return { given: asLoad(given), kept: asLoad(subtract(load, given)) };
}
