// Shows what members have left of the rations on a lot.
import { isMeasuredLikeRation, rationsIn, type Ration, type RationBalance } from '#community';
import { accountsView, maySeeRationsOf, readRationBalance, type LotRow } from '#custody';
import { protocolsCovering, protocolStatusView } from '#governance';
import { compare, convert, isPositive, type Quantity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { describeMaterials } from '#web/kit/clause.ts';
import { areManyMembers, searchMembers, type Named } from '#web/kit/members.ts';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { isCommunityOrFacility } from '../../sales/pages/sale-options.ts';

export interface LotRation {
  readonly ration: Ration;
  readonly balanceOf: (member: string) => RationBalance;
}

/** The rations that a member would draw on by taking the lot. Suspended ones are left out. */
export async function loadLotRations(visit: Visit, { owner, material }: LotRow): Promise<LotRation[]> {
  if (!isCommunityOrFacility(visit, owner)) return [];
  const bindings = protocolsCovering(await visit.read(protocolStatusView), material, visit.now, []);
  const rations = bindings.flatMap(({ clauses }) => rationsIn(clauses, material));
  if (rations.length === 0) return [];
  const tables = await visit.read(accountsView);
  return rations.map((ration) => ({
    ration,
    balanceOf: (member) => readRationBalance(tables, ration, member, visit.now),
  }));
}

/** The most of the lot that the rations let a member take now. */
export const mostMemberMayTake = (rations: readonly LotRation[], { amount, unit }: LotRow, member: string): Quantity =>
  rations.reduce<Quantity>(
    (most, { ration, balanceOf }) => {
      if (!isMeasuredLikeRation(ration, most)) return { amount: '0', unit };
      const { left } = balanceOf(member);
      return compare(left, most) < 0 ? convert(left, unit) : most;
    },
    { amount, unit },
  );

export function describeRationLeft(visit: Visit, member: string, { left, next }: RationBalance): string {
  const { rations: words } = visit.words.custody;
  const who = { name: visit.capitalisedName(member), isYou: member === visit.viewer.person };
  return [
    isPositive(left) ? words.left({ ...who, amount: formatExactQuantity(visit, left) }) : words.usedUp(who),
    ...(next
      ? [words.next({ when: visit.say.dayAndTime(next.at), amount: formatExactQuantity(visit, next.left) })]
      : []),
  ].join(' ');
}

/** Adds to each member's name how much they may take, if the reader may know and it is less than the whole lot. */
export async function withRationsLeft(visit: Visit, lot: LotRow, members: readonly Named[]): Promise<Named[]> {
  const rations = await loadLotRations(visit, lot);
  return members.map(({ id, name }) => {
    const most = maySeeRationsOf(visit.viewer, id) ? mostMemberMayTake(rations, lot, id) : lot;
    if (compare(most, lot) === 0) return { id, name };
    return { id, name: visit.words.custody.rations.option({ name, amount: formatExactQuantity(visit, most) }) };
  });
}

/** For keepers. If there are too many members to list, they see each one's ration when they choose a recipient. */
export async function renderRationsOfMembers(visit: Visit, lot: LotRow) {
  const { rations: words } = visit.words.custody;
  const isListed = visit.viewer.roles.includes('keeper') && lot.amount !== '0' && !areManyMembers(visit);
  const rations = isListed ? await loadLotRations(visit, lot) : [];
  const members = rations.length > 0 ? await searchMembers(visit) : [];
  return rations.map(({ ration, balanceOf }) => {
    const takers = members.map(({ id }) => ({ id, ...balanceOf(id) })).filter(({ taken }) => isPositive(taken));
    return (
      <Section class="no-print" title={words.title({ materials: describeMaterials(visit, ration) })}>
        {takers.map((taker) => (
          <p>{describeRationLeft(visit, taker.id, taker)}</p>
        ))}
        {takers.length < members.length && (
          <p>{words.whole({ areOthers: takers.length > 0, amount: formatExactQuantity(visit, ration.quantity) })}</p>
        )}
      </Section>
    );
  });
}
