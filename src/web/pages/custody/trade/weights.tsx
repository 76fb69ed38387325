// The form for the buyer's weights and later prices, on a sale's page.
import { subtract, type Quantity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { PostForm } from '#web/kit/form.tsx';
import type { SaleLine } from '#custody/trade/sales.queries.ts';
import { findUsualCurrency } from './currencies.ts';
import { CurrencyAndTotal, LineFields, PriceFields } from './line-fields.tsx';
import { isSold } from './lines.tsx';
import {
  listTimesSold,
  mayCorrectSale,
  mustWait,
  needsSecondPerson,
  type SaleProps,
  isRecordedForBuyer,
} from './sale.ts';
import { formatPrice, nameLine } from './wording.ts';
import { InPublishedReport } from '#web/kit/published.tsx';

/** What the line would have been accepted with, if this much had arrived. */
export const acceptedWith = ({ amount, refused, unit }: SaleLine, arrived: Quantity | undefined): Quantity =>
  arrived ? subtract(arrived, { amount: refused, unit }) : { amount, unit };

export function WeightsForm(props: SaleProps) {
  const { visit, sales, sale, lines } = props;
  const { weights: words, columns } = visit.words.custody.trade;
  const sold = lines.filter(isSold);
  const isRefused = visit.refused?.typed.has('currency') === true;
  if (!mayCorrectSale(props) || sold.length === 0 || (mustWait(props) && !isRefused)) return null;
  const currency = lines.find(({ value }) => value)?.value?.currency ?? findUsualCurrency(sales);
  return (
    <section class="fold no-print">
      <details open={isRefused}>
        <summary>{words.open}</summary>
        <PostForm id="priced" action={`/sales/${sale}/corrections`}>
          <p class="hint">{words.how}</p>
          {sold.map(({ lot, material, sent, arrived, refused, returned, unit, price }) => {
            const line = { visit, lot, quantity: { amount: arrived ?? sent, unit } };
            const other = price?.currency && price.currency !== currency ? formatPrice(visit, price) : undefined;
            return (
              <fieldset class="field" data-reduced={refused !== '0' || returned !== '0' || undefined}>
                <legend>
                  {nameLine(visit, lines, { lot, material })}, {formatExactQuantity(visit, { amount: sent, unit })}
                </legend>
                <LineFields {...line} label={isRecordedForBuyer(props) ? columns.arrived : columns.correctedTo}>
                  <PriceFields {...line} price={price} currency={currency} hint={other} />
                </LineFields>
              </fieldset>
            );
          })}
          <CurrencyAndTotal visit={visit} currency={currency} />
          <InPublishedReport visit={visit} at={listTimesSold(props)} />
          <p class="consequence">
            {words.shortfall} {needsSecondPerson(props) && words.second}
          </p>
          <div class="acts">
            <button class="btn">{words.act}</button>
          </div>
        </PostForm>
      </details>
    </section>
  );
}
