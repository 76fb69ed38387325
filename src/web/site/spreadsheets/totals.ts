// Adds up a workbook's columns, page by page. Different units and currencies are never added.
import { addAmounts } from '#kernel';
import type { Column, Row } from './columns.ts';

/** The cells of one row of totals. */
export type Total = ReadonlyMap<Column, string>;

export class Totals {
  /** By the column that names the unit or currency, if any, and then by what it names. */
  private readonly sums = new Map<Column | undefined, Map<string, Map<Column, string>>>();
  private readonly columns: readonly Column[];

  constructor(columns: readonly Column[]) {
    this.columns = columns.filter(({ isSummed }) => isSummed);
    for (const { unit, currency } of this.columns) this.sums.set(unit ?? currency, new Map());
  }

  add(row: Row): void {
    for (const column of this.columns) {
      const naming = column.unit ?? column.currency;
      const name = naming?.of(row);
      const amount = column.of(row);
      // A gift has a value, but no currency.
      if (amount === '' || name === '') continue;
      const byName = this.sums.get(naming);
      const total = byName?.get(name ?? '') ?? new Map(naming && [[naming, name ?? '']]);
      byName?.set(name ?? '', total.set(column, addAmounts(total.get(column) ?? '0', amount)));
    }
  }

  /** One row, unless there are several units or currencies. Then each has its own, so that none seems to be for another. */
  list(): Total[] {
    const groups = Array.from(this.sums.values(), (byName) => [...byName.values()]);
    const all = groups.flat();
    if (all.length === 0 || groups.some((group) => group.length > 1)) return all;
    return [new Map(all.flatMap((total) => [...total]))];
  }
}
