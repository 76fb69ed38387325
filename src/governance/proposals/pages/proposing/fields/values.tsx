// Inputs for single values: text, numbers, dates, choices, durations and weights.
import { instantOf, msOfDuration, type Duration, type Instant, type Quantity } from '#kernel';
import { Field, FieldGroup, Select } from '#web/kit/form.tsx';
import { plainAmount } from '#web/kit/typed-amount.ts';
import { instantOfLocal } from '#web/speech.ts';
import { join, type Input, type Sheet } from './sheet.ts';

export interface Asked {
  readonly label: string;
  readonly hint?: string | undefined;
  readonly isOptional?: boolean;
}

export type Options<T extends string = string> = readonly (readonly [value: T, label: string, hint?: string])[];

/** Reads a field with `parse`. An empty field is not parsed, and is an error unless it is optional. */
function parsed<T>(sheet: Sheet, { label, isOptional }: Asked, at: string, parse: (typed: string) => T | undefined) {
  const typed = sheet.get(at);
  if (typed.trim() !== '') return parse(typed);
  return isOptional ? undefined : sheet.fault(at, label, 'missing');
}

const fieldOf = (sheet: Sheet, { label, hint, isOptional }: Asked, name: string) => ({
  visit: sheet.visit,
  name,
  label,
  hint,
  value: sheet.get(name),
  required: !isOptional,
});

export const text = (sheet: Sheet, asked: Asked, longest: number, rows?: number): Input<string> => ({
  fill: (value, at) => [[at, value]],
  read: (at) =>
    parsed(sheet, asked, at, (typed) =>
      typed.length > longest ? sheet.fault(at, asked.label, 'maxLength', longest) : typed,
    ),
  show: (at) => <Field {...fieldOf(sheet, asked, at)} {...(rows && { rows })} autocomplete="off" />,
});

/** A whole number from 1 to `most`. */
export const count = (sheet: Sheet, asked: Asked, most: number): Input<number> => ({
  fill: (value, at) => [[at, String(value)]],
  read: (at) =>
    parsed(sheet, asked, at, (typed) => {
      if (!/^\s*-?\d+\s*$/.test(typed)) return sheet.fault(at, asked.label, 'isInt');
      if (Number(typed) < 1) return sheet.fault(at, asked.label, 'min', 1);
      return Number(typed) > most ? sheet.fault(at, asked.label, 'max', most) : Number(typed);
    }),
  show: (at) => <Field {...fieldOf(sheet, asked, at)} type="number" min={1} max={most} class="f few" />,
});

/** A date, read as the end of that day in the community's time zone. */
export const lastDay = (sheet: Sheet, asked: Asked): Input<Instant> => ({
  fill: (value, at) => [[at, sheet.visit.say.local(value).slice(0, 10)]],
  read: (at) =>
    parsed(sheet, asked, at, (typed) => {
      const ms = instantOfLocal(typed, sheet.visit.say.timeZone);
      const isDay = ms !== undefined && sheet.visit.say.local(ms).slice(0, 10) === typed;
      return isDay ? instantOf(ms) : sheet.fault(at, asked.label, 'isDay');
    }),
  show: (at) => <Field {...fieldOf(sheet, asked, at)} type="date" />,
});

export const flag = (sheet: Sheet, label: string): Input<boolean> => ({
  fill: (value, at) => (value ? [[at, 'true']] : []),
  read: (at) => sheet.get(at) !== '' || undefined,
  show: (at) => (
    <label class="tick-box option flag">
      <input type="checkbox" name={at} value="true" checked={sheet.get(at) !== ''} />
      {label}
    </label>
  ),
});

