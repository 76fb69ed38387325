// Renders and parses amount fields, and formats amounts exactly where rounding would hide a difference.
import { answerFieldOf, edgeRejections } from '#http';
import { multiplyAmounts, quantity, type Quantity, type Unit } from '#kernel';
import type { Visit } from '../visit.ts';
import { Field, type FieldProblem } from './form.tsx';
import { decimalsOfUnit, listReadings, type Marks, marksOfUnit, splitAmount } from './typed-amount.ts';

/** More significant digits than any weighing scale shows. */
const ALL_DIGITS = 15;

export const formatExactNumber = ({ say }: Visit, amount: string): string => say.decimal(amount, ALL_DIGITS);

/** Formats a quantity without rounding, such as `10,200.5 kg`. */
export const formatExactQuantity = (visit: Visit, { amount, unit }: Quantity): string =>
  visit.words.units[unit]({ amount: formatExactNumber(visit, amount), isPlural: amount !== '1' });

/**
 * For example, `120.5 kg of copper` or `4 × bicycle`. Pass the material's name as it stands in a sentence.
 * @param amount how to write a weight or a volume
 */
export const describeGoods = (
  { words, say }: Pick<Visit, 'words' | 'say'>,
  quantity: Quantity,
  material: string,
  amount: string,
): string =>
  quantity.unit === 'H87'
    ? words.materials.times({ count: say.decimal(quantity.amount), material })
    : words.materials.of({ amount, material });

/** For example, `10,200.5 kg of glass cullet`. */
export const describeExactAmount = (visit: Visit, quantity: Quantity, material: string): string =>
  describeGoods(visit, quantity, material, formatExactQuantity(visit, quantity));

/** Like `describeExactAmount`, but from 10,000 on it rounds: `10.2 t of glass cullet`. */
export const describeWeighedAmount = (visit: Visit, quantity: Quantity, material: string): string =>
  describeGoods(visit, quantity, material, visit.formatWeighed(quantity));

export const unitName = ({ words }: Visit, unit: Unit): string =>
  words.units[unit]({ amount: '', isPlural: true }).trim();

/** Writes a decimal for a field, so that it can be read in only one way: `1250`, or `1.2550`. */
export function toAmountField({ say }: Visit, amount: string): string {
  const text = amount.replace('.', say.decimal(0.5).charAt(1));
  return listReadings(text, say.language).length > 1 ? `${text}0` : text;
}

/**
 * What a field for an amount or a price takes. `name` is its unit or currency, for the message about another one.
 * `code` picks the message in `words.faults` for a text that is no number.
 */
export type AmountRules = Readonly<{ name?: string; marks?: Marks; decimals?: number; code?: string }>;

export const rulesOfUnit = (visit: Visit, unit: Unit): AmountRules => ({
  name: unitName(visit, unit),
  marks: marksOfUnit(unit),
  decimals: decimalsOfUnit(unit),
});

/** A fraction is put in words, because `1.255` would be as unclear as what was typed. */
function describeReading(visit: Visit, amount: string): string {
  const [low, high] = [Math.floor(Number(amount)), Math.ceil(Number(amount))];
  return low === high ? amount : visit.words.form.between({ amount: formatExactNumber(visit, amount), low, high });
}

/** Returns the amount as a plain decimal, or else what is wrong. If it can be read in two ways, that is a question. */
export function readAmount(visit: Visit, property: string, typed: string, rules: AmountRules): string | FieldProblem {
  const { name = '', marks = [], decimals, code = 'amount' } = rules;
  const readings = listReadings(typed, visit.say.language, marks, decimals).map((one) => multiplyAmounts(one, '1'));
  const { foreign: mark } = splitAmount(typed, marks);
  const problem = { property, problem: `${property} must be a number with one reading`, code };
  if (readings.length < 2) return readings[0] ?? { ...problem, ...(mark && name && { foreign: { mark, own: name } }) };
  const answers = readings.map((amount) => [toAmountField(visit, amount), describeReading(visit, amount)] as const);
  return { ...problem, question: { typed, field: answerFieldOf(property, typed), answers } };
}

/** @throws Rejection MalformedRequest, which highlights the field when the form is shown again */
export function parseTypedAmount(visit: Visit, property: string, typed: string, rules: AmountRules): string {
  const amount = readAmount(visit, property, typed, rules);
  if (typeof amount === 'string') return amount;
  throw edgeRejections.MalformedRequest({ problems: [amount] });
}

/** @throws Rejection MalformedRequest */
export const parseTypedQuantity = (visit: Visit, property: string, typed: string, unit: Unit): Quantity =>
  quantity(parseTypedAmount(visit, property, typed, rulesOfUnit(visit, unit)), unit);

/** A field for an amount, with the unit in its label. `value` is an unformatted decimal string, such as `1200.5`. */
export function AmountField({ unit, label, value, ...field }: Parameters<typeof Field>[0] & { readonly unit: Unit }) {
  const shown = value === undefined ? undefined : toAmountField(field.visit, value);
  return (
    <Field
      {...field}
      label={`${label} (${unitName(field.visit, unit)})`}
      value={shown}
      inputMode="decimal"
      autocomplete="off"
    />
  );
}
