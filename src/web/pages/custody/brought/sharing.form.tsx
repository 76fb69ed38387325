// The form that asks for an amount to share out. It only reads, so it is sent with GET.
import { malformedField } from '#http';
import { addAmounts, dayOf, type Period, Rejection, stepAround } from '#kernel';
import { runInSteps } from '#runtime';
import { readAll, readEach } from '#web/kit/all-faults.ts';
import { parseTypedAmount, toAmountField } from '#web/kit/amount.tsx';
import { AsOfField } from '#web/kit/as-of-field.tsx';
import {
  AmountAnswers,
  describeProblem,
  Field,
  type FieldProblem,
  problemsOf,
  Radios,
  Select,
} from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { listRecentMonths, PeriodPicker } from '#web/kit/period-picker.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { parseChoice } from '#web/kit/query.ts';
import { marksOfCurrency } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { decimalsOf } from '#custody/trade/money.ts';
import { findLocalCurrency, findUsualCurrency, listCurrencies } from '../trade/currencies.ts';
import { toPriceField } from '../trade/line-fields.tsx';
import { parseTypedPrice } from '../trade/lines.form.ts';
import { formatMoney, materialNameOf, sortByMaterial } from '../trade/wording.ts';
import { CURRENCIES } from '#custody/trade/price.ts';
import { readSoldLines } from '#custody/trade/sales.queries.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { broughtView } from '#custody/brought/brought.view.ts';
import { canBeShared, type Prices, SHARING_METHODS, type SharingTerms } from '#custody/brought/sharing.queries.ts';
import type { SoldSummary } from '#custody/brought/sold.ts';
import { findUsualPrices, roundPrice } from '#custody/brought/usual-prices.ts';
import { broughtHref, describeWhen } from './amounts.ts';
import { listWarnings, Warnings } from './sold-warnings.tsx';
import type { BroughtProps } from './table.page.tsx';

type PriceList = Awaited<ReturnType<typeof loadPrices>>;

const PRICE_FIELD = 'price.';

/** A price that was left as suggested is not passed on, so that the exact average is used. */
function readTypedPrices(visit: Visit, { materials, usualPrices }: PriceList, currency: string): Prices {
  const changed = readEach(materials, (material) => {
    const name = PRICE_FIELD + material;
    const typed = visit.query[name]?.trim();
    if (!typed) throw malformedField(name, 'a price is missing', 'noPrice');
    const price = roundPrice(parseTypedPrice(visit, name, typed, { currency, per: 'KGM' }));
    const usual = usualPrices.get(material)?.price;
    return usual !== undefined && roundPrice(usual) === price ? [] : [[material, price] as const];
  });
  return Object.fromEntries(changed.flat());
}

function readShared(visit: Visit, typed: string, currency: string): string {
  if (!CURRENCIES.includes(currency)) throw malformedField('currency', 'currency is missing', 'missing');
  const rules = {
    name: currency,
    marks: marksOfCurrency(currency, visit.say.language),
    decimals: decimalsOf(currency),
  };
  const amount = parseTypedAmount(visit, 'amount', typed, rules);
  if (!canBeShared({ amount, currency })) throw malformedField('amount', 'amount cannot be paid', 'payable');
  return amount;
}

/** Has neither terms nor problems unless the form was sent. */
export function readTypedTerms(
  visit: Visit,
  list: PriceList,
): { terms?: SharingTerms; problems: readonly FieldProblem[] } {
  const { amount: typed, currency = '' } = visit.query;
  if (typed === undefined) return { problems: [] };
  const method = parseChoice(visit, 'method', SHARING_METHODS) ?? 'weight';
  try {
    const { amount, prices } = readAll({
      amount: () => readShared(visit, typed, currency),
      prices: () =>
        method === 'value' && CURRENCIES.includes(currency) ? readTypedPrices(visit, list, currency) : undefined,
    });
    return { terms: { amount, currency, method, prices }, problems: [] };
  } catch (error) {
    if (!(error instanceof Rejection)) throw error;
    return { problems: problemsOf(error) };
  }
}

/** Last month, unless the first load came this month. */
export async function suggestPeriod(visit: Visit): Promise<Period> {
  const today = dayOf(visit.say.now, visit.say.timeZone);
  const hasBegun = [...(await visit.read(broughtView)).month.scan()].some(({ key }) => key < today.slice(0, 7));
  return stepAround(today, 'month', hasBegun ? -1 : 0);
}

/** The currency to share in, and the prices of the materials that members brought by weight. */
export async function loadPrices({ visit, period, sums }: BroughtProps) {
  const sales = await visit.read(salesView);
  const lines = await runInSteps(readSoldLines(sales, visit.viewer, { period }));
  const used = new Set(lines.flatMap(({ value }) => value?.currency ?? []));
  const usual = findUsualCurrency(sales) ?? findLocalCurrency(visit) ?? '';
  const [suggested = usual] = used.has(usual) ? [usual] : used;
  const currency = CURRENCIES.find((code) => code === visit.query['currency']) ?? suggested;
  const weighed = sums.filter(({ member, unit }) => member !== null && unit === 'KGM');
  const materials = [...new Set(weighed.map(({ material }) => material))];
  const usualPrices = await runInSteps(findUsualPrices(sales, visit.viewer, { period, currency, materials }));
  return { currency, materials, usualPrices };
}

