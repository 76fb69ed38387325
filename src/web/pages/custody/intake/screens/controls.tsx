// The yard's form controls, large enough for wet fingers.
import type { ComponentChildren } from 'preact';
import { useEffect, useState } from 'preact/hooks';
import type { Screen, YardFormats } from './formats.ts';
import type { CheckResult, Draft, Fields, FilledForm, Named } from './yard.ts';

export interface FormScreen extends Screen {
  readonly typed: Fields;
  /** Undefined when scripts are off. The form is then posted to the server. */
  readonly save?: ((filled: FilledForm) => void) | undefined;
  /** True if the server rejected this form, so its errors are shown immediately. */
  readonly cameBack?: boolean;
}

export interface Form {
  readonly fields: Fields;
  readonly faults: Fields;
  set(changed: Fields): void;
  submit(event: Event): void;
}

export const toCheckResult = (faults: Fields, draft: Draft | undefined): CheckResult => ({
  faults,
  draft: Object.values(faults).some(Boolean) ? undefined : draft,
});

/** The maximum length of the names and reasons that a keeper types. */
const MAX_TEXT_LENGTH = 200;

/** Validates a required text. Pass undefined if the form does not currently ask for it. */
export function validateText({ words: { faults } }: YardFormats, text: string | undefined): string | undefined {
  if (text === '') return faults.missing;
  return text !== undefined && text.length > MAX_TEXT_LENGTH ? faults.tooLong({ maximum: MAX_TEXT_LENGTH }) : undefined;
}

/** Holds a yard form's state. Errors appear only after the first attempt to save. */
export function useForm(
  { typed, save, cameBack }: FormScreen,
  withDefaults: (typed: Fields) => Fields,
  check: (all: Fields) => CheckResult,
): Form {
  const [own, setOwn] = useState(typed);
  const [attempts, setAttempts] = useState(cameBack ? 1 : 0);
  const fields = withDefaults(own);
  const { faults, draft } = check(fields);
  useEffect(() => document.querySelector<HTMLElement>('.yard .bad :is(input, select)')?.focus(), [attempts]);
  return {
    fields,
    faults: attempts > 0 ? faults : {},
    set: (changed) => setOwn((before) => ({ ...before, ...changed })),
    submit(event) {
      event.preventDefault();
      if (draft) save?.({ draft, fields });
      else setAttempts(attempts + 1);
    },
  };
}

interface Control {
  readonly form: Form;
  readonly name: string;
  readonly label: string;
  readonly hint?: string;
  readonly children?: ComponentChildren;
}

const ariaErrorProps = ({ faults }: Form, name: string) =>
  faults[name] ? { 'aria-invalid': true, 'aria-describedby': `${name}-fault` } : {};

export const inputProps = (form: Form, name: string) => ({
  id: name,
  name,
  value: form.fields[name] ?? '',
  onInput: ({ currentTarget }: { readonly currentTarget: { readonly value: string } }) =>
    form.set({ [name]: currentTarget.value }),
  ...ariaErrorProps(form, name),
});

export const FieldError = ({ form, name }: Pick<Control, 'form' | 'name'>) =>
  form.faults[name] ? (
    <span class="err" id={`${name}-fault`}>
      {form.faults[name]}
    </span>
  ) : null;

export const fieldClass = ({ faults }: Form, name: string): string => (faults[name] ? 'field bad' : 'field');

const LabelledField = ({ form, name, label, hint, children }: Control) => (
  <div class={fieldClass(form, name)}>
    <label for={name}>{label}</label>
    {hint && <span class="hint">{hint}</span>}
    <FieldError form={form} name={name} />
    {children}
  </div>
);

export const TextInput = ({ isNumber, ...control }: Control & { readonly isNumber?: boolean }) => (
  <LabelledField {...control}>
    <input
      class="f"
      {...inputProps(control.form, control.name)}
      inputMode={isNumber ? 'decimal' : 'text'}
      autocomplete="off"
    />
  </LabelledField>
);

export const renderOptions = (all: readonly Named[]) => all.map(({ id, name }) => <option value={id}>{name}</option>);

export const SelectInput = ({ children, ...control }: Control) => (
  <LabelledField {...control}>
    <select class="f" {...inputProps(control.form, control.name)}>
      {children}
    </select>
  </LabelledField>
);

/** A select whose last option reveals a text field, using only CSS. With no options, only the field is shown. */
export function SelectOrNewInput({
  known,
  textName,
  say,
  ...control
}: Control & { known: readonly Named[]; textName: string; say: YardFormats }) {
  if (known.length === 0) return <TextInput {...control} name={textName} />;
  return (
    <div class="yard-or-new" data-unused={control.form.fields[control.name] !== '' || undefined}>
      <SelectInput {...control}>
        {renderOptions(known)}
        <option value="">{say.words.takeIn.elsewhere}</option>
      </SelectInput>
      <TextInput form={control.form} name={textName} label={say.words.takeIn.itsName} />
    </div>
  );
}

export function CheckboxInput({ form, name, label, value = 'yes' }: Control & { readonly value?: string }) {
  const isTicked = form.fields[name] === value;
  const toggle = () => form.set({ [name]: isTicked ? '' : value });
  return (
    <label class="tick-box">
      <input
        type="checkbox"
        name={name}
        value={value}
        checked={isTicked}
        onChange={toggle}
        {...ariaErrorProps(form, name)}
      />
      {label}
    </label>
  );
}

/** Names the published reports that a local time falls into. */
export const PublishedNotes = ({ yard, when = '' }: Pick<Screen, 'yard'> & { readonly when: string | undefined }) => (
  <div role="status">
    {yard.published?.map(
      ({ from, to, text }) => from <= when && when.slice(0, 10) <= to && <p class="published">{text}</p>,
    )}
  </div>
);

/** The field for backdating an entry. It starts open if it has a value, or a link asks for it. Later renders do not open or close it. */
export function BackdateInput({
  yard,
  form,
  summary,
  label,
  children,
}: Omit<Control, 'name'> & Pick<Screen, 'yard'> & { readonly summary: string }) {
  const [startsOpen] = useState(Boolean(form.fields['when'] || form.fields['earlier']));
  return (
    <details open={startsOpen}>
      <summary>{summary}</summary>
      <LabelledField form={form} name="when" label={label}>
        {children}
        <input class="f" type="datetime-local" {...inputProps(form, 'when')} />
      </LabelledField>
      <PublishedNotes yard={yard} when={form.fields['when']} />
    </details>
  );
}

/** The large amount field. `children` shows the unit. */
export const AmountInput = ({ form, label, children }: Omit<Control, 'name'>) => (
  <div class="yard-scale">
    <LabelledField form={form} name="amount" label={label}>
      <div>
        <input {...inputProps(form, 'amount')} inputMode="decimal" autocomplete="off" placeholder="0" />
        {children}
      </div>
    </LabelledField>
  </div>
);

/** On a phone, the yard's bar takes the place of the header and its link to the alarm. */
export const AlarmLink = ({ say }: { readonly say: YardFormats }) => (
  <a class="yard-alarm" href="/alarm">
    {say.words.alarm}
  </a>
);

export const YardScreenHeading = ({ say, title }: { readonly say: YardFormats; readonly title: string }) => (
  <div class="yard-bar">
    <h1 tabindex={-1}>{title}</h1>
    <a href="/yard">{say.words.back}</a>
    <AlarmLink say={say} />
  </div>
);

export const YardSubmitButton = ({ text }: { readonly text: string }) => (
  <div class="yard-go">
    <button class="btn wide">{text}</button>
  </div>
);
