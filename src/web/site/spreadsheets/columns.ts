// Builds spreadsheet columns from the rows that the API returns to the viewer.
import {
  lotNumberOf,
  type CorrectionTables,
  type CustodyTables,
  type HeapTables,
  type LoanTables,
  type MaterialRow,
  type SalesTables,
} from '#custody';
import type { CountedMinutes, GovernanceTables, PollTables, SessionTables } from '#governance';
import type { Row } from '#http';
import { dimensionOf, inBaseUnit, isUuid, UNITS, type Quantity } from '#kernel';
import { formatLotNumber } from '#web/pages/custody/lots/naming.ts';
import type { Visit, Words } from '#web/visit.ts';

export type { Row };

export interface Column {
  readonly heading: string;
  /** A `number` or `share` value is an exact decimal. A `date` value is a timestamp, and a `day` is `2147-03-02`. */
  readonly kind: 'text' | 'number' | 'share' | 'date' | 'day';
  /** Excel's number format, if not the usual one for the kind. */
  readonly format?: string;
  /** Returns the cell's text, or an empty string if the row has no value. */
  readonly of: (row: Row) => string;
  /** Makes the column optional: it is left out unless some row needs it. */
  readonly isNeededBy?: (row: Row) => boolean;
  /** In a workbook, the column gets a total. */
  readonly isSummed?: true;
  /** The column that says what each amount is measured in. Each unit gets a total of its own. */
  readonly unit?: Column;
  /** Likewise for money, which is also shown with its currency's decimals. */
  readonly currency?: Column;
}

/** The tables used to look up names for codes and ids. */
export interface Lookups {
  readonly custody: CustodyTables;
  readonly heaps: HeapTables;
  readonly loans: LoanTables;
  readonly corrections: CorrectionTables;
  readonly sales: SalesTables;
  readonly governance: GovernanceTables;
  readonly sessions: SessionTables;
  readonly polls: PollTables;
  /** By session. Empty except in a workbook that needs them. */
  readonly minutes: ReadonlyMap<string, CountedMinutes>;
}

export const summed = (column: Column): Column => ({ ...column, isSummed: true });

/** Leaves the column out if it is empty in every row. */
export const optional = (column: Column): Column => ({ ...column, isNeededBy: (row) => column.of(row) !== '' });

export type Heading = keyof Words['spreadsheets']['headings'];
type Value = (row: Row) => unknown;

const BASE_UNITS = ['KGM', 'LTR', 'H87'] as const;

/** `wasteCode` → `Waste code`. */
export function propertyToHeading(property: string): string {
  const words = property.replace(/(?<=[a-z0-9])(?=[A-Z])/g, ' ').toLowerCase();
  return words.charAt(0).toUpperCase() + words.slice(1);
}

export function isQuantity(value: unknown): value is Quantity {
  if (typeof value !== 'object' || value === null || !('amount' in value && 'unit' in value)) return false;
  return typeof value.amount === 'string' && UNITS.some((known) => known === value.unit);
}

const toCellText = (value: unknown): string =>
  typeof value === 'string' || typeof value === 'number' ? `${value}` : '';

/**
 * Builds the columns of a spreadsheet. Most methods take a heading key and, by default, read the row property with the
 * same name.
 */
export class Columns {
  readonly visit: Visit;
  readonly lookups: Lookups;
  /** For lists that do not name their columns: see `sampleRows`. An empty list has one blank row. */
  readonly samples: readonly Row[];
  /** The texts in the language of the headings. */
  readonly words: Words;
  private readonly catalogue = new Map<string, MaterialRow | undefined>();

  /** @param words The language of the headings. Cells are always in the viewer's language. */
  constructor(visit: Visit, lookups: Lookups, samples: readonly Row[], words: Words) {
    this.visit = visit;
    this.lookups = lookups;
    this.samples = samples;
    this.words = words;
  }

  text = (heading: Heading, value?: Value): Column => this.column('text', heading, value);
  number = (heading: Heading, value?: Value): Column => this.column('number', heading, value);
  date = (heading: Heading, value?: Value): Column => this.column('date', heading, value);

