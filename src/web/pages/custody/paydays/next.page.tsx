// The next payday: who would get what, and the form that records it.
import type { SettlementRow } from '#custody/paydays/debts/settlements.view.ts';
import { findObstacle, listWeighedMaterials, type Choices, type NextPayday } from '#custody/paydays/next-payday.ts';
import { SHARING_METHODS, type PaydayTerms } from '#custody/paydays/payday.events.ts';
import { formatChoices } from '#custody/paydays/paydays.schemas.ts';
import type { Rejection } from '#kernel';
import { toAmountField } from '#web/kit/amount.tsx';
import { ErrorSummary, Field, PostForm, Radios, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { refusalText } from '#web/refused.tsx';
import type { Visit } from '#web/visit.ts';
import { buildHref } from '../ledger/links.tsx';
import { listCurrencies } from '../trade/currencies.ts';
import { toPriceField } from '../trade/line-fields.tsx';
import { materialNameOf, sortByMaterial } from '../trade/wording.ts';
import { PaidInAll, PaydayAmounts } from './amounts.tsx';
import { costsField, fingerprintOf, priceField } from './choices.form.ts';
import { offerSettling } from './debts/offers.tsx';
import { Settlements } from './debts/settlement.page.tsx';
import { PostponedSales, UnconfirmedEntries, type EntryLink } from './in-doubt.tsx';
import { BackToPaydays } from './payday.page.tsx';
import { formatDay } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly payday: NextPayday;
  readonly last: PaydayTerms | undefined;
  readonly unconfirmed: readonly EntryLink[];
  /** What the address asks for. If that was refused, `payday` is worked out without it. */
  readonly choices: Choices;
  readonly refusal: Rejection | undefined;
  readonly usualCurrency: string;
  readonly settlements: readonly SettlementRow[];
}

function listCostsFields({ visit, payday, choices }: Props) {
  const words = visit.words.custody.paydays.next;
  return payday.totals
    .filter(({ sales }) => Number(sales) > 0)
    .map(({ currency }) => {
      const typed = choices.costs?.find((one) => one.currency === currency);
      const value = typed && toAmountField(visit, typed.amount);
      return { name: costsField(currency), label: words.costs({ currency }), hint: words.costsHint, value };
    });
}

function listPriceFields({ visit, payday }: Props) {
  const { share, prices } = payday.terms;
  if (!share || !prices) return [];
  const { currency } = share;
  const materials = listWeighedMaterials(payday).map((material) => ({ material }));
  return sortByMaterial(visit, materials).map((row) => {
    const price = prices.find(({ material }) => material === row.material);
    const label = visit.words.custody.paydays.next.price({ material: materialNameOf(visit, row), currency });
    return { name: priceField(currency, row.material), label, value: price && toPriceField(visit, price) };
  });
}

function PaydayForm({ obstacle, ...props }: Props & { readonly obstacle: Rejection | undefined }) {
  const { visit, payday, choices, refusal, usualCurrency } = props;
  const { paydays, trade } = visit.words.custody;
  const { next: words } = paydays;
  const { terms } = payday;
  const { currency = usualCurrency, amount } = choices.share ?? {};
  const [costs, prices] = [listCostsFields(props), listPriceFields(props)];
  const labels = Object.fromEntries([...costs, ...prices].map(({ name, label }) => [name, label]));
  const number = { visit, inputMode: 'decimal', autocomplete: 'off' } as const;
  const fault = refusal ?? (obstacle?.name === 'NothingToPay' || !choices.method ? undefined : obstacle);
  const mayRecord = !refusal && !obstacle;
  return (
    <PostForm class="payday-form" action="/paydays">
      <input type="hidden" name="until" value={terms.until} />
      <input type="hidden" name="shown" value={mayRecord ? fingerprintOf(terms) : ''} />
      <ErrorSummary visit={visit} labels={{ ...labels, amount: words.amount, currency: trade.columns.currency }} />
      {fault && !visit.refused && (
        <p class="wrong" role="alert" tabindex={-1} autofocus>
          {refusalText(visit, fault)}
        </p>
      )}
      {costs.map((field) => (
        <Field {...number} {...field} />
      ))}
      <Radios
        visit={visit}
        name="method"
        label={words.method}
        value={terms.method}
        options={SHARING_METHODS.map((method) => [method, paydays.methods[method]])}
      />
      <div class="payday-share">
        <Field
          {...number}
          name="amount"
          label={words.amount}
          hint={words.amountHint}
          value={amount && toAmountField(visit, amount)}
        />
        <Select
          visit={visit}
          name="currency"
          label={trade.columns.currency}
          value={currency}
          options={[['', visit.words.materials.offer.choose], ...listCurrencies(visit, currency)]}
        />
      </div>
      <div class="payday-prices">
        {prices.map((field) => (
          <Field {...number} {...field} />
        ))}
      </div>
      <div class="acts">
        {mayRecord && <button class="btn">{words.submit}</button>}
        <button class={mayRecord ? 'btn line' : 'btn'} name="preview">
          {words.preview}
        </button>
      </div>
    </PostForm>
  );
}

export const NotRecorded = ({ visit }: Pick<Props, 'visit'>) => (
  <p class="wait">{visit.words.custody.paydays.next.notRecorded}</p>
);

export function NextPaydayPage(props: Props) {
  const { visit, payday, last, refusal } = props;
  const { next: words } = visit.words.custody.paydays;
  const obstacle = findObstacle(payday);
  const since = last ? words.since({ day: formatDay(visit, last.day) }) : words.sinceStart;
  const hrefOf = (member: string) =>
    buildHref(visit, '/paydays/next/statements', { ...formatChoices(payday.terms), member });
  const heading = obstacle?.name === 'NothingToPay' ? words.nothing : words.title;
  return (
    <>
      <BackToPaydays visit={visit} />
      <Headline detail={`${since} ${words.notRecorded}`}>{obstacle ? heading : <PaidInAll {...props} />}</Headline>
      <PostponedSales visit={visit} terms={payday.terms} isRecorded={false} />
      <UnconfirmedEntries visit={visit} links={props.unconfirmed} />
      {visit.query['changed'] !== undefined && !obstacle && !refusal && (
        <p class="wait" role="status">
          {words.changed}
        </p>
      )}
      <PaydayAmounts visit={visit} payday={payday} hrefOf={hrefOf} offers={offerSettling(visit, payday)} />
      <Settlements visit={visit} rows={props.settlements} />
      {visit.actsAs('keeper') && <PaydayForm {...props} obstacle={obstacle} />}
    </>
  );
}
