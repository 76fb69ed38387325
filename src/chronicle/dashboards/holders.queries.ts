// Who holds each material now, how much of it is lent, and what former members own.
import { communityView, readCommunity } from '#community';
import { loansView, materialCustodyView, materialKey, type MaterialFigures } from '#custody';
import { addAmounts, inBaseUnit, quantityOf, subtractAmounts } from '#kernel';
import type { ReadView } from '#runtime';
import type { MaterialShown } from './dashboard.ts';
import { total } from './shares.ts';
import type { NamedPart } from './since-the-vote.ts';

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

/** What each facility holds, and what each former member owns. It costs by the number of those, and of their lots. */
export async function readNamedParts(
  read: ReadView,
): Promise<(NamedPart & Pick<MaterialFigures, 'material' | 'unit'>)[]> {
  const [custody, { party, member }] = await Promise.all([read(materialCustodyView), read(communityView)]);
  const held = [...custody.holding.scan()]
    .filter(({ custodian }) => party.get(custodian)?.kind === 'facility')
    .map(({ custodian: id, material, amount, unit }) => ({
      partOf: 'withFacilities' as const,
      id,
      material,
      amount,
      unit,
    }));
  const owned = (['left', 'expelled'] as const)
    .flatMap((status) => [...member.scan({ status })])
    .flatMap(({ key }) => [...custody.lot.scan({ owner: key })])
    .map((lot) => ({
      partOf: 'ofFormerMembers' as const,
      id: lot.owner,
      material: lot.material,
      ...inBaseUnit(quantityOf(lot)),
    }));
  return [...held, ...owned];
}