  /** Builds a column. If the property has no translated heading, the heading is made from its name in the API. */
  column(kind: Column['kind'], name: string, value: Value = (row) => row[name]): Column {
    const headings: Readonly<Record<string, string>> = this.words.spreadsheets.headings;
    const heading = (Object.hasOwn(headings, name) && headings[name]) || propertyToHeading(name);
    return { heading, kind, of: (row) => toCellText(value(row)) };
  }

  /** The name of a person or party, if the viewer may see it. */
  name(heading: Heading, property: string = heading): Column {
    return this.text(heading, ({ [property]: id }) => isUuid(id) && this.visit.capitalisedName(id));
  }

  /** An enum value, translated into the viewer's language. */
  choice(heading: Heading, labels: Readonly<Record<string, string>>, property: string = heading): Column {
    return this.text(heading, (row) => labels[toCellText(row[property])] ?? row[property]);
  }

  /** A property that is a list, with its items in one cell. */
  joined<T>(
    heading: Heading,
    describe: (item: T, index: number, row: Row) => string,
    property: string = heading,
  ): Column {
    return this.text(heading, (row) =>
      ((row[property] ?? []) as readonly T[]).map((item, i) => describe(item, i, row)).join('; '),
    );
  }

  /** The number on a lot's label. */
  lot(heading: Heading = 'lot', property: string = heading): Column {
    return this.text(heading, ({ [property]: lot }) => isUuid(lot) && formatLotNumber(lotNumberOf(lot)));
  }

  private findMaterial(code: string): MaterialRow | undefined {
    if (!this.catalogue.has(code)) this.catalogue.set(code, this.lookups.custody.material.get(code));
    return this.catalogue.get(code);
  }

  materialName = (code: unknown): string => this.findMaterial(toCellText(code))?.name ?? toCellText(code);
  material = (): Column => this.text('material', (row) => this.materialName(row['material']));
  materials = (codes: Value = (row) => row['materials']): Column =>
    this.text('materials', (row) => [codes(row)].flat().map(this.materialName).join('; '));
  materialCode = (): Column => this.text('materialCode', (row) => row['material']);
  wasteCode = (): Column => this.text('wasteCode', (row) => this.findMaterial(toCellText(row['material']))?.wasteCode);

  /**
   * Columns for the row's own `amount` and `unit`. Masses go in a `Kilograms` column, whichever unit they were entered
   * in. With a `property`, the quantity is read from there.
   */
  amount(property?: string): Column[] {
    const { units } = this.words.spreadsheets;
    return this.columnsByUnit(
      (row) => (property === undefined ? row : row[property]),
      (unit) => units[unit],
    );
  }

  /**
   * Columns for a further quantity in the row, such as `Accepted (kg)`. The property holds either a quantity with its
   * own unit, or a bare amount in the row's unit.
   */
  quantity(name: string, value: Value = (row) => row[name], heading = this.column('number', name).heading): Column[] {
    const withUnit: Value = (row) => {
      const found = value(row);
      return typeof found === 'string' ? { amount: found, unit: row['unit'] } : found;
    };
    return this.columnsByUnit(
      withUnit,
      (unit) => `${heading} (${this.words.units[unit]({ amount: '', isPlural: true }).trim()})`,
    );
  }

  /**
   * Builds one column per unit, so that each column can be summed. Kilograms always get one. Litres and pieces get one
   * only if a row uses them.
   */
  private columnsByUnit(value: Value, heading: (unit: (typeof BASE_UNITS)[number]) => string): Column[] {
    return BASE_UNITS.map((unit): Column => {
      const of = (row: Row): string => {
        const found = value(row);
        const isInUnit = isQuantity(found) && found.amount !== '' && dimensionOf(found.unit) === dimensionOf(unit);
        return isInUnit ? inBaseUnit(found).amount : '';
      };
      const column: Column = { heading: heading(unit), kind: 'number', of };
      return unit === 'KGM' ? column : optional(column);
    });
  }
}
