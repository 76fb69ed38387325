// The page for accepting a load: the weighed amount, any refused part with its reason, and where to store it.
import { checkArrivalAmounts } from '#custody/lots/arrival.ts';
import { tolerancePercent } from '#custody/lot-state/tolerance.ts';
import { loanOfLot, type CustodyTables, type LoanTables, type TransferRow } from '#custody';
import { dimensionOf, quantityOf, Rejection } from '#kernel';
import { refusalText } from '#web/refused.tsx';
import { AmountField, formatExactQuantity, toAmountField, unitName } from '#web/kit/amount.tsx';
import { EvidenceUploadField } from '#web/kit/file.tsx';
import { AmountAnswers, fieldErrorOf, Field, PostForm, Select } from '#web/kit/form.tsx';
import { parseAmountIn } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { onBehalfOf } from '../lots/actions.ts';
import { describeOwner } from '../lots/naming.ts';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import { describeLoan } from '../loans/describe-loan.ts';
import { parseArrivalAmounts } from './handovers.form.ts';
import { differenceInWords, giverNameOf, LoadBar, breakDownLoad, offerInWords, type Load } from './load.tsx';
import { WhenField } from '#web/kit/backdate-field.tsx';
import { lotById } from '#custody/material-custody/lots.queries.ts';

export interface ArrivalPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly loans: LoanTables;
  readonly transfer: TransferRow;
  readonly refusal: RefusalExplained | undefined;
}

const MAX_PLACES = 200;

/** Reads a field from a rejected form, or from the query string that the live preview script sends. */
const typedValueOf = ({ refused, query }: Visit, name: string): string | undefined =>
  refused?.typed.get(name) ?? query[name];

/** Previews the effect of accepting the typed amounts, using the same rule as the decider. */
function previewArrival({ visit, transfer }: ArrivalPageProps): {
  readonly load?: Load;
  readonly headline: string;
  readonly effects?: string;
} {
  const { load: words, arrival } = visit.words.custody.handovers;
  const offered = quantityOf(transfer);
  const giver = visit.name(transfer.from);
  // The live preview asks nothing, and takes the usual reading.
  const textOf = (name: string) => {
    const usual = parseAmountIn(offered.unit, visit.query[name] ?? '', visit.say.language);
    return usual ? toAmountField(visit, usual) : typedValueOf(visit, name);
  };
  try {
    const amounts = parseArrivalAmounts(visit, transfer, textOf('arrived'), textOf('refused'));
    const { arrived, refused, difference } = checkArrivalAmounts(offered, amounts);
    const load = breakDownLoad(transfer, arrived.amount, refused?.amount);
    const outcomes = {
      open: words.open({ giver }),
      tolerated: words.tolerated({ percent: tolerancePercent(offered) }),
    };
    const effects = [refused && arrival.goesBack({ giver }), difference && outcomes[difference]]
      .filter(Boolean)
      .join(' ');
    return { load, headline: differenceInWords(visit, load), effects };
  } catch (error) {
    if (!(error instanceof Rejection)) throw error;
    if (visit.refused) return { headline: '' };
    return { headline: error.name === 'MalformedRequest' ? arrival.notANumber : refusalText(visit, error) };
  }
}

function ArrivedAmountField({ visit, transfer }: ArrivalPageProps) {
  const words = visit.words.custody.handovers.arrival;
  const offered = quantityOf(transfer);
  const fault = fieldErrorOf(visit, 'arrived');
  return (
    <div class="load-scale">
      <label for="arrived">{words.amount[dimensionOf(offered.unit)]}</label>
      {fault && <span class="err">{fault}</span>}
      <div>
        <input
          id="arrived"
          name="arrived"
          value={typedValueOf(visit, 'arrived') ?? toAmountField(visit, offered.amount)}
          inputMode="decimal"
          autocomplete="off"
          required
          aria-describedby="arrived-unit"
          aria-invalid={fault ? true : undefined}
        />
        <span id="arrived-unit">{unitName(visit, offered.unit)}</span>
      </div>
    </div>
  );
}

/** The upload field for a photo of the load. Shown only to members, because only members can file evidence. */
function ArrivalPhotoField({ visit, transfer }: ArrivalPageProps) {
  const { show, photo } = visit.words.custody.handovers.arrival;
  return visit.viewer.member ? (
    <EvidenceUploadField visit={visit} label={show({ giver: giverNameOf(visit, transfer) })} camera={photo} />
  ) : null;
}

