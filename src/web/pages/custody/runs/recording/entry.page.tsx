// The forms for recording and correcting a run. A recipe's amounts are only hints: the user types the weighed amounts.
import type { LotRow } from '#custody';
import { NameQuestion } from '#web/kit/name-question.tsx';
import { MAX_LOTS } from '#custody/movements/movement.ts';
import { runRejections } from '#custody/runs/rejections.ts';
import { totalMass, type WeighedLine, type Recipe } from '#custody/runs/balance.ts';
import type { LotLine } from '#custody/runs/recording/run.ts';
import { massOf, quantityOf, UNITS, type Quantity } from '#kernel';
import { AmountField, formatExactQuantity, unitName } from '#web/kit/amount.tsx';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Field, PostForm, Select, SelectOrNew } from '#web/kit/form.tsx';
import type { Named } from '#web/kit/members.ts';
import { CheckedSalesField } from '#web/pages/custody/trade/reached-sales.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { mayEditCatalogue } from '#web/pages/custody/lots/inline-registration.ts';
import { TakeInAtFacilityButton, type FacilityPageProps } from '../facilities/facility.page.tsx';
import { BringStockForm, isUsableAsInput, findSupplyLots, WaitingLoads } from '../facilities/supply.page.tsx';
import { mayMoveMaterialFor } from '../permissions.ts';
import {
  describeAmounts,
  materialOptions,
  isTicked,
  materialName,
  NotAllowedNotice,
  type ProductionPageProps,
} from '../shared.tsx';
import { ExpandableFormLines, isLineFilledIn } from './form-lines.tsx';
import { RejectsFields } from './rejects.tsx';
import type { RunPageProps } from './run.page.tsx';
import { formatLotName } from '#web/pages/custody/lots/naming.ts';
import { InPublishedReport } from '#web/kit/published.tsx';

interface NewRun extends FacilityPageProps, Pick<RunPageProps, 'refusal'> {
  readonly protectedHint: string | undefined;
  readonly catalogue: readonly Named[];
  /** The facility's and the community's. */
  readonly emptied: readonly LotRow[];
}

const LOTS_SHOWN = 3;

function renderRecipeHint(visit: Visit, recipe: Recipe | undefined, amount: Quantity | undefined) {
  if (!recipe || !amount) return null;
  return (
    <p class="hint">
      {visit.words.custody.runs.form.proposes({
        amount: formatExactQuantity(visit, amount),
        input: formatExactQuantity(visit, totalMass(recipe.inputs)),
      })}
    </p>
  );
}

function LossFields({
  visit,
  recipe,
  run,
}: {
  readonly visit: Visit;
  readonly recipe?: Recipe | undefined;
  readonly run?: RunPageProps['run'];
}) {
  const { fields, form } = visit.words.custody.runs;
  const losses = (run ?? recipe)?.losses ?? [];
  const renderLossLine = (at: string, n: number) => (
    <fieldset class="run-line">
      <legend class="unseen">{form.loss({ number: n + 1 })}</legend>
      <Field visit={visit} name={`${at}.name`} label={form.lostAs} value={losses[n]?.name} />
      <AmountField
        visit={visit}
        name={`${at}.amount`}
        label={fields.amount}
        unit="KGM"
        value={run?.losses[n]?.mass.amount}
      />
      {renderRecipeHint(visit, recipe, losses[n]?.mass)}
    </fieldset>
  );
  return <ExpandableFormLines visit={visit} list="losses" known={losses.length} line={renderLossLine} />;
}

