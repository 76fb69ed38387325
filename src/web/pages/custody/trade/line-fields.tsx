// The fields that the forms for selling and for correcting share.
import type { ComponentChildren } from 'preact';
import { convert, type Quantity } from '#kernel';
import { formatExactNumber, formatExactQuantity, toAmountField, unitName } from '#web/kit/amount.tsx';
import { Field, Select } from '#web/kit/form.tsx';
import type { Visit } from '#web/visit.ts';
import { RefusalNotice } from '../enforcement/refusal.page.tsx';
import type { RefusalExplained } from '../enforcement/refusal.ts';
import { formatLotName } from '../lots/naming.ts';
import { basesFor, valueAt, type Price } from '#custody/trade/price.ts';
import { findLocalCurrency, listCurrencies } from './currencies.ts';
import { fieldOf, joinPriceFields, typedIn, typedOnLine, type PricedLine, type FiguresToCheck } from './lines.form.ts';
import { describePrice, materialNameOf } from './wording.ts';

interface LineProps {
  readonly visit: Visit;
  readonly lot: string;
  /** What the line comes to if no amount is typed. */
  readonly quantity: Quantity;
}

const NUMBER = { inputMode: 'decimal', autocomplete: 'off', enterKeyHint: 'next' } as const;

type FieldsProps = LineProps & { readonly label: string; readonly children?: ComponentChildren };

/** A line's fields. The script reads the attributes, to show its value while it is typed. */
export const LineFields = ({ visit, lot, quantity, label, children }: FieldsProps) => (
  <div class="line-fields" data-lot={lot} data-amount={quantity.amount} data-unit={quantity.unit}>
    {quantity.unit === 'H87' && quantity.amount === '1' ? (
      <input type="hidden" name={fieldOf(lot, 'amount')} />
    ) : (
      <Field
        visit={visit}
        name={fieldOf(lot, 'amount')}
        label={`${label} (${unitName(visit, quantity.unit)})`}
        value={typedOnLine(visit, lot, 'amount')}
        placeholder={formatExactNumber(visit, quantity.amount)}
        {...NUMBER}
      />
    )}
    {children}
  </div>
);

interface ChoiceProps {
  readonly lot: string;
  readonly isChosen: boolean;
  readonly title: string;
  readonly detail: string;
  readonly children: ComponentChildren;
}

/** A line that can be ticked. Its fields show only then. */
export const LineChoice = ({ lot, isChosen, title, detail, children }: ChoiceProps) => (
  <div class="sale-line" role="group" aria-label={title}>
    <input type="checkbox" id={`line-${lot}`} name={fieldOf(lot, 'chosen')} checked={isChosen} />
    <label for={`line-${lot}`}>
      <b>{title}</b> <span class="hint">{detail}</span>
    </label>
    {children}
  </div>
);

/** Writes 2.1 as `2.10`. */
export const toPriceField = (visit: Visit, { amount }: Pick<Price, 'amount'>): string =>
  toAmountField(visit, amount.replace(/\.\d$/, '$&0'));

interface PriceProps extends LineProps {
  readonly price: Price | null | undefined;
  readonly currency: string | undefined;
  readonly hint?: string | undefined;
}

export function PriceFields({ visit, lot, quantity: { unit }, price, currency, hint }: PriceProps) {
  const { price: words, columns } = visit.words.custody.trade;
  const bases = basesFor(unit);
  const amount = price ? toPriceField(visit, price) : '';
  const per = price?.currency ? price.per : (bases.find((one) => one === unit) ?? bases[0]);
  const typed = (field: 'price' | 'per' | 'shown') => typedIn(visit, fieldOf(lot, field));
  return (
    <>
      <Field
        visit={visit}
        name={fieldOf(lot, 'price')}
        label={columns.price}
        value={typed('price') ?? amount}
        {...NUMBER}
      />
      <div class="per" role="radiogroup" aria-label={columns.basis}>
        {bases.map((one) => (
          <label class="tick-box option">
            <input
              type="radio"
              name={fieldOf(lot, 'per')}
              value={one}
              checked={one === (typed('per') ?? per)}
              data-factor={one === 'line' ? undefined : convert({ amount: '1', unit }, one).amount}
            />
            {words.per[one]}
          </label>
        ))}
      </div>
      <input
        type="hidden"
        name={fieldOf(lot, 'shown')}
        value={typed('shown') ?? joinPriceFields([amount, per, currency])}
      />
      <span class="hint">{hint}</span>
      <output />
    </>
  );
}

