// The form that opens a poll. Answers and dates are both on it, so that nobody has to choose a kind first.
import { ErrorSummary, Field, FieldGroup, PostForm } from '#web/kit/form.tsx';
import { Headline } from '#web/kit/headline.tsx';
import type { Visit } from '#web/visit.ts';
import { MAX_ANSWERS } from '#governance/polls/poll.ts';

const UNFOLDED_DATES = 3;

export function AskingPage({ visit }: { readonly visit: Visit }) {
  const { ask, decidesNothing, asking } = visit.words.polls;
  const dates = Array.from({ length: MAX_ANSWERS }, (_, i) => ({
    name: `dates.${i}`,
    label: asking.date({ number: i + 1 }),
  }));
  const labels = Object.fromEntries(dates.map(({ name, label }) => [name, label]));
  const fields = dates.map((date) => <Field visit={visit} {...date} type="datetime-local" />);
  return (
    <div class="slim">
      <Headline detail={decidesNothing}>
        <b>{ask}</b>
      </Headline>
      <ErrorSummary visit={visit} labels={{ ...labels, question: asking.question, answers: asking.answers }} />
      <PostForm action="/polls" class="asking">
        <Field
          visit={visit}
          name="question"
          label={asking.question}
          autocomplete="off"
          required
          autofocus={!visit.refused}
        />
        <Field visit={visit} name="answers" label={asking.answers} hint={asking.answersHint} rows={3} />
        <FieldGroup visit={visit} name="dates" label={asking.dates}>
          {fields.slice(0, UNFOLDED_DATES)}
          <details open={dates.slice(UNFOLDED_DATES).some(({ name }) => visit.refused?.typed.get(name))}>
            <summary>{asking.moreDates}</summary>
            {fields.slice(UNFOLDED_DATES)}
          </details>
        </FieldGroup>
        <p class="consequence">{asking.consequence}</p>
        <div class="acts">
          <button class="btn">{asking.submit}</button>
        </div>
      </PostForm>
    </div>
  );
}
