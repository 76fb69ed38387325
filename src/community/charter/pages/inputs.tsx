// The kinds of value that a rule is made of: how each is shown in a form, and how it is read back.
import type { VNode } from 'preact';
import { inLowestTerms, MOST_IN_A_FRACTION, type Fraction, type Threshold } from '#community';
import { msOfDuration, type Duration } from '#kernel';
import { shareInWords } from '#web/kit/clause.ts';
import { slugify } from '#web/kit/slugify.ts';
import { Checkbox, Field, FieldGroup, Select } from '#web/kit/form.tsx';
import { parseAmount } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import type { Words } from '#web/words';

/** An error in a typed value. `code` selects the error message, and `limit` is the bound for `min` and `max`. */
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
  /** `typed` gives the text of the field, or of one of its parts. */
  read(
    typed: (part?: string) => string | undefined,
    language: string,
    present: V | undefined,
  ): V | undefined | InputError;
}

/** Joins a part's name with a hyphen, because a dot would nest it inside the field. */
export const partName = (name: string, part?: string): string => (part === undefined ? name : `${name}-${part}`);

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

export const count = (least: number, most: number): Input<number> => ({
  show: ({ value = least, ...field }) => <Field {...field} value={String(value)} inputMode="numeric" />,
  read: (typed, language) => parseWholeNumber(typed(), language, least, most),
});

/** Empty means no limit. */
export const limit = (most: number): Input<number> => ({
  show: ({ value, ...field }) => (
    <Field {...field} hint={field.visit.words.charter.noLimit} value={value?.toString()} inputMode="numeric" />
  ),
  read: (typed, language) => (typed()?.trim() ? parseWholeNumber(typed(), language, 1, most) : undefined),
});

const UNITS = ['days', 'hours', 'minutes', 'seconds'] as const;
const msIn = (unit: (typeof UNITS)[number]): number => msOfDuration({ [unit]: 1 });

/** With `mayBeOff`, zero is allowed below `least`. */
export const period = (least: Duration, most: Duration, { mayBeOff = false } = {}): Input<Duration> => ({
  show({ value = {}, ...field }) {
    const { visit, name } = field;
    const { units, unit: label, zeroIsNone } = visit.words.charter;
    const ms = msOfDuration(value);
    const unit = UNITS.find((one) => ms % msIn(one) === 0) ?? 'seconds';
    const options = UNITS.filter((one) => one !== 'seconds' || one === unit).map((one) => [one, units[one]] as const);
    const hint = mayBeOff || msOfDuration(least) === 0 ? zeroIsNone : undefined;
    return (
      <div class="paired">
        <Field {...field} hint={hint} value={String(ms / msIn(unit))} inputMode="numeric" />
        <Select visit={visit} name={partName(name, 'unit')} label={label} value={unit} options={options} />
      </div>
    );
  },
  read(typed, language) {
    if (mayBeOff && typed()?.trim() === '0') return {};
    const unit = UNITS.find((one) => one === typed('unit')) ?? 'days';
    const [from, to] = [Math.ceil(msOfDuration(least) / msIn(unit)), Math.floor(msOfDuration(most) / msIn(unit))];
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
  if (!(n <= d && d >= 1 && d <= MOST_IN_A_FRACTION)) return undefined;
  return inLowestTerms({ n, d });
}

const isBelow = (a: Fraction, b: Fraction): boolean => a.n * b.d < b.n * a.d;

const restrictedShareInput = (isAllowed: (share: Fraction) => boolean, fault: string): Input<Fraction> => ({
  show: ({ value = NONE, ...field }) => (
    <Field {...field} hint={field.visit.words.charter.shareHint} value={shareInWords(field.visit, value)} />
  ),
  read(typed) {
    const fraction = parseFraction(typed());
    if (!fraction) return new InputError('share');
    return isAllowed(fraction) ? fraction : new InputError(fault);
  },
});

export const share = restrictedShareInput(() => true, 'share');
export const someShare = restrictedShareInput(({ n }) => n > 0, 'shareAboveZero');
export const halfAtMost = restrictedShareInput((one) => !isBelow(HALF, one), 'halfAtMost');
const majority = restrictedShareInput((one) => !isBelow(one, HALF), 'halfAtLeast');

export const threshold: Input<Threshold> = {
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
        {majority.show({ ...field, value })}
        <Select visit={visit} name={partName(name, 'how')} label={comparison} value={chosen} options={options} />
      </div>
    );
  },
  read(typed, language, present) {
    const fraction = majority.read(typed, language, present) as Fraction | InputError;
    if (fraction instanceof InputError) return fraction;
    const strict = typed('how') === 'more';
    if (strict && !isBelow(fraction, ALL)) return new InputError('moreThanAll');
    const mayTie = !strict && !isBelow(HALF, fraction);
    return { ...fraction, strict, ...(mayTie && { tie: present?.tie ?? 'passes' }) };
  },
};

export const onOff: Input<boolean> = {
  show: ({ value = false, ...field }) => <Checkbox {...field} checked={value} />,
  read: (typed) => typed() !== undefined,
};

type Naming<V> = (words: Words, value: V) => string;

export const oneOf = <V extends string | number>(values: readonly V[], nameOf: Naming<V>): Input<V> => ({
  show: ({ value, ...field }) => (
    <Select
      {...field}
      value={value?.toString()}
      options={values.map((one) => [String(one), nameOf(field.visit.words, one)])}
    />
  ),
  read: (typed) => values.find((one) => String(one) === typed()) ?? new InputError('isIn'),
});

export const severalOf = <V extends string>(values: readonly V[], nameOf: Naming<V>, least = 1): Input<V[]> => ({
  show: ({ value = [], ...field }) => (
    <FieldGroup {...field}>
      {values.map((one) => (
        <Checkbox
          visit={field.visit}
          name={partName(field.name, one)}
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

const MOST_TOPICS = 100;

export const topics: Input<string[]> = {
  show: ({ value = [], ...field }) => (
    <Field {...field} hint={field.visit.words.charter.topicsHint} value={value.join(', ')} />
  ),
  read(typed, _language, present = []) {
    const names = (typed() ?? '').split(/[,;]/).flatMap((name) => name.trim() || []);
    const codes = [...new Set(names.map((name) => (present.includes(name) ? name : slugify(name))))];
    if (codes.length > MOST_TOPICS) return new InputError('maxLength');
    return codes.includes('') ? new InputError('topics') : codes;
  },
};
