// Form inputs for each type of value in the charter's rules. An input renders its field and parses the submitted text.
import type { VNode } from 'preact';
import { inLowestTerms, MAX_DENOMINATOR, type Fraction, type Threshold } from '#community';
import { msOfDuration, type Duration } from '#kernel';
import { formatPercentOrFraction } from '#web/kit/clause.ts';
import { slugify } from '#web/kit/slugify.ts';
import { Checkbox, Field, FieldGroup, Select } from '#web/kit/form.tsx';
import { parseAmount } from '#web/kit/typed-amount.ts';
import type { Visit, Words } from '#web/visit.ts';

/**
 * An error in a value that the user entered. `code` selects the error message. `limit` is the bound for the codes `min`
 * and `max`.
 */
export class InputError {
  constructor(
    readonly code: string,
    readonly limit?: number,
  ) {}
}

interface Props<V> {
  readonly visit: Visit;
  readonly name: string;
  readonly label: string;
  readonly value: V | undefined;
}

export interface Input<V> {
  show(props: Props<V>): VNode;
  /**
   * Parses the submitted value. `typed()` returns the field's text, and `typed('unit')` returns the text of its `unit`
   * sub-field.
   */
  read(
    typed: (part?: string) => string | undefined,
    language: string,
    present: V | undefined,
  ): V | undefined | InputError;
}

/**
 * Builds the name of a sub-field, such as `voting-unit`. It uses a hyphen, because the form parser treats a dot as
 * nesting.
 */
export const subfieldName = (name: string, part?: string): string => (part === undefined ? name : `${name}-${part}`);

function parseWholeNumber(
  text: string | undefined,
  language: string,
  least: number,
  most: number,
): number | InputError {
  const number = Number(parseAmount(text?.trim() || '?', language));
  if (!Number.isInteger(number)) return new InputError('isInt');
  if (number < least) return new InputError('min', least);
  return number > most ? new InputError('max', most) : number;
}

export const wholeNumberInput = (least: number, most: number): Input<number> => ({
  show: ({ value = least, ...field }) => <Field {...field} value={String(value)} inputMode="numeric" />,
  read: (typed, language) => parseWholeNumber(typed(), language, least, most),
});

/** An input for an optional upper limit. An empty field means no limit. */
export const optionalLimitInput = (most: number): Input<number> => ({
  show: ({ value, ...field }) => (
    <Field {...field} hint={field.visit.words.charter.noLimit} value={value?.toString()} inputMode="numeric" />
  ),
  read: (typed, language) => (typed()?.trim() ? parseWholeNumber(typed(), language, 1, most) : undefined),
});

const UNITS = ['days', 'hours', 'minutes', 'seconds'] as const;
const msPerUnit = (unit: (typeof UNITS)[number]): number => msOfDuration({ [unit]: 1 });

/**
 * An input for a duration between `least` and `most`. If `mayBeOff` is set, the user can also enter 0 to turn the rule
 * off.
 */
export const periodInput = (least: Duration, most: Duration, { mayBeOff = false } = {}): Input<Duration> => ({
  show({ value = {}, ...field }) {
    const { visit, name } = field;
    const { units, unit: label, zeroIsNone } = visit.words.charter;
    const ms = msOfDuration(value);
    const unit = UNITS.find((one) => ms % msPerUnit(one) === 0) ?? 'seconds';
    const options = UNITS.filter((one) => one !== 'seconds' || one === unit).map((one) => [one, units[one]] as const);
    const hint = mayBeOff || msOfDuration(least) === 0 ? zeroIsNone : undefined;
    return (
      <div class="paired">
        <Field {...field} hint={hint} value={String(ms / msPerUnit(unit))} inputMode="numeric" />
        <Select visit={visit} name={subfieldName(name, 'unit')} label={label} value={unit} options={options} />
      </div>
    );
  },
  read(typed, language) {
    if (mayBeOff && typed()?.trim() === '0') return {};
    const unit = UNITS.find((one) => one === typed('unit')) ?? 'days';
    const from = Math.ceil(msOfDuration(least) / msPerUnit(unit));
    const to = Math.floor(msOfDuration(most) / msPerUnit(unit));
    const amount = parseWholeNumber(typed(), language, from, to);
    return amount instanceof InputError ? amount : { [unit]: amount };
  },
});

const NONE: Fraction = { n: 0, d: 1 };
const ALL: Fraction = { n: 1, d: 1 };
const HALF: Fraction = { n: 1, d: 2 };