function ProductFields({ recipe, protectedHint, ...seen }: NewRun & { readonly recipe: Recipe | undefined }) {
  const { visit } = seen;
  const { fields, form } = visit.words.custody.runs;
  const { intake } = visit.words.custody;
  const materials = [['', form.choose] as const, ...materialOptions(seen)];
  const renderRecipeProductLine = (at: string, { material, quantity }: WeighedLine) => (
    <fieldset class="run-line">
      <legend>
        <b>{materialName(seen, material)}</b>
      </legend>
      <input type="hidden" name={`${at}.material`} value={material} />
      <AmountAndMassFields visit={visit} at={at} like={quantity} />
      {renderRecipeHint(visit, recipe, quantity)}
    </fieldset>
  );
  const renderProductLine = (at: string, n: number) =>
    recipe?.outputs[n] ? (
      renderRecipeProductLine(at, recipe.outputs[n])
    ) : (
      <fieldset class="run-line">
        <legend class="unseen">{form.product({ number: n + 1 })}</legend>
        {mayEditCatalogue(visit) ? (
          <SelectOrNew
            {...{ visit, name: `${at}.material`, label: fields.material, options: materials }}
            other={intake.takeIn.otherMaterial}
            newName={`${at}.name`}
            newLabel={intake.takeIn.itsName}
            publicWhen="always"
          />
        ) : (
          <Select visit={visit} name={`${at}.material`} label={fields.material} options={materials} />
        )}
        {protectedHint && <p class="hint run-new-material">{protectedHint}</p>}
        <Field visit={visit} name={`${at}.amount`} label={fields.amount} inputMode="decimal" autocomplete="off" />
        <Select
          visit={visit}
          name={`${at}.unit`}
          label={fields.unit}
          options={UNITS.map((unit) => [unit, unitName(visit, unit)])}
        />
        <AmountField visit={visit} name={`${at}.mass`} label={fields.mass} unit="KGM" />
        <p class="hint">{form.massHint}</p>
      </fieldset>
    );
  return (
    <ExpandableFormLines visit={visit} list="outputs" known={recipe?.outputs.length ?? 0} line={renderProductLine} />
  );
}

/** An amount field in a fixed unit, plus a weight field if that unit is not a mass. */
function AmountAndMassFields({
  visit,
  at,
  like,
  line,
}: {
  readonly visit: Visit;
  readonly at: string;
  readonly like: Quantity;
  readonly line?: WeighedLine;
}) {
  const { fields } = visit.words.custody.runs;
  return (
    <>
      <input type="hidden" name={`${at}.unit`} value={like.unit} />
      <AmountField
        visit={visit}
        name={`${at}.amount`}
        label={fields.amount}
        unit={like.unit}
        value={line?.quantity.amount}
      />
      {!massOf(like) && (
        <AmountField visit={visit} name={`${at}.mass`} label={fields.mass} unit="KGM" value={line?.mass.amount} />
      )}
    </>
  );
}

function InputLotLine({ lot, ...seen }: ProductionPageProps & { readonly lot: LotRow }) {
  const { visit } = seen;
  const owner = lot.owner !== visit.community?.community && ` · ${visit.name(lot.owner)}`;
  const isEmpty = lot.amount === '0';
  const all = `inputs.${lot.key}.all:boolean`;
  return (
    <fieldset class="run-line">
      <legend>
        <b>{materialName(seen, lot.material)}</b>{' '}
        <span class="soft">
          {formatLotName(visit, lot.key)}
          {owner}
          {isEmpty && ` · ${visit.words.custody.intake.nowEmpty}`}
        </span>
      </legend>
      <AmountAndMassFields visit={visit} at={`inputs.${lot.key}`} like={quantityOf(lot)} />
      {!isEmpty && (
        <label class="tick-box">
          <input type="checkbox" name={all} checked={isTicked(visit, all)} />
          {visit.words.custody.runs.form.all({ amount: formatExactQuantity(visit, lot) })}
        </label>
      )}
    </fieldset>
  );
}

