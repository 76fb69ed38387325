// The run's form for sorting one heap. It asks only for weights, and lists the products of earlier runs.
import type { VNode } from 'preact';
import { inBaseUnit, quantityOf } from '#kernel';
import { listActiveHolders } from '#community';
import type { LotRow } from '#custody';
import { mayEditCatalogue } from '#web/pages/custody/lots/inline-registration.ts';
import { formatLotName, materialInSentence } from '#web/pages/custody/lots/naming.ts';
import { ActionButton } from '#web/kit/action-button.tsx';
import { AmountField, describeExactAmount, formatExactQuantity } from '#web/kit/amount.tsx';
import { BackdateField } from '#web/kit/backdate-field.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { PostForm, Select, SelectOrNew } from '#web/kit/form.tsx';
import type { Named } from '#web/kit/members.ts';
import { NameQuestion } from '#web/kit/name-question.tsx';
import { Section } from '#web/kit/section.tsx';
import type { FacilityShown } from '#custody/runs';
import { runRejections } from '#custody/runs/rejections.ts';
import { displayQuantityOf } from '../facilities/supply.page.tsx';
import { ExpandableFormLines } from '../recording/form-lines.tsx';
import { findRejectsMaterial, RejectsFields } from '../recording/rejects.tsx';
import { isTicked, NotAllowedNotice, type ProductionPageProps } from '../shared.tsx';
import { isSortable, maySort, sortingPath } from './sorting.ts';

interface Props extends ProductionPageProps {
  readonly lot: LotRow;
  /** Whether a refused form has already brought this lot to the facility. */
  readonly isBrought: boolean;
  /** Whether the lot is on offer to a facility, because a protocol asks for somebody else. */
  readonly isOnItsWay: boolean;
  readonly facilities: readonly FacilityShown[];
  readonly lastFacility: string | undefined;
  readonly usualProducts: readonly string[];
  readonly facilityToAdd: string | undefined;
  readonly catalogue: readonly Named[];
  readonly protectedHint: string | undefined;
  readonly refusal: VNode | null;
}

/** How many empty lines the first sorting starts with. */
const FIRST_LINES = 3;

function SortedProducts({ visit, lot, catalogue, usualProducts, protectedHint }: Props) {
  const { runs, intake } = visit.words.custody;
  const usual = catalogue.filter(({ id }) => usualProducts.includes(id));
  const listed = [lot.material, findRejectsMaterial(visit, catalogue).id, ...usualProducts];
  const others = catalogue.filter(({ id }) => !listed.includes(id)).map(({ id, name }) => [id, name] as const);
  const options = [['', runs.form.choose] as const, ...others];
  const renderUsualLine = (at: string, { id, name }: Named) => (
    <div class="sorted-line">
      <input type="hidden" name={`${at}.material`} value={id} />
      <AmountField visit={visit} name={`${at}.amount`} label={name} unit="KGM" />
    </div>
  );
  const renderOpenLine = (at: string, number: number) => {
    const choice = { visit, name: `${at}.material`, label: runs.fields.material, options };
    const naming = { other: intake.takeIn.otherMaterial, newName: `${at}.name`, newLabel: intake.takeIn.itsName };
    return (
      <fieldset class="run-line">
        <legend class="unseen">{runs.form.product({ number })}</legend>
        {mayEditCatalogue(visit) ? <SelectOrNew {...choice} {...naming} publicWhen="always" /> : <Select {...choice} />}
        <AmountField visit={visit} name={`${at}.amount`} label={runs.fields.mass} unit="KGM" />
        {protectedHint && <p class="hint run-new-material">{protectedHint}</p>}
      </fieldset>
    );
  };
  const renderLine = (at: string, n: number) => {
    // In a refused form, each weight stays with its material, even if the usual products have changed since.
    const typed = visit.refused?.typed.get(`${at}.material`);
    const product = typed === undefined ? usual[n] : usual.find(({ id }) => id === typed);
    return product ? renderUsualLine(at, product) : renderOpenLine(at, n + 1);
  };
  return <ExpandableFormLines visit={visit} list="outputs" known={usual.length || FIRST_LINES} line={renderLine} />;
}