/** Parses `1/3`, `40%` or `12.5`. A bare number is a percentage. */
function parseFraction(text = ''): Fraction | undefined {
  const [, above, below] = /^\s*(\d+)\s*\/\s*(\d+)\s*$/.exec(text) ?? [];
  const [, percent = 'NaN'] = /^\s*(\d+(?:[.,]\d{1,2})?)\s*%?\s*$/.exec(text) ?? [];
  const [n, d] = above ? [Number(above), Number(below)] : [Math.round(Number(percent.replace(',', '.')) * 100), 10_000];
  if (!(n <= d && d >= 1 && d <= MAX_DENOMINATOR)) return undefined;
  return inLowestTerms({ n, d });
}

const isBelow = (a: Fraction, b: Fraction): boolean => a.n * b.d < b.n * a.d;

const restrictedFractionInput = (isAllowed: (share: Fraction) => boolean, fault: string): Input<Fraction> => ({
  show: ({ value = NONE, ...field }) => (
    <Field {...field} hint={field.visit.words.charter.shareHint} value={formatPercentOrFraction(field.visit, value)} />
  ),
  read(typed) {
    const fraction = parseFraction(typed());
    if (!fraction) return new InputError('share');
    return isAllowed(fraction) ? fraction : new InputError(fault);
  },
});

export const fractionInput = restrictedFractionInput(() => true, 'share');
export const nonZeroFractionInput = restrictedFractionInput(({ n }) => n > 0, 'shareAboveZero');
export const atMostHalfInput = restrictedFractionInput((one) => !isBelow(HALF, one), 'halfAtMost');
const atLeastHalfInput = restrictedFractionInput((one) => !isBelow(one, HALF), 'halfAtLeast');

export const thresholdInput: Input<Threshold> = {
  show({ value, ...field }) {
    const { visit, name } = field;
    const { comparison, moreThan, atLeast } = visit.words.charter;
    const options = [
      ['more', moreThan({ share: '…' })],
      ['least', atLeast({ share: '…' })],
    ] as const;
    const chosen = value?.strict ? 'more' : 'least';
    return (
      <div class="paired">
        {atLeastHalfInput.show({ ...field, value })}
        <Select visit={visit} name={subfieldName(name, 'how')} label={comparison} value={chosen} options={options} />
      </div>
    );
  },
  read(typed, language, present) {
    const fraction = atLeastHalfInput.read(typed, language, present);
    if (fraction === undefined || fraction instanceof InputError) return fraction;
    const strict = typed('how') === 'more';
    if (strict && !isBelow(fraction, ALL)) return new InputError('moreThanAll');
    const mayTie = !strict && !isBelow(HALF, fraction);
    return { ...fraction, strict, ...(mayTie && { tie: present?.tie ?? 'passes' }) };
  },
};

export const onOffInput: Input<boolean> = {
  show: ({ value = false, ...field }) => <Checkbox {...field} checked={value} />,
  read: (typed) => typed() !== undefined,
};

type Naming<V> = (words: Words, value: V) => string;

export const singleChoiceInput = <V extends string | number>(values: readonly V[], nameOf: Naming<V>): Input<V> => ({
  show: ({ value, ...field }) => (
    <Select
      {...field}
      value={value?.toString()}
      options={values.map((one) => [String(one), nameOf(field.visit.words, one)])}
    />
  ),
  read: (typed) => values.find((one) => String(one) === typed()) ?? new InputError('isIn'),
});

export const multipleChoiceInput = <V extends string>(
  values: readonly V[],
  nameOf: Naming<V>,
  least = 1,
): Input<V[]> => ({
  show: ({ value = [], ...field }) => (
    <FieldGroup {...field}>
      {values.map((one) => (
        <Checkbox
          visit={field.visit}
          name={subfieldName(field.name, one)}
          label={nameOf(field.visit.words, one)}
          checked={value.includes(one)}
        />
      ))}
    </FieldGroup>
  ),
  read(typed) {
    const ticked = values.filter((one) => typed(one) !== undefined);
    return ticked.length < least ? new InputError('ticked') : ticked;
  },
});

const MAX_TOPICS = 100;

export const topicsInput: Input<string[]> = {
  show: ({ value = [], ...field }) => (
    <Field {...field} hint={field.visit.words.charter.topicsHint} publicWhen="enacted" value={value.join(', ')} />
  ),
  read(typed, _language, present = []) {
    const names = (typed() ?? '').split(/[,;]/).flatMap((name) => name.trim() || []);
    const codes = [...new Set(names.map((name) => (present.includes(name) ? name : slugify(name))))];
    if (codes.length > MAX_TOPICS) return new InputError('maxLength');
    return codes.includes('') ? new InputError('topics') : codes;
  },
};
