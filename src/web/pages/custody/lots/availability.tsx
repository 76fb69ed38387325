// Tells a member whether they may have a lot to keep, how much of it, and whom to ask.
import type { VNode } from 'preact';
import { listActiveHolders } from '#community';
import type { LotRow } from '#custody';
import { protocolStatusView } from '#governance';
import { compare, isPositive, type Quantity } from '#kernel';
import type { StreamCache } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeRationLeft, loadRationBalances, mostMemberMayTake } from '../limits/rations.ts';
import { foreseeTaking } from '#custody/recorded-handovers/foreseen-refusal.ts';
import { isCommunityOrFacility, isKeeper } from '../recorded-handovers/handover-options.ts';

const MAX_KEEPERS_NAMED = 5;

interface Asked {
  readonly visit: Visit;
  readonly row: LotRow;
  readonly isOnHold: boolean;
  readonly folds: Pick<StreamCache, 'load'>;
}

function describeWhomToAsk(visit: Visit): string {
  const { mayITake: words } = visit.words.materials;
  const keepers = listActiveHolders(visit.people, 'keeper');
  if (keepers.length === 0) return words.noKeeper;
  const names = keepers.slice(0, MAX_KEEPERS_NAMED).map((person) => visit.name(person));
  return words.ask({ names: visit.say.list(names.toSorted(), 'disjunction') });
}

/** Why the lot cannot be handed to the member now, whatever the protocols say. */
function whyUnavailable({ visit, row: { owner, custodian, offeredTo, inTrustFor }, isOnHold }: Asked, member: string) {
  const { mayITake: words } = visit.words.materials;
  if (isOnHold) return words.onHold;
  if (!isCommunityOrFacility(visit, owner)) return words.notOurs({ name: visit.name(owner) });
  if (inTrustFor !== null && visit.people.member.get(inTrustFor)?.status === 'suspended')
    return visit.words.materials.offer.inTrust({ who: visit.name(inTrustFor) });
  if (offeredTo !== null) return words.onOffer;
  const isWithinReach = custodian === member || isCommunityOrFacility(visit, custodian);
  return isWithinReach ? undefined : words.elsewhere({ name: visit.name(custodian) });
}

/** The answer if a clause forbids taking this much. */
async function whyForbidden({ visit, row, folds }: Asked, member: string, quantity: Quantity) {
  const { mayITake: words } = visit.words.materials;
  const violations = foreseeTaking({ lot: row.key, to: member, quantity, now: visit.now }, folds);
  const [denial] = violations?.clauses ?? [];
  if (!violations || !denial) return undefined;
  const title = (await visit.read(protocolStatusView)).protocol.get(denial.protocol)?.title ?? denial.protocol;
  const remedies = [...violations.remedies.values()].flat();
  if (remedies.includes('other-measure')) return [words.otherMeasure];
  const needsOnlyPurpose = violations.clauses.length === 1 && remedies.includes('name-purpose');
  return needsOnlyPurpose ? [words.forPurpose({ title }), describeWhomToAsk(visit)] : [words.forbidden({ title })];
}

/** The answer, followed by the sentences that explain it. */
async function answer(asked: Asked, member: string): Promise<readonly string[]> {
  const { visit, row } = asked;
  const { mayITake: words } = visit.words.materials;
  const unavailable = whyUnavailable(asked, member);
  if (unavailable) return [unavailable];
  const balances = (await loadRationBalances(visit, row))(member);
  const left = balances.map((balance) => describeRationLeft(visit, member, balance));
  if (balances.some((balance) => !isPositive(balance.left) && balance.next)) return [words.notNow, ...left];
  const most = mostMemberMayTake(balances, row);
  const yes = compare(most, row) < 0 ? words.upTo({ amount: formatExactQuantity(visit, most) }) : words.all;
  const no = await whyForbidden(asked, member, isPositive(most) ? most : row);
  return no ?? [yes, ...left, describeWhomToAsk(visit)];
}

/** Keepers hand lots out themselves, and a member who is being offered the lot has the offer to answer. */
export async function renderAvailability(asked: Asked): Promise<VNode | undefined> {
  const { visit, row } = asked;
  const { person, member } = visit.viewer;
  if (!member || person === undefined || visit.isPast || isKeeper(visit)) return undefined;
  if (row.amount === '0' || row.owner === person || row.offeredTo === person) return undefined;
  if (!isCommunityOrFacility(visit, row.owner) && visit.people.member.get(row.owner)?.status !== 'member')
    return undefined;
  const [first, ...details] = await answer(asked, person);
  const { title, keepTitle } = visit.words.materials.mayITake;
  return (
    <Section class="no-print" title={row.custodian === person ? keepTitle : title}>
      <p class="big">{first}</p>
      {details.map((text) => (
        <p>{text}</p>
      ))}
    </Section>
  );
}