function SortedAmount({ visit, lot, facilities, lastFacility }: Props) {
  const { sorting, fields, form, run } = visit.words.custody.runs;
  const options = facilities.map(({ facility, name }) => [facility, name] as const);
  return (
    <Section title={run.inputs}>
      <p class="hint">{sorting.amountHint}</p>
      <div class="run-line">
        <AmountField visit={visit} name="amount" label={fields.mass} unit="KGM" />
        <input type="hidden" name="stock" value={inBaseUnit(quantityOf(lot)).amount} />
        {lot.amount !== '0' && (
          <label class="tick-box">
            <input type="checkbox" name="all:boolean" checked={isTicked(visit, 'all:boolean')} />
            {form.all({ amount: formatExactQuantity(visit, displayQuantityOf(lot)) })}
          </label>
        )}
      </div>
      {options.length > 1 ? (
        <Select visit={visit} name="facility" label={sorting.where} options={options} value={lastFacility} />
      ) : (
        <input type="hidden" name="facility" value={facilities[0]?.facility} />
      )}
    </Section>
  );
}

function SortingForm(props: Props) {
  const { visit, lot } = props;
  const { form, sorting } = visit.words.custody.runs;
  return (
    <PostForm action={sortingPath(lot.key)} class="proposing run-form sorting-form">
      <NameQuestion visit={visit} />
      <SortedProducts {...props} />
      <RejectsFields {...props} />
      <SortedAmount {...props} />
      <BackdateField visit={visit} summary={sorting.earlier} label={sorting.when} required={lot.amount === '0'} />
      <div class="acts">
        <button class="btn">{form.act}</button>
      </div>
    </PostForm>
  );
}

function NoFacility({ visit, lot, facilityToAdd }: Props) {
  const { sorting, facilities } = visit.words.custody.runs;
  const stewards = listActiveHolders(visit.people, 'steward').map((person) => visit.name(person));
  const action = facilityToAdd ? (
    <ActionButton action={`${sortingPath(lot.key)}/facility`}>{sorting.add({ name: facilityToAdd })}</ActionButton>
  ) : (
    <ButtonLink href="/facilities">{facilities.title}</ButtonLink>
  );
  return (
    <>
      <p class="big">{sorting.noFacility}</p>
      {visit.actsAs('steward') ? (
        <div class="acts">{action}</div>
      ) : (
        <p>{sorting.askSteward({ names: visit.say.list(stewards, 'disjunction') })}</p>
      )}
    </>
  );
}

function NextStep(props: Props) {
  const { visit, lot, isOnItsWay, facilities } = props;
  if (!isOnItsWay && !isSortable(visit, lot)) return <p class="big">{visit.words.custody.runs.sorting.notSortable}</p>;
  if (facilities.length === 0 && !visit.isPast) return <NoFacility {...props} />;
  if (!maySort(visit, lot)) return <NotAllowedNotice visit={visit} refusal={runRejections.MayNotRun()} />;
  return <SortingForm {...props} />;
}

export function SortingPage(props: Props) {
  const { visit, custody, lot, isBrought, isOnItsWay, refusal } = props;
  const { sorting } = visit.words.custody.runs;
  const goods = describeExactAmount(visit, displayQuantityOf(lot), materialInSentence(visit, custody, lot.material));
  return (
    <>
      <a class="back" href={visit.to(`/lots/${lot.key}`)}>
        {formatLotName(visit, lot.key)}
      </a>
      <h1>
        {sorting.title}: <b>{goods}</b>
      </h1>
      {isOnItsWay ? (
        <p class="yours" role="alert">
          {sorting.awaitsAcceptance}
        </p>
      ) : (
        refusal
      )}
      {isBrought && !isOnItsWay && <p>{sorting.brought}</p>}
      <NextStep {...props} />
    </>
  );
}
