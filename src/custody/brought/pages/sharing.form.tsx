// The form that asks for an amount to share out. It only reads, so it is sent with GET.
import { malformedField } from '#http';
import { type Period, Rejection } from '#kernel';
import { runInSteps } from '#runtime';
import { readEach } from '#web/kit/all-faults.ts';
import { AsOfField } from '#web/kit/as-of-field.tsx';
import { describeProblem, Field, type FieldProblem, problemsOf, Radios, Select } from '#web/kit/form.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { parseChoice } from '#web/kit/query.ts';
import { marksOfCurrency, parseAmount, splitAmount } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { correctionsView } from '../../corrections/index.ts';
import { productionView } from '../../runs/index.ts';
import { decimalsOf, roundProduct, type Money } from '../../trade/money.ts';
import { findLocalCurrency, findUsualCurrency, listCurrencies } from '../../trade/pages/currencies.ts';
import { toPriceField } from '../../trade/pages/line-fields.tsx';
import { parseTypedPrice } from '../../trade/pages/lines.form.ts';
import { formatAmounts, formatMoney, materialNameOf, sortByMaterial } from '../../trade/pages/wording.ts';
import { CURRENCIES } from '../../trade/price.ts';
import { readSoldLines } from '../../trade/sales.queries.ts';
import { salesView } from '../../trade/sales.view.ts';
import { sumSales } from '../../trade/totals.ts';
import { canBeShared, type Prices, SHARING_METHODS, type SharingTerms } from '../sharing.queries.ts';
import { findUsualPrices, roundPrice } from '../usual-prices.ts';
import { describeWhen } from './amounts.ts';

type Proceeds = Awaited<ReturnType<typeof loadProceeds>>;

const priceFieldOf = (material: string): string => `price.${material}`;

/** Without thousands separators, so that it is easy to edit. */
const toFieldValue = ({ say }: Visit, { amount, currency }: Money): string =>
  roundProduct([amount], decimalsOf(currency)).replace('.', say.decimal(0.5).charAt(1));

/** A price that was left as suggested is not passed on, so that the exact average is used. */
function readTypedPrices(visit: Visit, { materials, usualPrices }: Proceeds, currency: string): Prices {
  const changed = readEach(materials, (material) => {
    const typed = visit.query[priceFieldOf(material)]?.trim();
    if (!typed) throw malformedField(material, 'a price is missing', 'noPrice');
    const price = roundPrice(parseTypedPrice(visit, material, typed, { currency, per: 'KGM' }));
    const usual = usualPrices.get(material);
    return usual !== undefined && roundPrice(usual) === price ? [] : [[material, price] as const];
  });
  return Object.fromEntries(changed.flat());
}

/** Has neither terms nor faults unless the form was sent. */
export function readTypedTerms(visit: Visit, proceeds: Proceeds): { terms?: SharingTerms; faults: string[] } {
  const { query, words, say } = visit;
  const { sharing } = words.custody.brought;
  const { amount: typed, currency = '' } = query;
  if (typed === undefined) return { faults: [] };
  if (!CURRENCIES.includes(currency))
    return { faults: [`${words.custody.trade.columns.currency}: ${words.faults.missing}`] };
  const method = parseChoice(visit, 'method', SHARING_METHODS) ?? 'weight';
  const own = marksOfCurrency(currency, say.language);
  const terms = { amount: parseAmount(typed, say.language, own) ?? '', currency, method };
  const { foreign: mark } = splitAmount(typed, own);
  const example = toFieldValue(visit, { amount: '1234.5', currency });
  const why = mark ? words.form.foreignMark({ mark, own: currency }) : sharing.wrongAmount({ example });
  const faults = canBeShared(terms) ? [] : [`${sharing.amount}: ${why}`];
  try {
    const prices = method === 'value' ? readTypedPrices(visit, proceeds, currency) : undefined;
    return faults.length > 0 ? { faults } : { terms: { ...terms, prices }, faults };
  } catch (error) {
    if (!(error instanceof Rejection)) throw error;
    const describe = (one: FieldProblem) =>
      `${materialNameOf(visit, { material: one.property })}: ${describeProblem(visit, one)}`;
    return { faults: [...faults, ...problemsOf(error).map(describe)] };
  }
}

