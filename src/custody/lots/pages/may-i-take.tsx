// Tells a member whether they may have a lot for their own, how much of it, and whom to ask.
import type { VNode } from 'preact';
import { isMeasuredLikeRation } from '#community';
import type { LotRow } from '#custody';
import { protocolStatusView } from '#governance';
import { compare, isPositive, type Quantity } from '#kernel';
import type { StreamCache } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { describeRationLeft, loadLotRations, mostMemberMayTake } from '../../limits/pages/rations.tsx';
import { foreseeTaking } from '../../sales/foreseen-refusal.ts';
import { isCommunityOrFacility, isKeeper } from '../../sales/pages/sale-options.ts';

const MAX_KEEPERS_NAMED = 5;

interface Asked {
  readonly visit: Visit;
  readonly row: LotRow;
  readonly isOnHold: boolean;
  readonly folds: Pick<StreamCache, 'load'>;
}

function describeWhomToAsk(visit: Visit): string {
  const { mayITake: words } = visit.words.materials;
  const keepers = [...visit.people.role.scan({ role: 'keeper' })].filter(({ resting }) => !resting);
  if (keepers.length === 0) return words.noKeeper;
  const names = keepers.slice(0, MAX_KEEPERS_NAMED).map(({ person }) => visit.name(person));
  return words.ask({ names: visit.say.list(names.toSorted(), 'disjunction') });
}

/** Why the lot cannot be handed to the member now, whatever the protocols say. */
function whyUnavailable({ visit, row: { owner, custodian, offeredTo }, isOnHold }: Asked, member: string) {
  const { mayITake: words } = visit.words.materials;
  if (isOnHold) return words.onHold;
  if (!isCommunityOrFacility(visit, owner)) return words.notOurs({ name: visit.name(owner) });
  if (offeredTo !== null) return words.onOffer;
  const isWithinReach = custodian === member || isCommunityOrFacility(visit, custodian);
  return isWithinReach ? undefined : words.elsewhere({ name: visit.name(custodian) });
}

/** The answer if a clause other than a ration stands in the way. */
async function whyForbidden({ visit, row, folds }: Asked, member: string, quantity: Quantity) {
  const { mayITake: words } = visit.words.materials;
  const violations = foreseeTaking({ lot: row.key, to: member, quantity, now: visit.now }, folds);
  const [denial] = violations?.clauses ?? [];
  if (!violations || !denial) return undefined;
  const title = (await visit.read(protocolStatusView)).protocol.get(denial.protocol)?.title ?? denial.protocol;
  const needsOnlyPurpose =
    violations.clauses.length === 1 && [...violations.remedies.values()].some((ways) => ways.includes('name-purpose'));
  return needsOnlyPurpose ? [words.forPurpose({ title }), describeWhomToAsk(visit)] : [words.forbidden({ title })];
}

/** The answer, followed by the sentences that explain it. */
async function answer(asked: Asked, member: string): Promise<readonly string[]> {
  const { visit, row } = asked;
  const { mayITake: words } = visit.words.materials;
  const unavailable = whyUnavailable(asked, member);
  if (unavailable) return [unavailable];
  const rations = await loadLotRations(visit, row);
  if (rations.some(({ ration }) => !isMeasuredLikeRation(ration, row))) return [words.otherMeasure];
  const most = mostMemberMayTake(rations, row, member);
  const balances = rations.map(({ balanceOf }) => describeRationLeft(visit, member, balanceOf(member)));
  if (!isPositive(most)) return [words.notNow, ...balances];
  const yes = compare(most, row) < 0 ? words.upTo({ amount: formatExactQuantity(visit, most) }) : words.all;
  return (await whyForbidden(asked, member, most)) ?? [yes, ...balances, describeWhomToAsk(visit)];
}

/** Keepers hand lots out themselves, and a member who is being offered the lot has the offer to answer. */
export async function renderMayITake(asked: Asked): Promise<VNode | undefined> {
  const { visit, row } = asked;
  const { person, member } = visit.viewer;
  if (!member || person === undefined || visit.isPast || isKeeper(visit)) return undefined;
  if (row.amount === '0' || row.owner === person || row.offeredTo === person) return undefined;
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