function RefusedPartFields(seen: ArrivalPageProps) {
  const { visit, transfer } = seen;
  const words = visit.words.custody.handovers.arrival;
  const reasons = [...words.reasons.map((reason) => [reason, reason]), ['', words.other]];
  return (
    <details open={['refused', 'note', 'evidence[]'].some((name) => visit.refused?.typed.get(name))}>
      <summary>{words.refuse}</summary>
      <AmountField visit={visit} name="refused" label={words.refused} unit={transfer.unit} />
      <div class="load-reasons" role="radiogroup" aria-label={words.why}>
        {reasons.map(([value, label]) => (
          <label>
            <input type="radio" name="why" value={value} checked={typedValueOf(visit, 'why') === value} />
            {label}
          </label>
        ))}
      </div>
      <Field visit={visit} name="note" label={words.note({ giver: visit.name(transfer.from) })} />
      <ArrivalPhotoField {...seen} />
    </details>
  );
}

/**
 * The fields for where the load is stored and when it arrived. The place defaults to that of the receiver's newest lot.
 */
function ArrivalPlaceAndTimeFields({ visit, tables, transfer }: ArrivalPageProps) {
  const { to, lot } = transfer;
  const { answer } = visit.words.materials;
  const words = visit.words.custody.handovers.arrival;
  const places = tables.place
    .list({ where: { party: to }, limit: MAX_PLACES })
    .rows.map(({ key, name }) => [key, name] as const);
  const [last] = tables.lot.list({ where: { custodian: to }, order: 'newest', limit: 1 }).rows;
  const hasPlaces = places.length > 0;
  const location = lotById(tables, visit.viewer, lot)?.location;
  const hint = location ? answer.placeHint({ place: location }) : undefined;
  const isOpen = Boolean(typedValueOf(visit, 'when') || (hasPlaces && typedValueOf(visit, 'location')));
  return (
    <>
      <details open={isOpen}>
        <summary>{hasPlaces ? words.earlierOrElsewhere : words.earlier}</summary>
        <WhenField visit={visit} label={words.when} />
        {hasPlaces && <Field visit={visit} name="location" label={words.elsewhere} />}
      </details>
      {hasPlaces ? (
        <Select
          visit={visit}
          name="place"
          label={answer.place}
          hint={hint}
          value={last?.place ?? undefined}
          options={places}
        />
      ) : (
        <Field visit={visit} name="location" label={answer.place} hint={hint} value={last?.location} />
      )}
    </>
  );
}

export function ArrivalPage(seen: ArrivalPageProps) {
  const { visit, tables, transfer, refusal } = seen;
  const { answer } = visit.words.materials;
  const { arrival: words, back } = visit.words.custody.handovers;
  const { load, headline, effects } = previewArrival(seen);
  const loan = loanOfLot(seen.loans, visit.viewer, transfer.lot);
  const labels = {
    arrived: words.amount[dimensionOf(transfer.unit)],
    refused: words.refused,
    note: words.note({ giver: visit.name(transfer.from) }),
    when: words.when,
  };
  return (
    <div class="handover">
      <div class="load-head">
        <h1>{words.title({ giver: giverNameOf(visit, transfer) })}</h1>
        <a href={`/lots/${transfer.lot}`}>{back}</a>
      </div>
      <RefusalNotice visit={visit} refusal={refusal} labels={labels} />
      <PostForm id="arrival" action={`/transfers/${transfer.key}/arrival`} onBehalfOf={onBehalfOf(visit, transfer.to)}>
        <ArrivedAmountField {...seen} />
        <AmountAnswers visit={visit} name="arrived" />
        <p class="load-says">
          {offerInWords(visit, tables, transfer)}{' '}
          <b id="headline" role="status" data-preview>
            {load ? headline : <small class="err">{headline}</small>}
          </b>
        </p>
        <div id="load" data-preview hidden={!visit.refused}>
          {load && <LoadBar visit={visit} material={transfer.material} load={load} />}
        </div>
        <RefusedPartFields {...seen} />
        <ArrivalPlaceAndTimeFields {...seen} />
        <p class="lead">
          {answer.terms({
            giver: visit.name(transfer.from),
            isGiven: transfer.passes !== 'custody',
            ...describeOwner(visit, transfer.owner),
          })}{' '}
          {loan && describeLoan(visit, loan)}{' '}
          <span id="effects" data-preview>
            {effects}
          </span>
        </p>
        <div class="load-go">
          <button class="btn wide tall">
            {answer.accept}{' '}
            <span id="accepted" data-preview hidden>
              {load && formatExactQuantity(visit, load.accepted)}
            </span>
          </button>
        </div>
      </PostForm>
    </div>
  );
}
