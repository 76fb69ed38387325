// The form that asks for an amount to share out. It only reads, so it is sent with GET.
import type { Period } from '#kernel';
import { runInSteps } from '#runtime';
import { AsOfField } from '#web/kit/as-of-field.tsx';
import { Field, Radios, Select } from '#web/kit/form.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { parseChoice } from '#web/kit/query.ts';
import { parseAmount } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { correctionsView } from '../../corrections/index.ts';
import { productionView } from '../../runs/index.ts';
import { decimalsOf, roundProduct, type Money } from '../../trade/money.ts';
import { findUsualCurrency, listCurrencies } from '../../trade/pages/currencies.ts';
import { formatAmounts, formatMoney } from '../../trade/pages/wording.ts';
import { CURRENCIES } from '../../trade/price.ts';
import { readSoldLines } from '../../trade/sales.queries.ts';
import { salesView } from '../../trade/sales.view.ts';
import { sumSales } from '../../trade/totals.ts';
import { canBeShared, SHARING_METHODS, type SharingTerms } from '../sharing.queries.ts';
import { describeWhen } from './amounts.ts';

export interface TypedTerms {
  readonly terms?: SharingTerms;
  readonly fault?: string;
}

/** Without thousands separators, so that it is easy to edit. */
const toFieldValue = ({ say }: Visit, { amount, currency }: Money): string =>
  roundProduct([amount], decimalsOf(currency)).replace('.', say.decimal(0.5).charAt(1));

/** Empty unless the form was sent. */
export function readTypedTerms(visit: Visit): TypedTerms {
  const { query, words, say } = visit;
  const { amount: typed, currency = '' } = query;
  if (typed === undefined) return {};
  if (!CURRENCIES.includes(currency))
    return { fault: `${words.custody.trade.columns.currency}: ${words.faults.missing}` };
  const method = parseChoice(visit, 'method', SHARING_METHODS) ?? 'weight';
  const terms = { amount: parseAmount(typed, say.language) ?? '', currency, method };
  if (canBeShared(terms)) return { terms };
  const example = toFieldValue(visit, { amount: '1234.5', currency });
  return { fault: words.custody.brought.sharing.wrongAmount({ example }) };
}

async function hasWaitingCorrections(visit: Visit): Promise<boolean> {
  const entries = (await visit.read(correctionsView)).correction.list({ where: { state: 'waiting' }, limit: 1 }).rows;
  const sales = (await visit.read(salesView)).waiting.list({ limit: 1 }).rows;
  const runs = (await visit.read(productionView)).run.list({ where: { needsSecond: true } }).rows;
  return entries.length + sales.length > 0 || runs.some(({ waiting }) => waiting);
}

/** What the period's sales fetched, as on the Sales tab. */
export async function loadProceeds(visit: Visit, period: Period) {
  const sales = await visit.read(salesView);
  const { total, withoutPrice } = sumSales(await runInSteps(readSoldLines(sales, visit.viewer, { period })));
  const usual = findUsualCurrency(sales);
  const suggested = total.find(({ currency }) => currency === usual) ?? total[0];
  const mayChange = await hasWaitingCorrections(visit);
  return { total, withoutPrice, suggested, currency: suggested?.currency ?? usual, mayChange };
}

export interface SharingFormProps {
  readonly visit: Visit;
  readonly period: Period;
  readonly proceeds: Awaited<ReturnType<typeof loadProceeds>>;
  readonly sharing?: SharingTerms | undefined;
  readonly fault?: string | undefined;
}

function Fetched({ visit, period, proceeds: { total, withoutPrice } }: SharingFormProps) {
  const { report } = visit.words.custody.trade;
  const when = describeWhen(visit, period);
  return (
    <p>
      <Phrase
        of={
          total.length > 0 ? report.fetched({ when, total: formatMoney(visit, ...total) }) : report.noPrices({ when })
        }
      />{' '}
      {withoutPrice.length > 0 && report.unpriced({ amount: formatAmounts(visit, withoutPrice) })}
    </p>
  );
}

export function SharingForm(props: SharingFormProps) {
  const { visit, period, proceeds, sharing, fault } = props;
  const { query, say } = visit;
  const { brought, trade } = visit.words.custody;
  const { sharing: words } = brought;
  const money = sharing ?? proceeds.suggested;
  const currency = query['currency'] ?? proceeds.currency;
  return (
    <section class="fold sharing-form no-print">
      <details open={fault !== undefined}>
        <summary>{sharing ? words.change : words.open}</summary>
        <form action="/brought">
          <AsOfField visit={visit} />
          <input type="hidden" name="from" value={period.from} />
          <input type="hidden" name="to" value={period.to} />
          <Fetched {...props} />
          {fault && (
            <p class="wrong" role="alert" id="mend" tabindex={-1} autofocus>
              {fault}
            </p>
          )}
          <Field
            visit={visit}
            name="amount"
            label={words.amount}
            value={query['amount'] ?? (money && toFieldValue(visit, money))}
            inputMode="decimal"
            autocomplete="off"
            required
          />
          <Select
            visit={visit}
            name="currency"
            label={trade.columns.currency}
            value={currency}
            options={[['', visit.words.materials.offer.choose], ...listCurrencies(say.locale, currency)]}
            required
          />
          <Radios
            visit={visit}
            name="method"
            label={words.method}
            value={query['method'] ?? 'weight'}
            options={SHARING_METHODS.map((method) => [method, words.methods[method]])}
          />
          <p class="consequence">{words.notStored}</p>
          <div class="acts">
            <button class="btn">{words.submit}</button>
          </div>
        </form>
      </details>
    </section>
  );
}
