// The form that settles a member's debt in one currency.
import { fromCents } from '#custody/paydays/apportion.ts';
import { aboveZero, findBalances, findUsualAmount, type BalanceOf } from '#custody/paydays/debts/balances.ts';
import { SETTLEMENT_WAYS } from '#custody/paydays/debts/settlement.events.ts';
import { awaitsShare } from '#custody/paydays/debts/settlement.ts';
import { hasSecondPerson } from '#custody/paydays/debts/who-may.ts';
import type { NextPayday } from '#custody/paydays/next-payday.ts';
import { PRICE_AMOUNT } from '#custody/trade/price.ts';
import { toAmountField } from '#web/kit/amount.tsx';
import { ErrorSummary, Field, PostForm, Radios, Select } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { nameBringer } from '../../brought/bringers.ts';
import { formatMoney } from '../../trade/wording.ts';
import { sortByMember } from '../wording.ts';
import { toPayOption, type Account } from './settling.form.ts';
import { holdersIn } from './wording.ts';

interface Props {
  readonly visit: Visit;
  readonly preview: NextPayday;
  readonly debtor: Account;
  /** The currency in which the last payday shared an amount. */
  readonly shareCurrency: string | undefined;
}

type FormProps = Props & { readonly balanceOf: BalanceOf };

const formatCents = (visit: Visit, cents: bigint, currency: string): string =>
  formatMoney(visit, { amount: fromCents(cents, currency), currency });

/** Every pay that could bear the debt. */
function listOtherPay({ visit, preview, debtor, balanceOf, shareCurrency = debtor.currency }: FormProps) {
  const words = visit.words.custody.paydays.debts.form;
  const all = sortByMember(visit, preview.statements).flatMap((statement) => {
    const { member, name, pay } = statement;
    const labels = new Map<string, string>();
    for (const { currency } of pay) {
      const { net } = balanceOf({ member, currency });
      if (net > 0n) labels.set(currency, words.gets({ name, amount: formatCents(visit, net, currency) }));
    }
    if (awaitsShare(preview.terms, statement))
      labels.set(shareCurrency, words.getsShare({ name, currency: shareCurrency }));
    return Array.from(labels, ([currency, label]) => ({ member, currency, label }));
  });
  return all.filter((one) => toPayOption(one) !== toPayOption(debtor));
}

const listCorrections = ({ statements }: NextPayday, { member, currency }: Account) =>
  statements.find((one) => one.member === member)?.pay.find((one) => one.currency === currency)?.corrections ?? [];

function SettlingForm(props: FormProps) {
  const { visit, preview, debtor, balanceOf } = props;
  const { form: words, countsNext } = visit.words.custody.paydays.debts;
  const { member, currency } = debtor;
  const asked = visit.query['amount'] ?? '';
  const usual = findUsualAmount(balanceOf(debtor));
  const amount = PRICE_AMOUNT.test(asked) ? asked : fromCents(usual, currency);
  const others = listOtherPay(props);
  const own = others.find((one) => one.member === member);
  // After a price in the wrong currency, a correction gives her the same figure in the right one.
  const isSameFigure = own && listCorrections(preview, own).some((one) => Number(one.amount) === Number(amount));
  const ways = SETTLEMENT_WAYS.filter((way) => way !== 'set-against' || others.length > 0);
  const { way, against, taken, reason } = words;
  const labels = { way, amount: words.amount({ currency }), against, taken, reason };
  const number = { visit, inputMode: 'decimal', autocomplete: 'off' } as const;
  const needsSecond = hasSecondPerson({ by: visit.viewer.person ?? '', member }, holdersIn(visit));
  return (
    <PostForm class="settling-form" action="/debt-settlements">
      <input type="hidden" name="member" value={member} />
      <input type="hidden" name="currency" value={currency} />
      <ErrorSummary visit={visit} labels={labels} />
      <Radios visit={visit} name="way" label={way} options={ways.map((one) => [one, words.ways[one]])} required />
      <Field {...number} name="amount" label={labels.amount} value={toAmountField(visit, amount)} required />
      {others.length > 0 && (
        <div class="settling-against">
          <Select
            visit={visit}
            name="against"
            label={against}
            hint={words.againstHint}
            value={own && toPayOption(own)}
            options={[['', visit.words.form.choose], ...others.map((one) => [toPayOption(one), one.label] as const)]}
          />
          <Field
            {...number}
            name="taken"
            label={taken}
            hint={words.takenHint}
            value={isSameFigure ? toAmountField(visit, amount) : undefined}
          />
        </div>
      )}
      <Field visit={visit} name="reason" label={reason} hint={words.reasonHint} autocomplete="off" required />
      <p class="consequence">{needsSecond ? words.needsSecond : countsNext}</p>
      <div class="acts">
        <button class="btn">{words.submit}</button>
        <a href="/paydays/next">{visit.words.form.cancel}</a>
      </div>
    </PostForm>
  );
}

export function SettlingPage(props: Props) {
  const { visit, preview, debtor } = props;
  const { debts, next } = visit.words.custody.paydays;
  const balanceOf = findBalances(preview);
  const { debt, net } = balanceOf(debtor);
  const format = (cents: bigint) => formatCents(visit, cents, debtor.currency);
  const covered = debt - aboveZero(-net);
  const heading = debts.form.heading({ name: nameBringer(visit, debtor.member), amount: format(debt) });
  return (
    <div class="slim">
      <p class="when">
        <a href="/paydays/next">{next.title}</a>
      </p>
      <Headline detail={covered > 0n && debts.form.covered({ amount: format(covered) })}>
        {debt > 0n ? heading : debts.form.none}
      </Headline>
      {debt > 0n && <SettlingForm {...props} balanceOf={balanceOf} />}
    </div>
  );
}
