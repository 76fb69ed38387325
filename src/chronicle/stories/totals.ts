// The totals that stories and reports from before 1.1 were published with. They count entries by when they were
// recorded, and include outside owners' loads. The masses include only material that is measured by weight.
import { communityView, type CommunityTables } from '#community';
import { ledgerView, materialCustodyView } from '#custody';
import { countBlockedOffers, defenceLogView } from '#defence/defence-log';
import { add, ALL_TIME, negated, type Quantity } from '#kernel';
import type { ReadView } from '#runtime';

export const MASSES = ['takenIn', 'made', 'handedOut', 'inStock'] as const;
type Mass = (typeof MASSES)[number];

export const TOTALS = [...MASSES, 'refusals', 'deniedOffers'] as const;

/**
 * Masses in kilograms. `inStock` is the current stock. The others are running totals since the community was founded,
 * so subtract two readings to get a period's figure.
 */
export type Masses = Readonly<Record<Mass, Quantity>>;

interface MaterialTotals extends Masses {
  readonly material: string;
  readonly name: string;
}

export interface Totals extends Masses {
  /** How many requests for material a protocol or a barrier has refused. */
  readonly refusals: number;
  /** How many sales and other offers a protocol or a barrier has refused. */
  readonly deniedOffers: number;
  readonly materials: readonly MaterialTotals[];
}

const kilograms = (amount: string): Quantity => ({ amount, unit: 'KGM' });
const ZERO = kilograms('0');
const NOTHING: Masses = { takenIn: ZERO, made: ZERO, handedOut: ZERO, inStock: ZERO };

/** True for carriers and external parties. Members and facilities belong to the community. */
export const isOutsideParty = ({ party }: CommunityTables, id: string): boolean =>
  (party.get(id)?.kind ?? 'facility') !== 'facility';

/** Does no access control. Check that the charter makes totals public before showing them to a visitor. */
export async function computeTotals(read: ReadView): Promise<Totals> {
  const [people, custody, ledger, defence] = await Promise.all([
    read(communityView),
    read(materialCustodyView),
    read(ledgerView),
    read(defenceLogView),
  ]);
  const sums = new Map<string, Masses>();
  let all = NOTHING;
  const addToTotals = ({ material, unit }: { material: string; unit: string }, mass: Mass, amount: Quantity): void => {
    if (unit !== 'KGM' || amount.amount === '0') return;
    const withAmountAdded = (sum: Masses): Masses => ({ ...sum, [mass]: add(sum[mass], amount) });
    sums.set(material, withAmountAdded(sums.get(material) ?? NOTHING));
    all = withAmountAdded(all);
  };
  for (const account of ledger.account.scan()) {
    addToTotals(account, 'takenIn', kilograms(account.intake));
    addToTotals(account, 'made', kilograms(account.made));
    if (!isOutsideParty(people, account.owner)) continue;
    addToTotals(account, 'handedOut', add(kilograms(account.received), negated(kilograms(account.given))));
  }
  for (const row of custody.stock.scan()) addToTotals(row, 'inStock', kilograms(row.amount));
  for (const row of custody.outside.scan({ claim: 'owned' }))
    addToTotals(row, 'inStock', negated(kilograms(row.amount)));
  return {
    ...all,
    refusals: [...defence.attempts.scan()].reduce((sum, row) => sum + row.all, 0),
    deniedOffers: countBlockedOffers(defence, [ALL_TIME])
      .flat()
      .reduce((sum, { count }) => sum + count, 0),
    materials: [...sums].map(([material, masses]) => ({
      material,
      name: custody.material.get(material)?.name ?? material,
      ...masses,
    })),
  };
}
