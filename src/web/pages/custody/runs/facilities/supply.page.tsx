// Supplying a facility: the loads that await acceptance, and the form that moves community stock there.
import { listOpenOffersTo, type LotRow } from '#custody';
import type { FacilityShown } from '#custody/runs';
import { whyFacilityCannotTake } from '#custody/lot-state/facility.ts';
import type { Recipe } from '#custody/runs/balance.ts';
import { massOf, quantityOf, type Quantity, readsCommunity } from '#kernel';
import { describeExactAmount } from '#web/kit/amount.tsx';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { Field, PostForm, Select } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import {
  formatNonBreakingLotNumber,
  materialInSentence,
  describeMaterialAmount,
} from '#web/pages/custody/lots/naming.ts';
import { mayMoveMaterialFor } from '../permissions.ts';
import type { ProductionPageProps } from '../shared.tsx';

type AtFacility = ProductionPageProps & { readonly facility: FacilityShown };

/**
 * How many of the oldest lots to list, and how many of the newest. The oldest matter because a heap keeps its id, so a
 * busy heap is often old.
 */
const LOTS_LISTED = 100;
const MAX_WAITING = 20;

/** Weights are listed and typed in kilograms. */
export const displayQuantityOf = (lot: LotRow): Quantity => massOf(quantityOf(lot)) ?? quantityOf(lot);

export const isUsableAsInput = (lot: LotRow, facility: FacilityShown, recipe: Recipe | undefined): boolean =>
  lot.transfer === null &&
  lot.container === null &&
  !whyFacilityCannotTake(facility, lot.material) &&
  (recipe?.inputs.some(({ material }) => material === lot.material) ?? true);

/** The community's lots that the reader could bring here. */
export function findSupplyLots({ visit, custody, facility }: AtFacility, recipe?: Recipe): LotRow[] {
  const custodian = visit.community?.community;
  if (custodian === undefined || !mayMoveMaterialFor(visit, custodian)) return [];
  const search = { where: { custodian }, limit: LOTS_LISTED };
  const rows = [...custody.lot.list(search).rows, ...custody.lot.list({ ...search, order: 'newest' }).rows];
  return [...new Map(rows.map((row) => [row.key, row])).values()].filter(
    (lot) => lot.inTrustFor === null && isUsableAsInput(lot, facility, recipe),
  );
}

export function BringStockForm({
  lots,
  recipe,
  ...seen
}: AtFacility & { readonly lots: readonly LotRow[]; readonly recipe: Recipe | undefined }) {
  const { visit, custody, facility } = seen;
  const { supply, fields } = visit.words.custody.runs;
  const { earlier, when } = visit.words.custody.handovers.arrival;
  const isEmpty = ({ amount }: LotRow): boolean => amount === '0';
  const formatLotOption = (lot: LotRow): string => {
    const material = materialInSentence(visit, custody, lot.material);
    const held = isEmpty(lot)
      ? `${material}, ${visit.words.custody.intake.nowEmpty}`
      : describeExactAmount(visit, displayQuantityOf(lot), material);
    return `${lot.location}: ${held} (${formatNonBreakingLotNumber(lot.key)})`;
  };
  const options = lots.map((lot) => [lot.key, formatLotOption(lot)] as const);
  const choose = lots.length > 1 ? [['', visit.words.custody.runs.form.choose] as const] : [];
  return (
    <PostForm action={`/facilities/${facility.facility}/supplies`} class="proposing">
      <input type="hidden" name="recipe" value={recipe?.recipe} />
      <Select visit={visit} name="lot" label={fields.lot} options={[...choose, ...options]} required />
      <Field
        visit={visit}
        name="amount"
        label={fields.amount}
        hint={supply.amountHint}
        inputMode="decimal"
        autocomplete="off"
      />
      <BackdateField visit={visit} summary={earlier} label={when} required={lots.some(isEmpty)} />
      <div class="acts">
        <button class="btn">{supply.act}</button>
      </div>
    </PostForm>
  );
}

export function WaitingLoads({ visit, custody, facility: { facility } }: AtFacility) {
  const { supply } = visit.words.custody.runs;
  const mayAnswer = mayMoveMaterialFor(visit, facility);
  const offers = readsCommunity(visit.viewer) || mayAnswer ? listOpenOffersTo(custody, facility, MAX_WAITING) : [];
  if (offers.length === 0) return null;
  return (
    <Section class={mayAnswer ? 'yours' : undefined} title={supply.waiting}>
      <p>{mayAnswer ? supply.waitingHint : supply.whoAccepts}</p>
      <ul class="news">
        {offers.map((offer) => (
          <li>
            <a href={visit.to(`/lots/${offer.lot}`)}>
              {supply.from({ goods: describeMaterialAmount(visit, custody, offer), giver: visit.name(offer.from) })}
            </a>
          </li>
        ))}
      </ul>
    </Section>
  );
}