async function hasWaitingCorrections(visit: Visit): Promise<boolean> {
  const entries = (await visit.read(correctionsView)).correction.list({ where: { state: 'waiting' }, limit: 1 }).rows;
  const sales = (await visit.read(salesView)).waiting.list({ limit: 1 }).rows;
  const runs = (await visit.read(productionView)).run.list({ where: { needsSecond: true } }).rows;
  return entries.length + sales.length > 0 || runs.some(({ waiting }) => waiting);
}

/** What the period's sales fetched, as on the Sales tab, and the prices of the materials that members brought. */
export async function loadProceeds(visit: Visit, period: Period, materials: readonly string[]) {
  const sales = await visit.read(salesView);
  const { total, withoutPrice } = sumSales(await runInSteps(readSoldLines(sales, visit.viewer, { period })));
  const usual = findUsualCurrency(sales);
  const suggested = total.find(({ currency }) => currency === usual) ?? total[0];
  const mayChange = await hasWaitingCorrections(visit);
  const currency = visit.query['currency'] ?? suggested?.currency ?? usual ?? findLocalCurrency(visit) ?? '';
  const usualPrices = await runInSteps(findUsualPrices(sales, visit.viewer, { period, currency, materials }));
  return { total, withoutPrice, suggested, currency, mayChange, materials, usualPrices };
}

export interface SharingFormProps {
  readonly visit: Visit;
  readonly period: Period;
  readonly proceeds: Proceeds;
  readonly sharing?: SharingTerms | undefined;
  readonly faults: readonly string[];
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

function MaterialPrices({ visit, sharing, proceeds: { materials, usualPrices } }: SharingFormProps) {
  const words = visit.words.custody.brought.sharing;
  const rows = materials.map((material) => ({ material }));
  const stated = new Map([...usualPrices, ...Object.entries(sharing?.prices ?? {})]);
  return (
    <fieldset class="field share-prices">
      <legend>{words.prices}</legend>
      <span class="hint">{words.pricesHint}</span>
      {sortByMaterial(visit, rows).map((row) => {
        const name = priceFieldOf(row.material);
        const price = stated.get(row.material);
        return (
          <Field
            visit={visit}
            name={name}
            label={materialNameOf(visit, row)}
            hint={price === undefined ? words.noPrice : undefined}
            value={visit.query[name] ?? (price && toPriceField(visit, { amount: roundPrice(price) }))}
            inputMode="decimal"
            autocomplete="off"
          />
        );
      })}
    </fieldset>
  );
}

export function SharingForm(props: SharingFormProps) {
  const { visit, period, proceeds, sharing, faults } = props;
  const { query } = visit;
  const { brought, trade } = visit.words.custody;
  const { sharing: words } = brought;
  const money = sharing ?? proceeds.suggested;
  const { currency } = proceeds;
  return (
    <section class="fold sharing-form no-print">
      <details open={faults.length > 0}>
        <summary>{sharing ? words.change : words.open}</summary>
        <form action="/brought">
          <AsOfField visit={visit} />
          <input type="hidden" name="from" value={period.from} />
          <input type="hidden" name="to" value={period.to} />
          <Fetched {...props} />
          {faults.length > 0 && (
            <div class="wrong" role="alert" id="mend" tabindex={-1} autofocus>
              {faults.map((fault) => (
                <p>{fault}</p>
              ))}
            </div>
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
            options={[['', visit.words.materials.offer.choose], ...listCurrencies(visit, currency)]}
            required
          />
          <Radios
            visit={visit}
            name="method"
            label={words.method}
            value={query['method'] ?? sharing?.method ?? 'value'}
            options={SHARING_METHODS.map((method) => [method, words.methods[method]])}
          />
          <MaterialPrices {...props} />
          <p class="consequence">{words.notStored}</p>
          <div class="acts">
            <button class="btn">{words.submit}</button>
          </div>
        </form>
      </details>
    </section>
  );
}
