// Defines how a list chooses its spreadsheet columns, and the default columns if it chooses none.
import type { JsonSchema, WholeList } from '#http';
import { INSTANT, isUuid } from '#kernel';
import type { Words } from '#web/visit.ts';
import { isQuantity, type Column, type Columns, type Row } from './columns.ts';
import type { Table, Workbook } from './workbook.ts';

export interface ListSheet {
  readonly title?: keyof Words['spreadsheets']['titles'];
  /** The columns of the workbook, which is meant for people. */
  readonly columns?: (make: Columns) => readonly Column[] | Promise<readonly Column[]>;
  /** Columns that come before all others, in a workbook and in a CSV file. */
  readonly leading?: (make: Columns) => readonly Column[];
  /** Extra columns for values that are nested inside the rows. In a CSV file they come last. */
  readonly nested?: (make: Columns) => readonly Column[];
  /** The property with the row's own quantity. In a CSV file it gets the headings of an amount. */
  readonly amountIn?: string;
  /** The workbook's rows, if the page has another order than the API. */
  readonly order?: (make: Columns, pages: WholeList['pages']) => Table['rows'] | Promise<Table['rows']>;
  /** What else the workbook's first sheet does differently. */
  readonly table?: (make: Columns) => Partial<Table>;
  /** Further sheets of the workbook. */
  readonly moreTables?: (make: Columns) => readonly Table[];
  /** Set if the rows are what happened, so that a list without a period covers all time. */
  readonly isHistory?: true;
  /** Set for an operator's own projection. Names such as `amount` or `unit` mean nothing special there. */
  readonly isOwn?: true;
  /** Set if the rows are sessions, whose minutes the workbook shows. */
  readonly needsMinutes?: true;
  /** Extracts rows from a response that is not a page of rows. The CSV then has exactly the list's `columns`. */
  readonly rowsIn?: (body: unknown) => readonly Row[];
  /** Lays out a workbook that is more than one table of the rows. `columns` are then exactly those of the CSV. */
  readonly workbook?: (make: Columns, list: WholeList) => Workbook | Promise<Workbook>;
}

/** Each list's spreadsheet settings, keyed by the route's API path. */
export type ListSheets = Readonly<Record<string, ListSheet>>;

/**
 * Builds an empty value with the schema's shape. If a list has no rows, such a blank row still lets us work out its
 * column headings.
 */
export function blankValueFor({ type, properties, anyOf, oneOf, $ref }: JsonSchema, name = ''): unknown {
  const [choice] = anyOf ?? oneOf ?? [];
  if (choice) return blankValueFor(choice, name);
  if (properties)
    return Object.fromEntries(Object.entries(properties).map(([key, of]) => [key, blankValueFor(of, key)]));
  const [first] = [type].flat();
  if (first === 'array' || first === 'object' || $ref !== undefined) return first === 'array' ? [] : {};
  return name === 'unit' ? 'KGM' : '';
}

const listPropertyNames = (rows: readonly Row[]): string[] => [...new Set(rows.flatMap((row) => Object.keys(row)))];

/** Columns for every quantity in the rows, in base units, followed by the list's own nested columns. */
export function quantityAndNestedColumns(make: Columns, { nested, isOwn, amountIn }: ListSheet): Column[] {
  if (isOwn) return [];
  const properties = listPropertyNames(make.samples);
  return [
    ...(properties.includes('amount') && properties.includes('unit') ? make.amount() : []),
    ...properties
      .filter((name) => make.samples.some((row) => isQuantity(row[name])))
      .flatMap((name) => (name === amountIn ? make.amount(name) : make.quantity(name))),
    ...(nested?.(make) ?? []),
  ];
}

/** Properties left out of workbooks, because they are only useful to programs or are shown in kilograms instead. */
const NOT_FOR_PEOPLE = /^(key|since|position|amount|unit)$|(Hash|Root|Revision)$/;

function inferColumnForProperty(make: Columns, name: string): Column | undefined {
  const { visit, samples } = make;
  const values = samples.map((row) => row[name]).filter((value) => value !== null && value !== undefined);
  const everyValuePasses = (test: (value: unknown) => boolean): boolean => values.length > 0 && values.every(test);
  const hasName = (value: unknown): boolean => !isUuid(value) || visit.nameOf(value) !== undefined;
  if (name === 'lot') return make.lot();
  if (name === 'material') return make.material();
  if (everyValuePasses((value) => typeof value === 'number')) return make.column('number', name);
  if (everyValuePasses((value) => typeof value === 'string' && INSTANT.test(value))) return make.column('date', name);
  if (everyValuePasses((value) => typeof value === 'boolean'))
    return make.column('text', name, ({ [name]: is }) => is !== null && visit.words.readable[is ? 'yes' : 'no']);
  if (!everyValuePasses((value) => typeof value === 'string') || !values.some(hasName)) return undefined;
  return make.column('text', name, ({ [name]: value }) => (isUuid(value) ? visit.nameOf(value) : value));
}

/** The list's own columns or, by default, every property that is useful to people. */
export async function chooseWorkbookColumns(make: Columns, list: ListSheet): Promise<readonly Column[]> {
  if (list.columns) return list.columns(make);
  const inferred = listPropertyNames(make.samples).flatMap((name) => {
    if (list.isOwn) return (name !== 'lot' && inferColumnForProperty(make, name)) || make.column('text', name);
    return NOT_FOR_PEOPLE.test(name) ? [] : (inferColumnForProperty(make, name) ?? []);
  });
  return [...inferred, ...quantityAndNestedColumns(make, list)];
}
