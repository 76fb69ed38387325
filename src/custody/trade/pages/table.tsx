// A table of figures. On a phone, each row becomes a card.
import type { ComponentChildren } from 'preact';

export interface Column<R> {
  readonly heading: string;
  readonly of: (row: R) => ComponentChildren;
}

interface Props<R> {
  readonly rows: readonly R[];
  /** The first names the row. Those that are false, or empty in every row, are left out. */
  readonly columns: readonly [Column<R>, ...(Column<R> | false)[]];
}

export function FiguresTable<R>({ rows, columns: [first, ...rest] }: Props<R>) {
  const columns = rest.flatMap((column) => (column && rows.some((row) => column.of(row)) ? column : []));
  return (
    <table class="sale-table">
      <thead>
        <tr>
          <th>{first.heading}</th>
          {columns.map(({ heading }) => (
            <th class="n">{heading}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr>
            <th scope="row">{first.of(row)}</th>
            {columns.map(({ heading, of }) => (
              <td class="n" data-label={heading}>
                {of(row)}
              </td>
            ))}
          </tr>
        ))}
      </tbody>
    </table>
  );
}
