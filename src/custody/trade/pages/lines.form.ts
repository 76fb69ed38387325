// Reads the lines of the forms for selling, accepting and correcting. A line's fields are named `lines.<lot>.<field>`.
import { IntersectionType } from '@nestjs/mapped-types';
import { IsObject, IsString, IsUUID } from 'class-validator';
import { malformedField } from '#http';
import { defined, type Quantity, type Unit } from '#kernel';
import { Optional } from '#validation';
import { parseTypedQuantity } from '#web/kit/amount.tsx';
import { parseAmount } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { ChosenRecipient } from '../../lots/pages/inline-registration.ts';
import { basesFor, CURRENCIES, PRICE_AMOUNT, type Price } from '../price.ts';
import { tradeRejections } from '../rejections.ts';

class FilledLines {
  @Optional()
  @IsObject()
  readonly lines?: object;

  @Optional()
  @IsString()
  readonly currency?: string;

  /** The ambiguous prices that have been shown back. */
  @Optional()
  @IsString()
  readonly checked?: string;
}

export class FilledSale extends IntersectionType(FilledLines, ChosenRecipient) {
  @Optional()
  @IsString()
  readonly when?: string;

  @Optional()
  @IsString()
  readonly search?: string;
}

export class FilledAnswer extends FilledLines {
  @IsUUID()
  readonly sale!: string;
}

type LineField = 'chosen' | 'amount' | 'purpose' | 'price' | 'per' | 'shown';

export const fieldOf = (lot: string, field: LineField): string => `lines.${lot}.${field}`;

/** The script asks for a foreseen refusal with the fields in the query. */
export const typedIn = (visit: Visit, name: string): string | undefined =>
  visit.submittedField(name) ?? visit.query[name];

export const listChosenLots = (visit: Visit): string[] =>
  [...new Set([...visit.submittedNames, ...Object.keys(visit.query)])].flatMap(
    (name) => /^lines\.([\w-]+)\.chosen$/.exec(name)?.[1] ?? [],
  );

const malformed = (property: string, code: string) => malformedField(property, `${property} is not valid`, code);

const typedOnLine = (visit: Visit, lot: string, field: LineField): string | undefined =>
  typedIn(visit, fieldOf(lot, field))?.trim() || undefined;

/** @throws Rejection MalformedRequest */
export function parseLineAmount(visit: Visit, lot: string, unit: Unit): Quantity | undefined {
  const typed = typedOnLine(visit, lot, 'amount');
  return typed === undefined ? undefined : parseTypedQuantity(visit, fieldOf(lot, 'amount'), typed, unit);
}

/** @throws Rejection MalformedRequest */
export function parseLinePrice(visit: Visit, lot: string, unit: Unit): Price | undefined {
  const typed = typedOnLine(visit, lot, 'price');
  if (typed === undefined) return undefined;
  const amount = parseAmount(typed, visit.say.language);
  if (amount === undefined || !PRICE_AMOUNT.test(amount)) throw malformed(fieldOf(lot, 'price'), 'price');
  const per = basesFor(unit).find((one) => one === typedOnLine(visit, lot, 'per'));
  if (!per) throw malformed(fieldOf(lot, 'per'), 'missing');
  const currency = CURRENCIES.find((one) => one === typedIn(visit, 'currency'));
  if (Number(amount) === 0) return { amount, per };
  if (!currency) throw malformed('currency', 'missing');
  return { amount, currency, per };
}

/** `1.250` is one and a quarter to some people, and over a thousand to others. */
export const isAmbiguous = (typed: string): boolean => /^[1-9]\d{0,2}[.,]\d{3}$/.test(typed);

export interface PricedLine {
  readonly lot: string;
  readonly material: string;
  readonly quantity: Quantity;
  readonly price?: Price | undefined;
}

export interface PricesToCheck {
  readonly lines: readonly (PricedLine & { readonly typed: string })[];
  readonly checked: string;
}

/** @throws Rejection PriceIsAmbiguous, unless the form has already shown how it reads these prices */
export function assertPricesChecked(visit: Visit, priced: readonly PricedLine[]): void {
  const lines = priced
    .map((line) => ({ ...line, typed: typedOnLine(visit, line.lot, 'price') ?? '' }))
    .filter(({ price, typed }) => price && isAmbiguous(typed));
  const checked = lines
    .map(({ lot, typed, price }) => `${lot} ${typed} ${price?.per}`)
    .toSorted()
    .join();
  if (lines.length > 0 && checked !== typedIn(visit, 'checked'))
    throw tradeRejections.PriceIsAmbiguous({ lines, checked } satisfies PricesToCheck);
}

/** Only a price that was edited is sent. So a form that has been open for a while does not undo another's change. */
export function parseChangedPrice(visit: Visit, lot: string, unit: Unit): { price?: Price; clearPrice?: true } {
  const typed = [typedOnLine(visit, lot, 'price'), typedOnLine(visit, lot, 'per'), typedIn(visit, 'currency')];
  if (joinPriceFields(typed) === (typedOnLine(visit, lot, 'shown') ?? '')) return {};
  return { clearPrice: true, ...defined({ price: parseLinePrice(visit, lot, unit) }) };
}

/** Empty if there is no price, whatever the unit and the currency. */
export const joinPriceFields = (fields: readonly (string | undefined)[]): string => (fields[0] ? fields.join('|') : '');
