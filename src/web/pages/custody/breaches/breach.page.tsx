// A report's page: how much left, to whom and why, and which rules that broke.
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import { ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import { RefusedLine } from '../trade/line-fields.tsx';
import { formatMoney, formatPrice, materialNameOf } from '../trade/wording.ts';
import { valueAt } from '#custody/trade/price.ts';
import { owesExplanation } from '#custody/breaches/breaches.queries.ts';
import type { BreachLine } from '#custody/breaches/breaches.view.ts';
import { Answers, ReportAgainButton, SameDay, type BreachProps } from './answers.tsx';
import { OutcomeBadge, Verdict } from './verdict.tsx';
import { describeBreach, nameRules } from './wording.ts';

function Explanation(props: BreachProps) {
  const { visit, breach, breaches } = props;
  const words = visit.words.custody.breaches;
  const { why, whyHint } = visit.words.custody.intake.left;
  if (!visit.isPast && owesExplanation(props, breach.key))
    return (
      <PostForm class="yours" action={`/breaches/${breach.key}/explanation`}>
        <Field visit={visit} name="explanation" label={why} hint={whyHint} rows={3} required />
        <div class="acts">
          <button class="btn">{words.explain}</button>
        </div>
      </PostForm>
    );
  if (breach.state === 'withdrawn' && breach.explanation === null) return null;
  const missing = breaches.breach.require(breach.key).explanation === null ? words.unexplained : words.erased;
  return (
    <Section title={why}>
      {breach.explanation === null ? <p class="soft">{missing}</p> : <UserText>{breach.explanation}</UserText>}
    </Section>
  );
}

function Lines({ visit, breach: { lines } }: BreachProps) {
  const { trade, sales } = visit.words.custody;
  function formatValue({ price, quantity }: BreachLine) {
    const value = valueAt(price, quantity);
    return value && formatMoney(visit, value);
  }
  return (
    <section>
      <FiguresTable
        rows={lines}
        columns={[
          {
            heading: trade.columns.material,
            of: (line) => <a href={visit.to(`/lots/${line.lot}`)}>{materialNameOf(visit, line)}</a>,
          },
          { heading: sales.amount, of: ({ quantity }) => formatExactQuantity(visit, quantity) },
          { heading: trade.columns.price, of: ({ price }) => formatPrice(visit, price) },
          { heading: trade.columns.value, of: formatValue },
          { heading: trade.columns.against, of: ({ broke }) => lines.length > 1 && nameRules(visit, broke) },
        ]}
      />
    </section>
  );
}

function describeAnswer({ visit, breach: { state, enteredBy } }: BreachProps, by: string): string {
  const { corrections, breaches } = visit.words.custody;
  const name = visit.name(by);
  if (state === 'declined') return corrections.declinedBy({ name });
  if (state === 'withdrawn') return corrections.withdrawnBy({ name });
  return by === enteredBy ? breaches.confirmedAlone({ name }) : corrections.confirmedBy({ name });
}

export function BreachPage(props: BreachProps) {
  const { visit, breach } = props;
  const { state, sale, reason, isReported, enteredBy, enteredAt, answeredBy, settledAt } = breach;
  const { breaches: words, trade, intake, corrections } = visit.words.custody;
  const renderStep = (text: string, at: string) => <p class="soft">{`${text}, ${visit.say.moment(at)}`}</p>;
  const actions = sale ? (
    <ButtonLink variant="secondary" href={visit.to(`/sales/${sale}`)}>
      {trade.sale.see}
    </ButtonLink>
  ) : (
    ReportAgainButton(props)
  );
  return (
    <div class="slim">
      <Headline detail={visit.say.moment(breach.occurredAt)} actions={actions}>
        <b>{describeBreach(props, breach)}</b>
      </Headline>
      <RefusedLine visit={visit} refusal={undefined} lines={breach.lines} />
      <ErrorSummary visit={visit} labels={{ explanation: intake.left.why, reason: words.answer.reason }} />
      <section>
        <p>
          <OutcomeBadge {...props} />
        </p>
        {(state === 'waiting' || state === 'booked') && <Verdict {...props} />}
        <p>{words.states[state]}</p>
        {state === 'declined' && <UserText class="quote">{reason ?? words.erased}</UserText>}
        {!isReported && <p>{words.unreported}</p>}
        {renderStep(corrections.enteredBy({ name: visit.name(enteredBy) }), enteredAt)}
        {answeredBy && settledAt && renderStep(describeAnswer(props, answeredBy), settledAt)}
      </section>
      {isReported && <Explanation {...props} />}
      <Lines {...props} />
      {state === 'waiting' && <SameDay {...props} />}
      <Answers {...props} />
    </div>
  );
}
