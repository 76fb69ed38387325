// Shows what members have left of the rations on a lot.
import { isMeasuredLikeRation, rationsIn, type RationBalance, isForCouncil } from '#community';
import { accountsView, readRationBalance, type LotRow } from '#custody';
import { protocolsCovering, protocolStatusView } from '#governance';
import { compare, convert, isPositive, type Quantity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { isCommunityOrFacility, isKeeper } from '../recorded-handovers/handover-options.ts';

/** Returns what a member has left of each ration that would count the lot. Suspended ones are left out. */
export async function loadRationBalances(visit: Visit, lot: LotRow): Promise<(member: string) => RationBalance[]> {
  const protocols = protocolsCovering(await visit.read(protocolStatusView), lot.material, visit.now);
  const rationsOf = (some: typeof protocols) => some.flatMap(({ clauses }) => rationsIn(clauses, lot.material));
  const rations = rationsOf(protocols).filter((ration) => isMeasuredLikeRation(ration, lot));
  // A lot that the members' rations cannot count is refused, whatever the council's would leave.
  const ofMembers = rationsOf(protocols.filter((one) => !isForCouncil(one)));
  const isUncountable = ofMembers.length > 0 && !ofMembers.some((ration) => rations.includes(ration));
  if (rations.length === 0 || isUncountable || !isCommunityOrFacility(visit, lot.owner)) return () => [];
  const tables = await visit.read(accountsView);
  return (member) => rations.map((ration) => readRationBalance(tables, ration, member, visit.now));
}

/** The most of the lot that these balances let a member take now. */
export const mostMemberMayTake = (balances: readonly RationBalance[], { amount, unit }: LotRow): Quantity =>
  balances.reduce((most, { left }) => (compare(left, most) < 0 ? convert(left, unit) : most), { amount, unit });

export function describeRationLeft(visit: Visit, member: string, { left, next }: RationBalance): string {
  const { rations: words } = visit.words.custody;
  const who = { name: visit.capitalisedName(member), isYou: member === visit.viewer.person };
  const now = words.left({ ...who, amount: formatExactQuantity(visit, left) });
  if (!next) return now;
  const later = words.next({ when: visit.say.dayAndTime(next.at), amount: formatExactQuantity(visit, next.left) });
  return `${isPositive(left) ? now : words.usedUp(who)} ${later}`;
}

/** For keepers, adds to each member's name how much they may take, if that is less than the whole lot. */
export async function withRationsLeft(visit: Visit, lot: LotRow, members: readonly Named[]): Promise<readonly Named[]> {
  if (!isKeeper(visit)) return members;
  const balancesOf = await loadRationBalances(visit, lot);
  return members.map(({ id, name }) => {
    const most = mostMemberMayTake(balancesOf(id), lot);
    if (compare(most, lot) === 0) return { id, name };
    return { id, name: visit.words.custody.rations.option({ name, amount: formatExactQuantity(visit, most) }) };
  });
}
