// Form components. They work without scripts, are safe to submit twice, and keep the user's input when rejected.
import type { Rejection } from '#kernel';
import { randomUUID } from 'node:crypto';
import type { ComponentChildren, FormHTMLAttributes, InputHTMLAttributes } from 'preact';
import { useContext } from 'preact/hooks';
import { CONSTRAINT, type PropertyProblem } from '#http';
import type { PublicWhen } from '#validation';
import { OvertakenNote, refusalText } from '../refused.tsx';
import type { Visit } from '../visit.ts';
import { publicNoteFor } from './public-note.tsx';
import { AuthorField, PhoneContext } from './author.tsx';

export interface FieldProblem extends PropertyProblem {
  /** The unit or sign that was typed beside a number, and the one that the field takes. */
  readonly foreign?: { readonly mark: string; readonly own: string };
  /** Set if a typed amount can be read in two ways. Each answer's value can be read in only one. */
  readonly question?: Readonly<{ typed: string; field: string; answers: ChoiceProps['options'] }>;
}

export const problemsOf = (rejection: Rejection | undefined): readonly FieldProblem[] =>
  (rejection?.details['problems'] as readonly FieldProblem[] | undefined) ?? [];

export const validationProblemsOf = ({ refused }: Visit): readonly FieldProblem[] => problemsOf(refused?.rejection);

/** Turns a field name into an element id: `quantity.amount` → `quantity-amount`. */
const elementIdOf = (name: string): string => name.replace(/[^A-Za-z0-9]+/g, '-').replace(/-$/, '');
const propertyOfFieldName = (name: string): string => name.replace(/:.*/s, '').replace(/\[\]$/, '');

/** The error message for overlong text. It states the limit and how many characters to remove. */
function describeTooLong({ words: { form }, say, refused }: Visit, property: string, limit: number): string {
  const typed = refused?.typed.get(property)?.replaceAll('\r\n', '\n') ?? '';
  const over = Array.from(typed).length - limit;
  const rule = form.longest({ limit: say.number(limit) });
  return over > 0 ? `${rule} ${form.shorten({ excess: say.number(over) })}` : rule;
}

const NOT_A_NUMBER = ['isInt', 'amount', 'price', 'matches'];

/** Number fields take no sign. "Enter a whole number" would puzzle somebody who typed −4, which is one. */
const isTypedNegative = ({ refused }: Visit, property: string): boolean =>
  ['', ':number', '.amount'].some((suffix) =>
    /^\s*[-−–]\s*[\d.,]+\s*$/.test(refused?.typed.get(property + suffix) ?? ''),
  );

function describeProblem(
  visit: Visit,
  { code = 'other', property, foreign, question, [CONSTRAINT]: constraint }: FieldProblem,
): string {
  const { words, say } = visit;
  const { faults, form } = words;
  if (question) return form.twoReadings(question);
  if (foreign) return form.foreignMark(foreign);
  if (NOT_A_NUMBER.includes(code) && isTypedNegative(visit, property)) return form.negative;
  if (!constraint) return faults[code] ?? faults.other;
  if (constraint.kind === 'notBlank') return faults.missing;
  if (constraint.kind === 'maxLength') return describeTooLong(visit, property, constraint.limit);
  return form[constraint.kind]({ limit: say.decimal(constraint.limit) });
}

/** The validation message for a property, if any. For inputs that do not use the kit's field components. */
export function fieldErrorOf(visit: Visit, property: string): string | undefined {
  const problem = validationProblemsOf(visit).find((one) => one.property === property);
  return problem && describeProblem(visit, problem);
}

/** Offers the readings of an amount, under its field. No answer is required, because the person may type it again. */
export function AmountAnswers({
  visit,
  name,
  problems = validationProblemsOf(visit),
}: Pick<FieldProps, 'visit' | 'name'> & { readonly problems?: readonly FieldProblem[] }) {
  const question = problems.find(({ property }) => property === name)?.question;
  if (!question) return null;
  return (
    <Radios visit={visit} name={question.field} label={visit.words.form.whichReading} options={question.answers} />
  );
}

