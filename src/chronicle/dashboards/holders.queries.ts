// Who holds each material now, and how much of it is lent.
import { communityView, readCommunity } from '#community';
import { loansView, materialCustodyView, materialKey, type MaterialFigures } from '#custody';
import { addAmounts, inBaseUnit, quantityOf, subtractAmounts } from '#kernel';
import type { ReadView } from '#runtime';
import type { MaterialShown } from './dashboard.ts';
import { total } from './shares.ts';

export async function readHolders(
  read: ReadView,
): Promise<(of: Pick<MaterialFigures, 'material' | 'unit'>) => Pick<MaterialShown, 'holders' | 'lent'>> {
  const [custody, loans, people] = await Promise.all([read(materialCustodyView), read(loansView), read(communityView)]);
  const holdings = Map.groupBy([...custody.holding.scan()], materialKey);
  const community = readCommunity(people)?.community;
  const lent = new Map<string, string>();
  for (const loan of loans.loan.scan()) {
    const lot = loan.accepted && !custody.outsider.get(loan.owner) && custody.lot.get(loan.key);
    if (!lot) continue;
    const { amount, unit } = inBaseUnit(quantityOf(lot));
    const key = materialKey({ material: lot.material, unit });
    lent.set(key, addAmounts(lent.get(key) ?? '0', amount));
  }
  return (figures) => {
    const key = materialKey(figures);
    const heldBy = (isHolder: (party: string) => boolean): string =>
      total((holdings.get(key) ?? []).filter(({ custodian }) => isHolder(custodian)).map(({ amount }) => amount));
    const withParties = heldBy(() => true);
    const holders = {
      community: heldBy((party) => party === community),
      facilities: heldBy((party) => party !== community && !custody.outsider.get(party)),
      // The custody view has no totals for individuals, so the members' share is what no party holds.
      members: subtractAmounts(custody.stock.get(key)?.amount ?? '0', withParties),
      outsiders: custody.outside.get(`held ${key}`)?.amount ?? '0',
    };
    return { holders, lent: lent.get(key) ?? '0' };
  };
}
