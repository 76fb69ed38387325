// The pledge form, and the list of the reader's own pledges.
import { PledgeHelp } from '#defence/calls-for-help/call.commands.ts';
import { isOutstanding, type Board, type Link, type PledgeRow } from '#defence/calls-for-help';
import { submittedFieldsOf, toValidatedCommand } from '#http';
import { after, instantOf, msOf, type Instant } from '#kernel';
import { deriveFormFields, readFields } from '#web/command-form/fields.tsx';
import { Field, FieldGroup, ErrorSummary, PostForm, Select } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { formatNeedAmount, describePledge, describePledgeState } from './wording.ts';
import type { CauseDetails } from './occasions.ts';

const FIELDS = deriveFormFields(PledgeHelp, ['need', 'amount', 'dueAt', 'name'], []);

/** @throws Rejection MalformedRequest */
export function readPledgeForm(
  visit: Visit,
  request: Parameters<typeof submittedFieldsOf>[0],
  link: Link,
): Promise<PledgeHelp> {
  const typed = readFields(FIELDS, new Map(submittedFieldsOf(request)), visit);
  return toValidatedCommand(PledgeHelp, { ...typed, ...link });
}

const QUARTER = 900_000;
/** The arrival times that the form offers, counted in quarter hours after the earliest one. */
const STEPS = [0, 1, 2, 3, 5, 7, 11, 15, 23, 31, 47, 63, 79];

/** The arrival times to offer: on the quarter hour, from at least ten minutes ahead until the call ends. */
function listArrivalTimes({ now }: Visit, until: Instant): Instant[] {
  const first = Math.ceil(msOf(after(now, { minutes: 10 })) / QUARTER);
  return [...STEPS.map((step) => instantOf((first + step) * QUARTER)).filter((at) => at < until), until];
}

interface Props {
  readonly visit: Visit;
  readonly board: Board;
  readonly action: string;
  readonly cause: CauseDetails | undefined;
  /** Adds a name field, so that an organiser can enter a pledge for somebody who turns up or phones. */
  readonly forOthers?: boolean;
}

/** Shows a list of times if help is needed within a day, and otherwise a date picker. */
function ArrivalTimeField({ visit, board: { until }, cause }: Props) {
  const from = cause?.from;
  const { say, now } = visit;
  const field = { visit, name: 'dueAt', label: visit.words.callsForHelp.pledge.dueAt };
  const times = listArrivalTimes(visit, until);
  const start = from !== undefined && from > now && from <= until ? from : undefined;
  if (start === undefined && until <= after(now, { days: 1 })) {
    const options = times.map((at) => [say.local(at), visit.formatDayAndTime(at)] as const);
    return <Select {...field} options={options} value={(options[1] ?? options[0])?.[0]} />;
  }
  const value = say.local(start ?? times[1] ?? until);
  return <Field {...field} type="datetime-local" value={value} max={say.local(until)} required />;
}

export function PledgeErrorSummary({ visit }: { readonly visit: Visit }) {
  const { need, amount, dueAt, name } = visit.words.callsForHelp.pledge;
  return <ErrorSummary visit={visit} labels={{ need, amount, dueAt, name }} />;
}

export function PledgeForm(props: Props) {
  const { visit, board, action, forOthers = false } = props;
  const { pledge: words, need: needWords } = visit.words.callsForHelp;
  if (board.state !== 'open' || visit.isPast) return null;
  const missing = board.needs.filter((need) => need.missing > 0);
  const isNeedSelected = (need: number): boolean => {
    const typed = visit.refused?.typed.get('need');
    return typed === undefined ? missing.length === 1 : typed === String(need);
  };
  const onlyHands = missing.every(({ kind }) => kind === 'hands');
  return (
    <PostForm class="yours pledge no-print" id="pledge" action={action}>
      <FieldGroup visit={visit} name="need" label={words.need}>
        {missing.map((need) => (
          <label class="c">
            <input type="radio" name="need" value={need.need} checked={isNeedSelected(need.need)} required />
            <span>{need.what}</span>
            <small>
              {formatNeedAmount(visit, need, need.missing)} {needWords.missing}
            </small>
          </label>
        ))}
      </FieldGroup>
      <Field
        visit={visit}
        name="amount"
        label={onlyHands ? words.people : words.amount}
        value={onlyHands ? '1' : undefined}
        inputMode="numeric"
        required
      />
      <ArrivalTimeField {...props} />
      {!visit.viewer.linked && (
        <Field visit={visit} name="name" label={words.name} hint={words.nameHint} autocomplete="name" required />
      )}
      {forOthers && <Field visit={visit} name="name" label={words.forOther} autocomplete="off" />}
      <p class="acts">
        <button class="btn wide">{words.submit}</button>
      </p>
    </PostForm>
  );
}

export interface OwnPledge {
  readonly pledge: PledgeRow;
  /** The path of the pledge's own page. */
  readonly path: string;
}

export const isOwnPledge = ({ viewer }: Visit, { by, name }: PledgeRow): boolean =>
  by === viewer.person && name === null;

export function OwnPledges({
  visit,
  board,
  cause,
  own,
}: Pick<Props, 'visit' | 'board' | 'cause'> & { own: readonly OwnPledge[] }) {
  const { own: words } = visit.words.callsForHelp;
  if (own.length === 0) return null;
  const isOpen = board.state !== 'ended' && !visit.isPast;
  const isAsked = isOpen && own.some(({ pledge }) => pledge.state === 'unconfirmed');
  return (
    <Section class={`own-pledges no-print ${isAsked ? 'yours' : ''}`} title={isAsked ? words.asked : words.title}>
      {isAsked && cause?.from && <p>{words.moved({ when: visit.say.moment(cause.from), where: cause.where })}</p>}
      <ul class="news">
        {own.map(({ pledge, path }) => (
          <li>
            <b>{describePledge(visit, board, pledge)}</b>
            <span>{describePledgeState(visit, board, pledge)}</span>
            {isOutstanding(pledge) && isOpen && (
              <PostForm class="acts" action={`${path}/withdrawal`}>
                {pledge.state === 'unconfirmed' && (
                  <button class="btn" formaction={`${path}/confirmation`}>
                    {words.confirm}
                  </button>
                )}
                <button class="btn line">{words.withdraw}</button>
                {!visit.viewer.linked && visit.path !== path && <a href={path}>{words.link}</a>}
              </PostForm>
            )}
          </li>
        ))}
      </ul>
      {!visit.viewer.linked && own.some(({ path }) => path === visit.path) && <p class="soft small">{words.keep}</p>}
    </Section>
  );
}