/** The currency, which is folded away once there has been a price, and the total that the script fills in. */
export function CurrencyAndTotal({ visit, currency }: Pick<PriceProps, 'visit' | 'currency'>) {
  const { price: words, columns } = visit.words.custody.trade;
  const value = typedIn(visit, 'currency') ?? currency ?? findLocalCurrency(visit);
  const options = [['', visit.words.materials.offer.choose] as const, ...listCurrencies(visit, value)];
  const field = (
    <Select
      visit={visit}
      name="currency"
      label={columns.currency}
      hint={currency ? undefined : words.currencyHint}
      value={value}
      options={options}
    />
  );
  return (
    <>
      {currency === undefined ? (
        field
      ) : (
        <details class="load-earlier" open={value !== currency}>
          <summary>{words.otherCurrency({ currency })}</summary>
          {field}
        </details>
      )}
      <p
        class="sale-total"
        id="total"
        data-locale={visit.say.locale}
        data-unread={words.unread}
        data-partial={words.partial}
        hidden
      >
        {columns.total} <output />
      </p>
    </>
  );
}

function FigureCheck({ visit, lines, checked }: FiguresToCheck & { readonly visit: Visit }) {
  const words = visit.words.custody.trade.price;
  return (
    <div class="yours" role="alert" tabindex={-1} id="mend" autofocus>
      <h2>{words.check}</h2>
      {lines.map((line) => (
        <p>
          <b>{`${materialNameOf(visit, line)}, ${formatExactQuantity(visit, line.quantity)}.`}</b>{' '}
          {describePrice(visit, { price: line.price ?? null, value: valueAt(line.price, line.quantity) ?? null })}
        </p>
      ))}
      <p>{words.notRecordedYet}</p>
      <input type="hidden" form="priced" name="checked" value={checked} />
    </div>
  );
}

interface RefusalProps {
  readonly visit: Visit;
  readonly refusal: RefusalExplained | undefined;
  readonly lines: readonly Pick<PricedLine, 'lot' | 'material'>[];
}

export function RefusedLine({ visit, refusal, lines }: RefusalProps) {
  const refused = lines.find(({ lot }) => lot === visit.refused?.rejection.details['lot']);
  if (!refused || refusal?.isExpulsion) return null;
  const line = { material: materialNameOf(visit, refused), lot: formatLotName(visit, refused.lot) };
  return <p class="err">{visit.words.custody.trade.refusedLine(line)}</p>;
}

/** Says why a form was not recorded, and for which line. The form with prices must have the id `priced`. */
export function LinesRefusal({ visit, refusal, lines }: RefusalProps) {
  const { name, details = {} } = visit.refused?.rejection ?? {};
  const { trade, sales, intake } = visit.words.custody;
  if (name === 'FigureInDoubt') return <FigureCheck visit={visit} {...(details as unknown as FiguresToCheck)} />;
  const ofLines = lines.flatMap((line) =>
    (['amount', 'sent', 'price', 'per'] as const).map((field) => [
      fieldOf(line.lot, field),
      materialNameOf(visit, line),
    ]),
  );
  const labels = {
    to: sales.sale.to,
    newParty: sales.sale.name,
    amount: sales.amount,
    when: sales.when,
    currency: trade.columns.currency,
    reason: trade.cancel.why,
    explanation: intake.left.why,
  };
  return (
    <>
      <RefusedLine visit={visit} refusal={refusal} lines={lines} />
      <RefusalNotice visit={visit} refusal={refusal} labels={{ ...labels, ...Object.fromEntries(ofLines) }} />
    </>
  );
}
