// Inputs for single values: text, numbers, dates, choices, durations and quantities.
import { instantOf, msOfDuration, type Duration, type Instant, type Quantity, type Unit } from '#kernel';
import { readAmount, rulesOfUnit, toAmountField, unitName } from '#web/kit/amount.tsx';
import { Field, FieldGroup, Select } from '#web/kit/form.tsx';
import { parseLocalTime } from '#web/formats.ts';
import { fieldPath, type Input, type Sheet } from './sheet.ts';

export interface FieldSpec {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly isOptional?: boolean;
}

export type Options<T extends string = string> = readonly (readonly [value: T, label: string, hint?: string])[];

/** Reads a field with `parse`. An empty field is not parsed, and is an error unless it is optional. */
function parseField<T>(
  sheet: Sheet,
  { label, isOptional }: FieldSpec,
  at: string,
  parse: (typed: string) => T | undefined,
) {
  const typed = sheet.get(at);
  if (typed.trim() !== '') return parse(typed);
  return isOptional ? undefined : sheet.addError(at, label, 'missing');
}

const fieldPropsOf = (sheet: Sheet, { label, hint, isOptional }: FieldSpec, name: string) => ({
  visit: sheet.visit,
  name,
  label,
  hint,
  value: sheet.get(name),
  required: !isOptional,
});

/** Every text in a proposal is public while decisions are. Some texts also become public once they are in force. */
export const textInput = (
  sheet: Sheet,
  asked: FieldSpec & { readonly publicWhen: 'decision' | 'enacted' | undefined },
  longest: number,
  rows?: number,
): Input<string> => ({
  fill: (value, at) => [[at, value]],
  read: (at) =>
    parseField(sheet, asked, at, (typed) =>
      typed.length > longest ? sheet.addError(at, asked.label, 'maxLength', longest) : typed,
    ),
  show: (at) => (
    <Field
      {...fieldPropsOf(sheet, asked, at)}
      {...(rows && { rows })}
      publicWhen={asked.publicWhen}
      autocomplete="off"
    />
  ),
});

/** A whole number from 1 to `most`. */
export const countInput = (sheet: Sheet, asked: FieldSpec, most: number): Input<number> => ({
  fill: (value, at) => [[at, String(value)]],
  read: (at) =>
    parseField(sheet, asked, at, (typed) => {
      if (!/^\s*-?\d+\s*$/.test(typed)) return sheet.addError(at, asked.label, 'isInt');
      if (Number(typed) < 1) return sheet.addError(at, asked.label, 'min', 1);
      return Number(typed) > most ? sheet.addError(at, asked.label, 'max', most) : Number(typed);
    }),
  show: (at) => <Field {...fieldPropsOf(sheet, asked, at)} type="number" min={1} max={most} class="f few" />,
});

/** A date, read as the end of that day in the community's time zone. */
const dayInput = (sheet: Sheet, asked: FieldSpec, time: string): Input<Instant> => ({
  fill: (value, at) => [[at, sheet.visit.say.local(value).slice(0, 10)]],
  read: (at) =>
    parseField(sheet, asked, at, (typed) => {
      const ms = parseLocalTime(`${typed}T${time}`, sheet.visit.say.timeZone);
      const isDay = ms !== undefined && sheet.visit.say.local(ms).slice(0, 10) === typed;
      return isDay ? instantOf(ms) : sheet.addError(at, asked.label, 'isDay');
    }),
  show: (at) => <Field {...fieldPropsOf(sheet, asked, at)} type="date" />,
});

export const firstDayInput = (sheet: Sheet, asked: FieldSpec): Input<Instant> => dayInput(sheet, asked, '00:00');

export const lastDayInput = (sheet: Sheet, asked: FieldSpec): Input<Instant> => dayInput(sheet, asked, '23:59');

export const checkboxInput = (sheet: Sheet, label: string, hint?: string): Input<boolean> => ({
  fill: (value, at) => (value ? [[at, 'true']] : []),
  read: (at) => sheet.get(at) !== '' || undefined,
  show: (at) => (
    <label class="tick-box option flag">
      <input type="checkbox" name={at} value="true" checked={sheet.get(at) !== ''} />
      <span>
        {label} {hint && <span class="hint">{hint}</span>}
      </span>
    </label>
  ),
});

/** A drop-down list for choosing one option. */
export const selectInput = <T extends string>(
  sheet: Sheet,
  asked: FieldSpec,
  options: Options<T>,
  usual?: T,
): Input<T> => ({
  fill: (value, at) => [[at, value]],
  read(at, before) {
    const typed = sheet.get(at) || usual;
    if (typed === undefined && asked.isOptional) return undefined;
    const known = [before, ...options.map(([value]) => value)].find((value) => value === typed);
    return known ?? sheet.addError(at, asked.label, 'isIn');
  },
  show(at, before) {
    const none: Options = usual ? [] : [['', asked.isOptional ? sheet.words.none : sheet.words.choose]];
    // Show the text's current value even if it is no longer offered, or it would be dropped silently.
    const kept: Options = before === undefined || options.some(([one]) => one === before) ? [] : [[before, before]];
    const all = [...none, ...options, ...kept].map(([value, label]) => [value, label] as const);
    return <Select {...fieldPropsOf(sheet, asked, at)} value={sheet.get(at) || usual} options={all} />;
  },
});

