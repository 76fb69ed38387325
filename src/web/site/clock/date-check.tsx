// After a gap, asks whether the service's date is right. A script answers if it can.
import type { ComponentChildren } from 'preact';
import { CONFIRM_DATE_PATH, TODAY_FIELD } from '#http';
import { dayOf, msOf } from '#kernel';
import type { ClockDoubt } from '#runtime';
import { PostForm } from '#web/kit/form.tsx';
import type { Shown } from '#web/pages.ts';
import { Kept } from '#web/refused.tsx';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly gap: ClockDoubt;
}

const todayOf = ({ visit, gap }: Props) => dayOf(msOf(gap.now), visit.say.timeZone);

export const mayAnswerDateCheck = ({ viewer, phone }: Visit): boolean =>
  viewer.person !== undefined || phone !== undefined;

/** @param then what the script does if its clock agrees */
const toScriptData = (props: Props, then: 'send' | 'reload' | 'stay') => ({
  'data-date-check': then,
  'data-today': todayOf(props),
  'data-zone': props.visit.say.timeZone,
  'data-locale': props.visit.say.locale,
});

function Question({ visit, gap, children }: Props & { readonly children: ComponentChildren }) {
  const { dateCheck: words } = visit.words.clockDoubt;
  return (
    <>
      <p>
        <b>{words.question({ now: visit.say.dayAndYear(gap.now) })}</b>{' '}
        <span data-own-date={words.ownDate({ day: '…' })} /> {words.why}
      </p>
      {children}
    </>
  );
}

const Confirmation = (props: Props & { readonly to?: string }) => (
  <PostForm action={CONFIRM_DATE_PATH}>
    <input type="hidden" name="today" value={todayOf(props)} />
    {props.to !== undefined && <input type="hidden" name="to" value={props.to} />}
    <button class="btn">{props.visit.words.clockDoubt.dateCheck.yes}</button>
  </PostForm>
);

/** Above a page. */
export function DateCheckBar({ reloads, ...props }: Props & { readonly reloads: boolean }) {
  const question = (
    <Question {...props}>
      <Confirmation {...props} to={props.visit.path} />
    </Question>
  );
  return (
    <>
      <aside class="clock-note" hidden {...toScriptData(props, reloads ? 'reload' : 'stay')}>
        {question}
      </aside>
      <noscript>
        <aside class="clock-note">{question}</aside>
      </noscript>
    </>
  );
}

export const UnsureAlarmBar = ({ visit }: Pick<Props, 'visit'>) => (
  <aside class="clock-note">
    <p>{visit.words.clockDoubt.unsureAlarm}</p>
  </aside>
);

/** Answers a form that was sent during the gap. One tap confirms the date and sends the form again. */
export function describeDateCheckPage(
  props: Props,
  form: Pick<Parameters<typeof Kept>[0], 'url' | 'typed'> | undefined,
): Shown {
  const { visit } = props;
  const { dateCheck: words } = visit.words.clockDoubt;
  const typed = form?.typed.filter(([name]) => name !== TODAY_FIELD) ?? [];
  const main = (
    <div class="clock-doubt" {...toScriptData(props, form ? 'send' : 'stay')}>
      <h1>
        <b>{visit.words.catchingUp.notYet}</b>
      </h1>
      <Question {...props}>
        {form ? (
          <Kept visit={visit} url={form.url} typed={[...typed, [TODAY_FIELD, todayOf(props)]]} button={words.send} />
        ) : (
          mayAnswerDateCheck(visit) && <Confirmation {...props} />
        )}
      </Question>
      {form && (
        <p data-if-different hidden>
          {words.later}
        </p>
      )}
      <p>
        <a href="/alarm">{visit.words.incidents.raise}</a>
      </p>
    </div>
  );
  return { title: words.title, main, isBare: true, refreshesItself: true, scripts: ['date-check'] };
}
