// Columns of a spreadsheet, made from the rows that the API gives the reader.
import { numberOf, type CustodyTables } from '#custody';
import type { HeapTables } from '#custody/heaps';
import type { GovernanceTables } from '#governance';
import { inBaseUnit, isUuid, UNITS, type Quantity } from '#kernel';
import { numberShown } from '#custody/lots/pages/naming.ts';
import type { Visit } from '../visit.ts';
import type { Words } from '../words/index.ts';

export type Row = Readonly<Record<string, unknown>>;

export interface Column {
  readonly heading: string;
  /** A `number` or `share` is an exact decimal, and a `date` an instant. */
  readonly kind: 'text' | 'number' | 'share' | 'date';
  /** Empty where the row has no value. */
  readonly of: (row: Row) => string;
}

/** What gives codes and ids their names. */
export interface Lookups {
  readonly custody: CustodyTables;
  readonly heaps: HeapTables;
  readonly governance: GovernanceTables;
}

export type Heading = keyof Words['spreadsheets']['headings'];
type Value = (row: Row) => unknown;

const BASE_UNITS = ['KGM', 'LTR', 'H87'] as const;

/** `wasteCode` → `Waste code`. */
export function headingOf(property: string): string {
  const words = property.replace(/(?<=[a-z0-9])(?=[A-Z])/g, ' ').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

export function isQuantity(value: unknown): value is Quantity {
  const { amount, unit } = (value ?? {}) as Row;
  return typeof amount === 'string' && UNITS.some((known) => known === unit);
}

const textOf = (value: unknown): string => (typeof value === 'string' || typeof value === 'number' ? `${value}` : '');

/** Each method takes a heading, and by default reads the property of the same name. */
export class Columns {
  readonly visit: Visit;
  readonly lookups: Lookups;
  /** The rows, or for an empty list one blank row with their properties. */
  readonly rows: readonly Row[];
  private readonly words: Words;

  /** @param words the language of the headings; cells are always in the reader's */
  constructor(visit: Visit, lookups: Lookups, rows: readonly Row[], words: Words) {
    this.visit = visit;
    this.lookups = lookups;
    this.rows = rows;
    this.words = words;
  }

  text = (heading: Heading, value?: Value): Column => this.column('text', heading, value);
  number = (heading: Heading, value?: Value): Column => this.column('number', heading, value);
  date = (heading: Heading, value?: Value): Column => this.column('date', heading, value);

  /** A property that has no translated heading gets its name in the API. */
  column(kind: Column['kind'], name: string, value: Value = (row) => row[name]): Column {
    const { headings } = this.words.spreadsheets;
    const heading = Object.hasOwn(headings, name) ? headings[name as Heading] : headingOf(name);
    return { heading, kind, of: (row) => textOf(value(row)) };
  }

  /** A person or party, as far as the reader may know the name. */
  name(heading: Heading, property: string = heading): Column {
    return this.text(heading, ({ [property]: id }) => isUuid(id) && this.visit.nameFirst(id));
  }

  /** One of a few values, in the reader's language. */
  choice(heading: Heading, labels: Readonly<Record<string, string>>, property: string = heading): Column {
    return this.text(heading, (row) => labels[textOf(row[property])] ?? row[property]);
  }

  /** The number on a lot's label. */
  lot(heading: Heading = 'lot', property: string = heading): Column {
    return this.text(heading, ({ [property]: lot }) => isUuid(lot) && numberShown(numberOf(lot)));
  }

  materialName = (code: unknown): string => this.visit.materialName(textOf(code)) ?? textOf(code);
  material = (): Column => this.text('material', (row) => this.materialName(row['material']));
  materialCode = (): Column => this.text('materialCode', (row) => row['material']);
  wasteCode = (): Column =>
    this.text('wasteCode', (row) => this.lookups.custody.material.get(textOf(row['material']))?.wasteCode);

  /** A row's own amount: `Kilograms`, whatever unit of mass it was entered in. */
  amount(): Column[] {
    const { units } = this.words.spreadsheets;
    return this.byUnit(
      (row) => row,
      (unit) => units[unit],
    );
  }

  /** Another quantity: `Accepted (kg)`. The property is a quantity, or an amount in the row's unit. */
  quantity(name: string, value: Value = (row) => row[name]): Column[] {
    const { heading } = this.column('number', name);
    const withUnit: Value = (row) => {
      const found = value(row);
      return typeof found === 'string' ? { amount: found, unit: row['unit'] } : found;
    };
    return this.byUnit(withUnit, (unit) => `${heading} (${this.words.units[unit]('', true).trim()})`);
  }

  /** Litres and pieces get their own columns where they occur, so that every column can be added up. */
  private byUnit(value: Value, heading: (unit: (typeof BASE_UNITS)[number]) => string): Column[] {
    const amountIn = (unit: string) => (row: Row) => {
      const found = value(row);
      const base = isQuantity(found) && found.amount !== '' ? inBaseUnit(found) : undefined;
      return base?.unit === unit ? base.amount : '';
    };
    return BASE_UNITS.map((unit): Column => ({ heading: heading(unit), kind: 'number', of: amountIn(unit) })).filter(
      ({ of }, index) => BASE_UNITS[index] === 'KGM' || this.rows.some((row) => of(row) !== ''),
    );
  }
}