interface RadioOptionProps {
  readonly name: string;
  readonly option: Options[number];
  readonly checked: boolean;
  readonly required?: boolean;
}

export const RadioOption = ({ option: [value, label, hint], ...input }: RadioOptionProps) => (
  <label class="tick-box option">
    <input type="radio" name={input.name} value={value} checked={input.checked} required={input.required} />
    <span>
      {label} {hint && <span class="hint">{hint}</span>}
    </span>
  </label>
);

/** Radio buttons for choosing one option, with room for a hint beside each. */
export const radioInput = <T extends string>(
  sheet: Sheet,
  asked: FieldSpec,
  options: Options<T>,
  usual?: T,
): Input<T> => ({
  ...selectInput(sheet, asked, options, usual),
  show: (at) => (
    <FieldGroup visit={sheet.visit} name={at} label={asked.label} hint={asked.hint}>
      {options.map((option) => (
        <RadioOption
          name={at}
          option={option}
          checked={option[0] === (sheet.get(at) || (usual ?? ''))}
          required={!asked.isOptional}
        />
      ))}
    </FieldGroup>
  ),
});

/** A number field with a drop-down list of units. */
function AmountWithUnit({ sheet, asked, at, units }: { sheet: Sheet; asked: FieldSpec; at: string; units: Options }) {
  const amount = fieldPath(at, 'amount');
  const unit = fieldPath(at, 'unit');
  return (
    <FieldGroup visit={sheet.visit} name={at} label={asked.label} hint={asked.hint}>
      <div class="measured">
        <input
          class="f few"
          name={amount}
          value={sheet.get(amount)}
          inputMode="decimal"
          aria-label={asked.label}
          autocomplete="off"
        />
        <select class="f" name={unit} aria-label={`${asked.label} (${sheet.words.unit})`}>
          {units.map(([value, label]) => (
            <option value={value} selected={value === sheet.get(unit)}>
              {label}
            </option>
          ))}
        </select>
      </div>
    </FieldGroup>
  );
}

const TIME_UNITS = ['days', 'hours', 'minutes', 'seconds'] as const;

export const durationInput = (sheet: Sheet, asked: FieldSpec): Input<Duration> => ({
  fill(value, at) {
    const ms = msOfDuration(value);
    const unit = TIME_UNITS.find((one) => ms % msOfDuration({ [one]: 1 }) === 0) ?? 'seconds';
    return [
      [fieldPath(at, 'amount'), String(ms / msOfDuration({ [unit]: 1 }))],
      [fieldPath(at, 'unit'), unit],
    ];
  },
  read(at) {
    const amount = sheet.get(fieldPath(at, 'amount')).trim();
    const unit = TIME_UNITS.find((one) => one === sheet.get(fieldPath(at, 'unit')));
    if (amount === '' || !unit) return sheet.addError(at, asked.label, 'missing');
    if (!/^\d{1,9}$/.test(amount)) return sheet.addError(at, asked.label, 'isInt');
    const value = { [unit]: Number(amount) };
    const ms = msOfDuration(value);
    return ms >= 60_000 && ms <= msOfDuration({ days: 366 }) ? value : sheet.addError(at, asked.label, 'isLasting');
  },
  show(at) {
    // Only API clients use seconds, so offer them only if the value is already in seconds.
    const units = TIME_UNITS.filter((one) => one !== 'seconds' || one === sheet.get(fieldPath(at, 'unit')));
    return (
      <AmountWithUnit sheet={sheet} asked={asked} at={at} units={units.map((one) => [one, sheet.words.time[one]])} />
    );
  },
});

export const quantityInput = (sheet: Sheet, asked: FieldSpec, units: readonly Unit[]): Input<Quantity> => ({
  fill: ({ amount, unit }, at) => [
    [fieldPath(at, 'amount'), toAmountField(sheet.visit, amount)],
    [fieldPath(at, 'unit'), unit],
  ],
  read(at) {
    const typed = sheet.get(fieldPath(at, 'amount')).trim();
    const unit = units.find((one) => one === sheet.get(fieldPath(at, 'unit')));
    if (typed === '' || !unit) return sheet.addError(at, asked.label, 'missing');
    const amount = readAmount(sheet.visit, fieldPath(at, 'amount'), typed, rulesOfUnit(sheet.visit, unit));
    if (typeof amount !== 'string') return sheet.addProblem({ ...amount, property: at, label: asked.label });
    return unit === 'H87' && amount.includes('.') ? sheet.addError(at, asked.label, 'isInt') : { amount, unit };
  },
  show: (at) => (
    <AmountWithUnit sheet={sheet} asked={asked} at={at} units={units.map((one) => [one, unitName(sheet.visit, one)])} />
  ),
});
