// Reads the lines of the forms for selling, accepting and correcting. A line's fields are named `lines.<lot>.<field>`.
import { readAll, readEach } from '#web/kit/all-faults.ts';
import { IntersectionType } from '@nestjs/mapped-types';
import { IsObject, IsString, IsUUID } from 'class-validator';
import { malformedField, notFound } from '#http';
import { defined, quantityOf, type Quantity, type Unit } from '#kernel';
import { Optional } from '#validation';
import { parseTypedAmount, parseTypedQuantity } from '#web/kit/amount.tsx';
import { marksOfPrice, splitAmount } from '#web/kit/typed-amount.ts';
import type { Visit } from '#web/visit.ts';
import { lotById, type LotRow, materialCustodyView } from '#custody';
import { parseTypedTime } from '#web/kit/backdate-field.tsx';
import { findHeapAmount, type Folds } from '../lots/heap-amount.ts';
import { ChosenRecipient } from '../lots/inline-registration.ts';
import { placesOfPrice } from '#custody/trade/money.ts';
import { basesFor, CURRENCIES, type Price, PRICE_AMOUNT, type PriceBasis, valueAt } from '#custody/trade/price.ts';
import { tradeRejections } from '#custody/trade/rejections.ts';
import type { SalesTables } from '#custody/trade/sales.queries.ts';
import { lastPriceKey, salesView } from '#custody/trade/sales.view.ts';
import { MAX_LINES } from '#custody/trade/sale.events.ts';
import { CheckedFigures } from './checked.form.ts';

class FilledLines extends CheckedFigures {
  @Optional()
  @IsObject()
  readonly lines?: object;

  @Optional()
  @IsString()
  readonly currency?: string;
}

export class FilledSale extends IntersectionType(FilledLines, ChosenRecipient) {
  @Optional()
  @IsString()
  readonly when?: string;

  @Optional()
  @IsString()
  readonly search?: string;

  /** What is still wanted of each request that the sale is to fill, by its id. */
  @Optional()
  @IsObject()
  readonly fills?: object;
}

export class FilledAnswer extends FilledLines {
  @IsUUID()
  readonly sale!: string;
}

type LineField = 'chosen' | 'amount' | 'sent' | 'purpose' | 'price' | 'per' | 'shown';

export const fieldOf = (lot: string, field: LineField): string => `lines.${lot}.${field}`;

/** The form for selling, with a buyer and one line filled in. */
export const sellPathOf = (to: string, lot: string, amount = ''): string =>
  `/sales/new?${new URLSearchParams({ to, [fieldOf(lot, 'chosen')]: 'on', [fieldOf(lot, 'amount')]: amount }).toString()}`;

/** The script asks for a foreseen refusal with the fields in the query. */
export const typedIn = (visit: Visit, name: string): string | undefined =>
  visit.submittedField(name) ?? visit.query[name];

export const listChosenLots = (visit: Visit): string[] =>
  [...new Set([...visit.submittedNames, ...Object.keys(visit.query)])].flatMap(
    (name) => /^lines\.([\w-]+)\.chosen$/.exec(name)?.[1] ?? [],
  );

const malformed = (property: string, code: string) => malformedField(property, `${property} is not valid`, code);

export const typedOnLine = (visit: Visit, lot: string, field: LineField): string | undefined =>
  typedIn(visit, fieldOf(lot, field))?.trim() || undefined;

/** @throws Rejection MalformedRequest */
export function parseLineAmount(
  visit: Visit,
  lot: string,
  unit: Unit,
  field: LineField = 'amount',
): Quantity | undefined {
  const typed = typedOnLine(visit, lot, field);
  return typed === undefined ? undefined : parseTypedQuantity(visit, fieldOf(lot, field), typed, unit);
}

type Basis = Readonly<{ currency: string | undefined; per: PriceBasis | undefined }>;

/** Takes the currency's sign and the price's unit beside the number, as in `R$ 2,10/kg`. @throws Rejection MalformedRequest */
export function parseTypedPrice(visit: Visit, property: string, typed: string, { currency, per }: Basis): string {
  const { say, words } = visit;
  const name = [currency, per && words.custody.trade.price.per[per]].filter(Boolean).join(' ');
  const marks = marksOfPrice(currency, per, say.language);
  const decimals = placesOfPrice(currency, per);
  const amount = parseTypedAmount(visit, property, typed, { name, marks, decimals, code: 'price' });
  if (!PRICE_AMOUNT.test(amount)) throw malformed(property, 'price');
  return amount;
}

