// What the reader can do about a report.
import { findLotUnchecked } from '#custody';
import { ActionButton } from '#web/kit/action-button.tsx';
import { toAmountField } from '#web/kit/amount.tsx';
import { Field, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { convert } from '#kernel';
import { formatNames } from '#web/kit/members.ts';
import { toLineFields } from '../trade/cancellation.tsx';
import { fieldOf } from '../trade/lines.form.ts';
import { listBreaches, listConfirmersOf, type Breach } from '#custody/breaches/breaches.queries.ts';
import { toFieldsOfReport } from './already-left.tsx';
import { BreachList } from './lists.tsx';
import type { PageSources } from './sources.ts';
import { InPublishedReport } from '#web/kit/published.tsx';

export type BreachProps = PageSources & { readonly breach: Breach };

function DeclineForm({ visit, breach }: BreachProps) {
  const { answer: words } = visit.words.custody.breaches;
  const { whyHint } = visit.words.custody.intake.left;
  return (
    <details class="load-earlier" open={visit.refused?.typed.has('reason')}>
      <summary>{words.wrong}</summary>
      <PostForm action={`/breaches/${breach.key}/refusal`}>
        <Field visit={visit} name="reason" label={words.reason} hint={whyHint} rows={2} required />
        <div class="acts">
          <button class="btn line">{words.decline}</button>
        </div>
      </PostForm>
    </details>
  );
}

/** Two keepers may have reported one truck. */
export function SameDay({ breach, ...sources }: BreachProps) {
  const { say, words } = sources.visit;
  const others = listBreaches(sources, { about: breach.to })
    .rows.filter(({ key, state }) => key !== breach.key && (state === 'waiting' || state === 'booked'))
    .filter(({ lines }) => lines.some(({ material }) => breach.lines.some((own) => own.material === material)))
    .filter(({ occurredAt }) => say.daysFromNow(occurredAt) === say.daysFromNow(breach.occurredAt));
  return others.length === 0 ? null : (
    <Section title={words.custody.breaches.answer.sameDay}>
      <BreachList sources={sources} rows={others} />
    </Section>
  );
}

export function Answers(props: BreachProps) {
  const { visit, breach } = props;
  if (breach.state !== 'waiting' || visit.isPast) return null;
  const { breaches, corrections } = visit.words.custody;
  const words = breaches.answer;
  const confirmers = listConfirmersOf(visit.people, breach);
  const mayConfirm = confirmers.some((person) => person === visit.viewer.person);
  const isAuthor = breach.enteredBy === visit.viewer.person;
  const names = formatNames(visit, confirmers, 'disjunction');
  return (
    <Section class={mayConfirm ? 'yours no-print' : 'no-print'} title={mayConfirm ? words.asks : words.waits}>
      {mayConfirm && (
        <p>
          {isAuthor && words.alone} {words.effect}
        </p>
      )}
      {mayConfirm && <InPublishedReport visit={visit} at={[breach.occurredAt]} />}
      {!mayConfirm && names && <p>{corrections.whoCan({ names })}</p>}
      <div class="acts">
        {mayConfirm && <ActionButton action={`/breaches/${breach.key}/confirmation`}>{words.confirm}</ActionButton>}
        {isAuthor && (
          <ActionButton action={`/breaches/${breach.key}/withdrawal`} variant="secondary">
            {words.withdraw}
          </ActionButton>
        )}
      </div>
      {mayConfirm && !isAuthor && <DeclineForm {...props} />}
    </Section>
  );
}

/** Opens the form with a withdrawn or declined report, so that a slip can be mended. */
export function ReportAgainButton({ visit, custody, breach }: BreachProps) {
  if (!visit.actsAs('keeper') || (breach.state !== 'withdrawn' && breach.state !== 'declined')) return null;
  const currency = breach.lines.find(({ price }) => price?.currency)?.price?.currency;
  const lines = breach.lines.flatMap((line) => {
    const { amount } = convert(line.quantity, findLotUnchecked(custody, line.lot)?.unit ?? line.quantity.unit);
    return [
      ...toLineFields(visit, line, currency),
      [fieldOf(line.lot, 'amount'), toAmountField(visit, amount)],
      [fieldOf(line.lot, 'purpose'), line.purpose ?? ''],
    ];
  });
  const values = { ...toFieldsOfReport(visit, breach), ...(currency && { currency }), ...Object.fromEntries(lines) };
  return (
    <ActionButton action="/breaches/new" values={values}>
      {visit.words.custody.trade.cancel.again}
    </ActionButton>
  );
}