/** A drop-down list for choosing one option. */
export const pick = <T extends string>(sheet: Sheet, asked: Asked, options: Options<T>, usual?: T): Input<T> => ({
  fill: (value, at) => [[at, value]],
  read(at, before) {
    const typed = sheet.get(at) || usual;
    if (typed === undefined && asked.isOptional) return undefined;
    const known = [before, ...options.map(([value]) => value)].find((value) => value === typed);
    return known ?? sheet.fault(at, asked.label, 'isIn');
  },
  show(at, before) {
    const none: Options = usual ? [] : [['', asked.isOptional ? sheet.words.none : sheet.words.choose]];
    // Show the text's current value even if it is no longer offered, or it would be dropped silently.
    const kept: Options = before === undefined || options.some(([one]) => one === before) ? [] : [[before, before]];
    const all = [...none, ...options, ...kept].map(([value, label]) => [value, label] as const);
    return <Select {...fieldOf(sheet, asked, at)} value={sheet.get(at) || usual} options={all} />;
  },
});

/** Radio buttons for choosing one option, with room for a hint beside each. */
export const radios = <T extends string>(sheet: Sheet, asked: Asked, options: Options<T>, usual?: T): Input<T> => ({
  ...pick(sheet, asked, options, usual),
  show: (at) => (
    <FieldGroup visit={sheet.visit} name={at} label={asked.label} hint={asked.hint}>
      {options.map(([value, label, hint]) => (
        <label class="tick-box option">
          <input
            type="radio"
            name={at}
            value={value}
            checked={value === (sheet.get(at) || (usual ?? ''))}
            required={!asked.isOptional}
          />
          <span>
            {label} {hint && <span class="hint">{hint}</span>}
          </span>
        </label>
      ))}
    </FieldGroup>
  ),
});

/** A number field with a drop-down list of units. */
function Measured({ sheet, asked, at, units }: { sheet: Sheet; asked: Asked; at: string; units: Options }) {
  const [amount, unit] = [join(at, 'amount'), join(at, 'unit')];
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

export const duration = (sheet: Sheet, asked: Asked): Input<Duration> => ({
  fill(value, at) {
    const ms = msOfDuration(value);
    const unit = TIME_UNITS.find((one) => ms % msOfDuration({ [one]: 1 }) === 0) ?? 'seconds';
    return [
      [join(at, 'amount'), String(ms / msOfDuration({ [unit]: 1 }))],
      [join(at, 'unit'), unit],
    ];
  },
  read(at) {
    const amount = sheet.get(join(at, 'amount')).trim();
    const unit = TIME_UNITS.find((one) => one === sheet.get(join(at, 'unit')));
    if (amount === '' || !unit) return sheet.fault(at, asked.label, 'missing');
    if (!/^\d{1,9}$/.test(amount)) return sheet.fault(at, asked.label, 'isInt');
    const value = { [unit]: Number(amount) };
    const ms = msOfDuration(value);
    return ms >= 60_000 && ms <= msOfDuration({ days: 366 }) ? value : sheet.fault(at, asked.label, 'isLasting');
  },
  show(at) {
    // Only API clients use seconds, so offer them only if the value is already in seconds.
    const units = TIME_UNITS.filter((one) => one !== 'seconds' || one === sheet.get(join(at, 'unit')));
    return <Measured sheet={sheet} asked={asked} at={at} units={units.map((one) => [one, sheet.words.time[one]])} />;
  },
});

const MASSES = [
  ['KGM', 'kg'],
  ['TNE', 't'],
  ['GRM', 'g'],
] as const;

export const mass = (sheet: Sheet, asked: Asked): Input<Quantity> => ({
  fill: ({ amount, unit }, at) => [
    // Use the reader's decimal mark: in German, "1.250" would mean 1250.
    [join(at, 'amount'), amount.replace('.', sheet.visit.say.number(0.5).charAt(1))],
    [join(at, 'unit'), unit],
  ],
  read(at) {
    const typed = sheet.get(join(at, 'amount')).trim();
    const [unit] = MASSES.find(([one]) => one === sheet.get(join(at, 'unit'))) ?? [];
    if (typed === '' || !unit) return sheet.fault(at, asked.label, 'missing');
    const amount = plainAmount(typed, sheet.visit.say.language);
    return amount === undefined ? sheet.fault(at, asked.label, 'amount') : { amount, unit };
  },
  show: (at) => <Measured sheet={sheet} asked={asked} at={at} units={MASSES} />,
});