/** @throws Rejection MalformedRequest */
function parseLinePrice(visit: Visit, lot: string, unit: Unit): Price | undefined {
  const typed = typedOnLine(visit, lot, 'price');
  if (typed === undefined) return undefined;
  const per = basesFor(unit).find((one) => one === typedOnLine(visit, lot, 'per'));
  const currency = CURRENCIES.find((one) => one === typedIn(visit, 'currency'));
  // Without a currency, no sign can be told to be the right one.
  if (!currency && splitAmount(typed, []).foreign) throw malformed('currency', 'missing');
  const amount = parseTypedPrice(visit, fieldOf(lot, 'price'), typed, { currency, per });
  if (!per) throw malformed(fieldOf(lot, 'per'), 'missing');
  if (Number(amount) === 0) return { amount, per };
  if (!currency) throw malformed('currency', 'missing');
  return { amount, currency, per };
}

export interface PricedLine {
  readonly lot: string;
  readonly material: string;
  readonly quantity: Quantity;
  readonly price?: Price | undefined;
}

export interface FiguresToCheck {
  readonly lines: readonly PricedLine[];
  readonly checked: string;
}

/** The form keeps the last price's unit, so a price for a kilogram is easily entered for a tonne. */
function isFarFromLastPrice({ lastPrice }: SalesTables, { material, quantity, price }: PricedLine): boolean {
  const [last, now] = [lastPrice.get(lastPriceKey(material, quantity.unit))?.price, price].map((one) =>
    valueAt(one, quantity),
  );
  const ratio = Number(now?.amount) / Number(last?.amount);
  return last?.currency === now?.currency && (ratio > 20 || ratio < 1 / 20);
}

/** @throws Rejection FigureInDoubt, unless the form has already shown how it reads these figures */
export async function assertFiguresChecked(visit: Visit, all: readonly PricedLine[]): Promise<void> {
  const sales = await visit.read(salesView);
  const typed = ({ lot }: PricedLine) =>
    (['amount', 'price', 'per'] as const).map((one) => typedOnLine(visit, lot, one) ?? '');
  const lines = all.filter((line) => isFarFromLastPrice(sales, line));
  const checked = String(lines.map((line) => [line.lot, ...typed(line)].join(' ')).toSorted());
  if (lines.length > 0 && checked !== typedIn(visit, 'checked'))
    throw tradeRejections.FigureInDoubt({ lines, checked } satisfies FiguresToCheck);
}

/** The ticked lots, their lines and the time. @throws Rejection if one is malformed or in doubt */
export async function parseSale(visit: Visit, filled: FilledSale, folds: Folds) {
  const tables = await visit.read(materialCustodyView);
  const rows = listChosenLots(visit).map((id) => lotById(tables, visit.viewer, id) ?? notFound('lot', id));
  if (rows.length === 0) throw tradeRejections.NoLineChosen();
  if (rows.length > MAX_LINES) throw tradeRejections.TooManyLines();
  const readLine = ({ key: lot, unit }: LotRow) => ({
    lot,
    ...defined(
      readAll({
        quantity: () => parseLineAmount(visit, lot, unit),
        price: () => parseLinePrice(visit, lot, unit),
        purpose: () => typedOnLine(visit, lot, 'purpose'),
      }),
    ),
  });
  const { typed, occurredAt } = readAll({
    typed: () => readEach(rows, readLine),
    occurredAt: () => parseTypedTime(visit, filled.when),
  });
  const lines = typed.map((line) => ({
    ...defined({ quantity: findHeapAmount(folds, line.lot, occurredAt) }),
    ...line,
  }));
  const goods = rows.map((row, i) => ({
    lot: row.key,
    material: row.material,
    quantity: quantityOf(row),
    ...lines[i],
  }));
  await assertFiguresChecked(visit, goods);
  return { rows, lines, goods, occurredAt };
}

/** Only a price that was edited is sent. So a form that has been open for a while does not undo another's change. */
export function parseChangedPrice(visit: Visit, lot: string, unit: Unit): { price?: Price; clearPrice?: true } {
  const typed = [typedOnLine(visit, lot, 'price'), typedOnLine(visit, lot, 'per'), typedIn(visit, 'currency')];
  if (joinPriceFields(typed) === (typedOnLine(visit, lot, 'shown') ?? '')) return {};
  return { clearPrice: true, ...defined({ price: parseLinePrice(visit, lot, unit) }) };
}

/** Empty if there is no price, whatever the unit and the currency. */
export const joinPriceFields = (fields: readonly (string | undefined)[]): string => (fields[0] ? fields.join('|') : '');
