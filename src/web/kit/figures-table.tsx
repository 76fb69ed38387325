// A table of figures. On a phone, each row becomes a card.
import type { ComponentChildren } from 'preact';

export interface Column<R> {
  readonly heading: string;
  readonly of: (row: R) => ComponentChildren;
}

interface Props<R> {
  readonly rows: readonly R[];
  /** The row that adds up the others. */
  readonly sum?: R;
  /** The first names the row. Those that are empty in every row are left out. */
  readonly columns: readonly [Column<R>, ...Column<R>[]];
}

export function FiguresTable<R>({ rows, sum, columns: [first, ...rest] }: Props<R>) {
  const columns = rest.filter(({ of }) => rows.some(of));
  return (
    <table class="figures-table">
      <thead>
        <tr>
          <th scope="col">{first.heading}</th>
          {columns.map(({ heading }) => (
            <th scope="col" class="n">
              {heading}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr class={row === sum ? 'sum' : undefined}>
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
