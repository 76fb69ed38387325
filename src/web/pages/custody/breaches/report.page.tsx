// The form for reporting material that has left although a rule refuses it.
import { Field, PostForm } from '#web/kit/form.tsx';
import { isRecordedOnBehalf } from '../recorded-handovers/handover-options.ts';
import { findUsualCurrency } from '../trade/currencies.ts';
import { CurrencyAndTotal, LinesRefusal } from '../trade/line-fields.tsx';
import { typedIn } from '../trade/lines.form.ts';
import { BuyerField, Lots } from '../trade/sell.page.tsx';
import type { SellForm } from '../trade/sell.ts';
import { WhenField } from '#web/kit/backdate-field.tsx';

export function ReportPage(form: SellForm) {
  const { visit, sales, buyers, chosen } = form;
  const { form: words } = visit.words.custody.breaches;
  const { why, whyHint, act } = visit.words.custody.intake.left;
  const withoutAccount = buyers && {
    ...buyers,
    listed: buyers.listed.filter(({ id }) => isRecordedOnBehalf(visit, id)),
  };
  const field = (name: string) => ({ visit, name, value: typedIn(visit, name), required: true });
  return (
    <div class="slim selling">
      <h1>
        <b>{words.title}</b>
      </h1>
      <LinesRefusal
        visit={visit}
        refusal={undefined}
        lines={chosen.map(({ key, material }) => ({ lot: key, material }))}
      />
      <PostForm id="priced" action="/breaches" autocomplete="off">
        <input type="hidden" name="attempts" value={typedIn(visit, 'attempts')} />
        <WhenField {...field('when')} label={visit.words.custody.sales.when} />
        <Field {...field('explanation')} rows={3} label={why} hint={whyHint} />
        <BuyerField {...form} buyers={withoutAccount} members={[]} />
        <Lots {...form} start={typedIn(visit, 'search') ? undefined : chosen[0]} searchAt="/breaches/new" />
        <CurrencyAndTotal visit={visit} currency={findUsualCurrency(sales)} />
        <p class="consequence">{words.effect}</p>
        <div class="acts">
          <button class="btn">{act}</button>
          <a href="/transfers">{visit.words.form.cancel}</a>
        </div>
      </PostForm>
    </div>
  );
}