/** A POST form with its own idempotency key, so that a double tap has only one effect. */
export function PostForm({
  action,
  onBehalfOf,
  children,
  ...rest
}: { readonly action: string; readonly onBehalfOf?: string | undefined; readonly children: ComponentChildren } & Omit<
  FormHTMLAttributes,
  'action'
>) {
  // After Back, a browser would put the last person's choices into the next person's form.
  const autocomplete = useContext(PhoneContext) && 'off';
  return (
    <form method="post" action={action} autocomplete={autocomplete} {...rest}>
      <AuthorField />
      <input type="hidden" name="idempotency-key" value={randomUUID()} />
      {onBehalfOf !== undefined && <input type="hidden" name="on-behalf-of" value={onBehalfOf} />}
      {children}
    </form>
  );
}

/** Shown at the top of a rejected form. Explains the rejection, or links to each field that needs correcting. */
export function ErrorSummary({
  visit,
  labels = {},
  text,
}: {
  readonly visit: Visit;
  readonly labels?: Readonly<Record<string, string>>;
  /** Replaces the rejection's default message, for pages that can be more specific. */
  readonly text?: string | undefined;
}) {
  // `NameQuestion` asks about a name, inside the form.
  if (!visit.refused || visit.refused.rejection.name === 'NameInDoubt') return null;
  if (visit.refused.overtakenBy !== undefined) return <OvertakenNote visit={visit} />;
  const problems = validationProblemsOf(visit);
  const { newPin } = visit.words.phone;
  const allLabels: typeof labels = { 'new-pin': newPin.label, 'new-pin-again': newPin.again, ...labels };
  return (
    <div class="wrong" role="alert" tabindex={-1} id="mend" autofocus>
      {problems.length === 0 ? (
        <p>
          <b>{text ?? refusalText(visit, visit.refused.rejection)}</b>
        </p>
      ) : (
        <>
          <h2>{visit.words.refused.mend({ count: problems.length })}</h2>
          <ul>
            {problems.map((one) => {
              const label = allLabels[one.property] ?? one.property;
              return (
                <li>
                  <a href={`#${elementIdOf(one.property)}`}>{label}</a>
                  {/[?!.:]$/.test(label) ? ' ' : ': '}
                  {describeProblem(visit, one)}
                </li>
              );
            })}
          </ul>
        </>
      )}
    </div>
  );
}

export interface FieldProps {
  readonly visit: Visit;
  /** The name of the command's property. Append a type such as `:number` if it is not a string. */
  readonly name: string;
  readonly label: string;
  readonly hint?: string | undefined;
  readonly value?: string | undefined;
  /** Adds a note that the text will be public. It repeats the command's `@PublicText`. */
  readonly publicWhen?: PublicWhen | undefined;
}

/** Renders a field's hint and error message, and builds the `aria-describedby` value that links the input to them. */
function buildFieldNotes(visit: Visit, name: string, ownHint: string | undefined, publicWhen?: PublicWhen) {
  const hint = [ownHint, publicNoteFor(visit, publicWhen, 'field')].filter(Boolean).join(' ');
  const id = elementIdOf(propertyOfFieldName(name));
  const fault = fieldErrorOf(visit, propertyOfFieldName(name));
  const notes = (
    <>
      {hint && (
        <span class="hint" id={`${id}-hint`}>
          {hint}
        </span>
      )}
      {fault && (
        <span class="err" id={`${id}-fault`}>
          {fault}
        </span>
      )}
    </>
  );
  const described = [hint && `${id}-hint`, fault && `${id}-fault`].filter(Boolean).join(' ') || undefined;
  return { id, fault, notes, described };
}