/** Shows the oldest lot of each material. The others are collapsed and grouped by material. */
function InputLotFields({
  lots,
  recipe,
  ...seen
}: ProductionPageProps & { readonly lots: readonly LotRow[]; readonly recipe: Recipe | undefined }) {
  const { visit } = seen;
  const { form, run } = visit.words.custody.runs;
  const oldest = lots.filter((lot) => lots.find(({ material }) => material === lot.material) === lot);
  const shown = lots.length <= LOTS_SHOWN ? lots : oldest.slice(0, recipe?.inputs.length ?? LOTS_SHOWN);
  const others = lots.filter((lot) => !shown.includes(lot));
  const materials = [...new Set(others.map(({ material }) => material))];
  const renderLotLines = (of: readonly LotRow[]) => of.map((lot) => <InputLotLine {...seen} lot={lot} />);
  const renderCollapsedGroup = (title: string, of: readonly LotRow[], content = renderLotLines(of)) => (
    <details open={of.some(({ key }) => isLineFilledIn(visit, `inputs.${key}`))}>
      <summary>
        {title} ({of.length})
      </summary>
      {content}
    </details>
  );
  const renderMaterialGroup = (code: string) =>
    renderCollapsedGroup(
      materialName(seen, code),
      others.filter(({ material }) => material === code),
    );
  return (
    <Section title={run.inputs}>
      <p class="hint">{recipe ? form.takes({ inputs: describeAmounts(seen, recipe.inputs) }) : form.inputsHint}</p>
      {renderLotLines(shown)}
      {others.length > 0 &&
        renderCollapsedGroup(
          form.more.inputs,
          others,
          materials.length > 1 ? materials.map(renderMaterialGroup) : renderLotLines(others),
        )}
    </Section>
  );
}

/** The oldest lots at the facility that can be used as inputs. */
function listUsableInputLots({ custody, facility }: FacilityPageProps, recipe: Recipe | undefined): LotRow[] {
  const lots: LotRow[] = [];
  for (const lot of custody.lot.scan({ custodian: facility.facility }))
    if (isUsableAsInput(lot, facility, recipe) && lots.push(lot) === MAX_LOTS) break;
  return lots;
}

/** The ways to get material to this facility. They are collapsed if it already has usable lots. */
function SupplyOptions({
  recipe,
  isEmpty,
  emptiedStock,
  ...seen
}: FacilityPageProps & {
  readonly recipe: Recipe | undefined;
  readonly isEmpty: boolean;
  readonly emptiedStock: readonly LotRow[];
}) {
  const { refused, query, words } = seen.visit;
  const { form, supply } = words.custody.runs;
  const stock = [...findSupplyLots(seen, recipe), ...emptiedStock];
  const bring = stock.length > 0 && <BringStockForm {...seen} lots={stock} recipe={recipe} />;
  if (!isEmpty)
    return (
      bring && (
        <details open={refused ? refused.typed.has('lot') : query['bring'] !== undefined}>
          <summary>{supply.title}</summary>
          {bring}
        </details>
      )
    );
  return (
    <>
      <p class="big">{form.noLots}</p>
      {bring && <h2>{supply.title}</h2>}
      {bring}
      {seen.visit.viewer.member && <p class="run-new-load">{supply.fromOutside}</p>}
      <p class="acts">
        <TakeInAtFacilityButton {...seen} />
      </p>
    </>
  );
}

/** Emptied heaps are listed only if the keeper asks for them, or has used one in a form that was refused. */
function asksForEmptied(visit: Visit, emptied: readonly LotRow[]): boolean {
  const isUsed = ({ key }: LotRow) => isLineFilledIn(visit, `inputs.${key}`) || visit.refused?.typed.get('lot') === key;
  return visit.query['earlier'] !== undefined || emptied.some(isUsed);
}