interface Props extends BroughtProps {
  readonly prices: PriceList;
  readonly sold: SoldSummary;
  /** The terms that are being changed. */
  readonly sharing: SharingTerms | undefined;
  readonly problems: readonly FieldProblem[];
  readonly refusal: string | undefined;
}

function MaterialPrices({ visit, sharing, problems, prices: { materials, usualPrices, currency } }: Props) {
  const words = visit.words.custody.brought.sharing;
  const rows = materials.map((material) => ({ material }));
  const stated = new Map(Object.entries(sharing?.prices ?? {}));
  return (
    <fieldset class="field share-prices">
      <legend>{words.prices}</legend>
      <span class="hint">{words.pricesHint}</span>
      {sortByMaterial(visit, rows).map((row) => {
        const name = PRICE_FIELD + row.material;
        const usual = usualPrices.get(row.material);
        const price = stated.get(row.material) ?? usual?.price;
        const day = !stated.has(row.material) && usual?.day && visit.say.dayAndYear(visit.say.noonOn(usual.day));
        const material = materialNameOf(visit, row);
        return (
          <>
            <Field
              visit={visit}
              name={name}
              label={currency ? words.priceIn({ material, currency }) : material}
              hint={day ? words.priceFrom({ day }) : price === undefined ? words.noPrice : undefined}
              value={visit.query[name] ?? (price && toPriceField(visit, { amount: roundPrice(price) }))}
              inputMode="decimal"
              autocomplete="off"
            />
            <AmountAnswers visit={visit} name={name} problems={problems} />
          </>
        );
      })}
    </fieldset>
  );
}

function Faults({ visit, problems, refusal }: Props) {
  const {
    brought: { sharing: words },
    trade,
  } = visit.words.custody;
  const labels: Record<string, string> = { amount: words.amount, currency: trade.columns.currency };
  const labelOf = (name: string) => labels[name] ?? materialNameOf(visit, { material: name.slice(PRICE_FIELD.length) });
  const faults = refusal
    ? [refusal]
    : problems.map((one) => `${labelOf(one.property)}: ${describeProblem(visit, one)}`);
  return faults.length === 0 ? null : (
    <div class="wrong" role="alert" id="mend" tabindex={-1} autofocus>
      {faults.map((fault) => (
        <p>{fault}</p>
      ))}
    </div>
  );
}

export function SharingPage(props: Props) {
  const { visit, period, sold, sharing, problems } = props;
  const { query } = visit;
  const { brought, trade } = visit.words.custody;
  const { sharing: words } = brought;
  const { currency } = props.prices;
  const due = Number(sold.due) > 0 ? { amount: sold.due, currency } : undefined;
  const income = { amount: addAmounts(sold.due, sold.forNobody), currency };
  const money = sharing ?? due;
  const when = describeWhen(visit, period);
  const months = listRecentMonths(visit).map(({ period: month, ...names }) => ({
    ...names,
    path: broughtHref(visit, '/sharing', { period: month }),
    isChosen: month.from === period.from && month.to === period.to,
  }));
  return (
    <>
      <p class="when">
        <a href={broughtHref(visit, '', { period })}>{brought.title}</a>
      </p>
      <Headline
        detail={
          Number(sold.forNobody) > 0 && (
            <Phrase of={trade.report.fetched({ when, total: formatMoney(visit, income) })} />
          )
        }
      >
        {due ? (
          <Phrase of={words.sold.due({ total: formatMoney(visit, due), when })} />
        ) : (
          words.sold.nothingDue({ when })
        )}
      </Headline>
      <PeriodPicker {...props} options={months.toReversed()} />
      <form class="sharing-form" action="/brought/sharing">
        <AsOfField visit={visit} />
        <input type="hidden" name="from" value={period.from} />
        <input type="hidden" name="to" value={period.to} />
        <Faults {...props} />
        <Warnings of={listWarnings(visit, { sold, currency })} />
        <Field
          visit={visit}
          name="amount"
          label={words.amount}
          hint={words.amountHint}
          value={query['amount'] ?? (money && toAmountField(visit, money.amount))}
          inputMode="decimal"
          autocomplete="off"
          required
        />
        <AmountAnswers visit={visit} name="amount" problems={problems} />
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
          value={query['method'] ?? sharing?.method ?? 'sold'}
          options={SHARING_METHODS.map((method) => [method, words.methods[method]])}
        />
        <MaterialPrices {...props} />
        <p class="consequence">{words.notStored}</p>
        <div class="acts">
          <button class="btn">{words.submit}</button>
        </div>
      </form>
    </>
  );
}
