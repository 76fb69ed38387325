// Renders and parses amount fields, and formats amounts exactly where rounding would hide a difference.
import { edgeRejections } from '#http';
import { quantity, type Quantity, type Unit } from '#kernel';
import type { Visit } from '../visit.ts';
import { Field, type FieldProblem } from './form.tsx';
import { marksOfUnit, parseAmount, splitAmount } from './typed-amount.ts';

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

/**
 * Says why a field's text is no amount. If it has another unit or currency sign, that is named as the cause.
 * @param name the field's own unit or currency
 */
export function amountProblem(
  property: string,
  typed: string,
  own: readonly string[],
  name: string,
  code = 'amount',
): FieldProblem {
  const { foreign: mark } = splitAmount(typed, own);
  return { property, problem: `${property} must be a number`, code, ...(mark && { foreign: { mark, own: name } }) };
}

/** @throws Rejection MalformedRequest, which highlights the field when the form is shown again */
export function parseTypedQuantity(visit: Visit, property: string, typed: string, unit: Unit): Quantity {
  const amount = parseAmount(typed, visit.say.language, marksOfUnit(unit));
  if (amount !== undefined) return quantity(amount, unit);
  throw edgeRejections.MalformedRequest({
    problems: [amountProblem(property, typed, marksOfUnit(unit), unitName(visit, unit))],
  });
}

/** A field for an amount, with the unit in its label. `value` is an unformatted decimal string, such as `1200.5`. */
export function AmountField({ unit, label, value, ...field }: Parameters<typeof Field>[0] & { readonly unit: Unit }) {
  const shown = value === undefined ? undefined : formatExactNumber(field.visit, value);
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