export function NewRunPage(seen: NewRun) {
  const {
    visit,
    refusal,
    facility: { facility, name, recipes },
  } = seen;
  const { form, fields } = visit.words.custody.runs;
  const recipe = recipes.find((one) => one.recipe === (visit.refused?.typed.get('recipe') ?? visit.query['recipe']));
  const emptied = seen.emptied.filter((lot) => isUsableAsInput(lot, seen.facility, recipe));
  const isEarlier = asksForEmptied(visit, emptied);
  const { here = [], elsewhere = [] } = Object.groupBy(isEarlier ? emptied : [], ({ custodian }) =>
    custodian === facility ? 'here' : 'elsewhere',
  );
  const lots = [...here, ...listUsableInputLots(seen, recipe)].slice(0, MAX_LOTS);
  const earlierQuery = new URLSearchParams({ earlier: 'yes', ...(recipe && { recipe: recipe.recipe }) });
  const entry = (
    <>
      <WaitingLoads {...seen} />
      <SupplyOptions {...seen} recipe={recipe} isEmpty={lots.length === 0} emptiedStock={elsewhere} />
      {emptied.length > 0 && !isEarlier && (
        <p>
          <a href={`/facilities/${facility}/runs/new?${earlierQuery}`}>{form.fromEmptied}</a>
        </p>
      )}
      {lots.length > 0 && (
        <PostForm action={`/facilities/${facility}/runs`} class="proposing run-form">
          <input type="hidden" name="recipe" value={recipe?.recipe} />
          <InputLotFields {...seen} lots={lots} recipe={recipe} />
          <ProductFields {...seen} recipe={recipe} />
          <NameQuestion visit={visit} />
          <RejectsFields {...seen} />
          <LossFields visit={visit} recipe={recipe} />
          <BackdateField visit={visit} summary={form.earlier} label={fields.when} required={here.length > 0} />
          <div class="acts">
            <button class="btn">{form.act}</button>
          </div>
        </PostForm>
      )}
    </>
  );
  return (
    <>
      <a class="back" href={visit.to(`/facilities/${facility}`)}>
        {name}
      </a>
      <h1>
        {form.title}: <b>{recipe?.name ?? name}</b>
      </h1>
      {!recipe && recipes.length > 0 && (
        <p class="acts">
          {form.byRecipe}
          {recipes.map((one) => (
            <ButtonLink variant="secondary" href={`${visit.path}?recipe=${one.recipe}`}>
              {one.name}
            </ButtonLink>
          ))}
        </p>
      )}
      {refusal}
      {mayMoveMaterialFor(visit, facility) ? (
        entry
      ) : (
        <NotAllowedNotice visit={visit} refusal={runRejections.MayNotRun()} />
      )}
    </>
  );
}

export function RunCorrectionPage(seen: RunPageProps) {
  const { visit, run, refusal } = seen;
  const words = visit.words.custody.runs;
  const renderLotLine = (line: LotLine) => (
    <fieldset class="run-line">
      <legend>
        <b>{materialName(seen, line.material)}</b> <span class="soft">{formatLotName(visit, line.lot)}</span>
      </legend>
      <AmountAndMassFields visit={visit} at={`lots.${line.lot}`} like={line.quantity} line={line} />
    </fieldset>
  );
  return (
    <>
      <a class="back" href={visit.to(`/runs/${run.run}`)}>
        {words.run.title}
      </a>
      <h1>
        <b>{words.correction.title}</b>
      </h1>
      <p class="quote">{words.correction.hint}</p>
      {refusal}
      {seen.sales}
      {!mayMoveMaterialFor(visit, run.facility) ? (
        <NotAllowedNotice visit={visit} refusal={runRejections.MayNotRun()} />
      ) : (
        <PostForm action={`/runs/${run.run}/corrections`} class="proposing run-form">
          <Section title={words.run.inputs}>{run.inputs.map(renderLotLine)}</Section>
          {run.outputs.length > 0 && <Section title={words.run.outputs}>{run.outputs.map(renderLotLine)}</Section>}
          <CheckedSalesField visit={visit} />
          <LossFields visit={visit} run={run} />
          <p class="hint">{words.correction.rejects}</p>
          <Field visit={visit} name="reason" label={words.fields.reason} required />
          <InPublishedReport visit={visit} at={[run.at]} />
          <div class="acts">
            <button class="btn">{words.correction.act}</button>
            <button class="btn line" name="strike:boolean" value="true">
              {words.correction.strike}
            </button>
          </div>
        </PostForm>
      )}
    </>
  );
}