/** A text input, or a textarea if `rows` is given. Do not set `maxLength`: browsers silently cut pasted text to it. */
export function Field({
  visit,
  name,
  label,
  hint,
  value,
  publicWhen,
  rows,
  ...rest
}: FieldProps & { readonly rows?: number } & Omit<InputHTMLAttributes, 'name' | 'label' | 'value' | 'rows'>) {
  const { id, fault, notes, described } = buildFieldNotes(visit, name, hint, publicWhen);
  const typed = visit.refused?.typed.get(name) ?? value ?? '';
  const common = { id, name, class: 'f', 'aria-describedby': described, 'aria-invalid': fault ? true : undefined };
  return (
    <div class={fault ? 'field bad' : 'field'}>
      <label for={id}>{label}</label>
      {notes}
      {rows === undefined ? (
        <input {...common} {...(rest as object)} value={typed} />
      ) : (
        <textarea {...common} {...(rest as object)} rows={rows}>
          {typed}
        </textarea>
      )}
      <AmountAnswers visit={visit} name={name} />
    </div>
  );
}

type ChoiceProps = FieldProps & {
  readonly options: readonly (readonly [value: string, label: string])[];
  readonly required?: boolean;
};

export function Select({ visit, name, label, hint, value, options, required }: ChoiceProps) {
  const { id, fault, notes, described } = buildFieldNotes(visit, name, hint);
  const chosen = visit.refused?.typed.get(name) ?? value ?? '';
  return (
    <div class={fault ? 'field bad' : 'field'}>
      <label for={id}>{label}</label>
      {notes}
      <select id={id} name={name} class="f" required={required} aria-describedby={described}>
        {options.map(([one, shown]) => (
          <option value={one} selected={one === chosen}>
            {shown}
          </option>
        ))}
      </select>
    </div>
  );
}

/** The value of the "add new" option. No id or code starts with a colon. The stylesheet matches on this value. */
export const NEW_OPTION = ':new';

/**
 * A select whose last option means "add a new one". Choosing it reveals a text field for the new name, using only CSS.
 * If there are no options yet, only the text field is shown.
 */
export function SelectOrNew({
  other,
  newName,
  newLabel,
  publicWhen,
  ...list
}: ChoiceProps & { readonly other: string; readonly newName: string; readonly newLabel: string }) {
  const { visit, name, label, hint, options } = list;
  const text = { visit, name: newName, value: visit.submittedField(newName), publicWhen, autocomplete: 'off' };
  if (options.every(([value]) => value === ''))
    return (
      <>
        <input type="hidden" name={name} value={NEW_OPTION} />
        <Field {...text} label={label} hint={hint} />
      </>
    );
  return (
    <div class="or-new">
      <Select {...list} options={[...options, [NEW_OPTION, other]]} />
      <Field {...text} label={newLabel} />
    </div>
  );
}

/** Several inputs that answer one question. */
export function FieldGroup({
  visit,
  name,
  label,
  hint,
  publicWhen,
  children,
}: FieldProps & { readonly children: ComponentChildren }) {
  const { id, fault, notes, described } = buildFieldNotes(visit, name, hint, publicWhen);
  return (
    <fieldset id={id} class={fault ? 'field bad' : 'field'} aria-describedby={described}>
      <legend>{label}</legend>
      {notes}
      {children}
      <AmountAnswers visit={visit} name={name} />
    </fieldset>
  );
}

export function Radios({ options, required, ...field }: ChoiceProps) {
  const chosen = field.visit.refused?.typed.get(field.name) ?? field.value;
  return (
    <FieldGroup {...field}>
      {options.map(([value, label]) => (
        <label class="tick-box option">
          <input type="radio" name={field.name} value={value} required={required} checked={value === chosen} />
          {label}
        </label>
      ))}
    </FieldGroup>
  );
}

export function Checkbox({
  visit,
  name,
  label,
  hint,
  checked,
}: Omit<FieldProps, 'value'> & { readonly checked: boolean }) {
  return (
    <label class="tick-box option">
      <input type="checkbox" name={name} checked={visit.refused?.typed.has(name) ?? checked} />
      <span>
        {label}
        {hint !== undefined && <span class="hint">{hint}</span>}
      </span>
    </label>
  );
}
