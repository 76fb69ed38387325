// The one page that is shown while the service does not believe its clock.
import type { ComponentChildren } from 'preact';
import { CONFIRM_DATE_PATH, isLaterDate } from '#http';
import type { ClockDoubt } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { ErrorSummary, Field, PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Shown } from '#web/pages.ts';
import type { Visit } from '#web/visit.ts';

const ConfirmDateForm = ({ visit, visit: { words } }: { readonly visit: Visit }) => (
  <PostForm action={CONFIRM_DATE_PATH}>
    {visit.refused?.rejection.name !== 'ClockUntrusted' && (
      <ErrorSummary visit={visit} labels={{ today: words.clockDoubt.today }} />
    )}
    <Field
      visit={visit}
      name="today"
      type="date"
      label={words.clockDoubt.today}
      hint={words.clockDoubt.todayHint}
      required
    />
    <div class="acts">
      <button class="btn">{words.clockDoubt.confirm}</button>
    </div>
  </PostForm>
);

/** @param kept a form that met the wait, to be sent again */
export function describeClockDoubtPage(visit: Visit, doubt: ClockDoubt, kept?: ComponentChildren): Shown {
  const { clockDoubt: words, incidents } = visit.words;
  const { dayAndYear } = visit.say;
  const mayConfirm = isLaterDate(doubt) && visit.viewer.roles.includes('steward') && !visit.phone;
  const main = (
    <div class="clock-doubt">
      <h1>
        <b>{words.title}</b>
      </h1>
      <p class="big">{words.dates({ now: dayAndYear(doubt.now), lastRan: dayAndYear(doubt.lastRan) })}</p>
      <p>{words.meanwhile}</p>
      <div class="acts">
        <ButtonLink href="/alarm">{incidents.raise}</ButtonLink>
        <ButtonLink variant="secondary" href="/incidents">
          {incidents.title}
        </ButtonLink>
      </div>
      <Section title={words.ifWrong}>
        <p>{words.correct}</p>
      </Section>
      <Section title={words.ifRight}>
        {mayConfirm ? (
          <ConfirmDateForm visit={visit} />
        ) : (
          <>
            <p>
              {isLaterDate(doubt) && words.stewardCan} {words.operatorCan}
            </p>
            <p>
              <code>biolithic confirm-date YYYY-MM-DD</code>
            </p>
          </>
        )}
      </Section>
      {kept && <Section title={visit.words.catchingUp.notYet}>{kept}</Section>}
    </div>
  );
  return { title: words.title, main, isBare: true, refreshesItself: true };
}
