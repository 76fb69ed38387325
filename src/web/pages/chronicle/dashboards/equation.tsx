// Every term from the stock at the start to the stock at the end, unrounded, so that anybody can add them up.
import { addDays, type Period, type Quantity, type Unit } from '#kernel';
import { formatExactNumber, unitName } from '#web/kit/amount.tsx';
import {
  listTerms,
  showsLosses,
  splitThefts,
  sumOtherChanges,
  type CustodyShown,
  type ShownAmounts,
  type ShownMeasure,
} from '#chronicle/dashboards';
import { FoldedTable, Linked, linkEntries, type ChartProps } from './chart-parts.tsx';
import { entryLinks } from './links.ts';
import { withMinus } from './wording.ts';
import { nameLosses } from '#web/pages/custody/trade/in-figures.tsx';

type Row = Record<ShownMeasure, string | null> &
  ShownAmounts & { readonly name: string; readonly material?: string; readonly unit: Unit };

type Term = ShownMeasure | 'others';

const LEAVING: readonly Term[] = ['passedOn', 'used', 'disposed', 'stolen'];

function amountOfTerm(row: Row, term: Term): string {
  if (term === 'others') return showsLosses(row) ? '0' : sumOtherChanges(row);
  return row[term] ?? '0';
}

interface RowsProps extends Omit<ChartProps, 'dashboard'> {
  readonly period: Period;
  readonly rows: readonly Row[];
  /** The part of the first row's losses that buyers' scales showed. */
  readonly shortfalls?: readonly Quantity[];
}

/** The head and body of the equation's table. */
export function EquationRows({ period, rows, shortfalls = [], ...props }: RowsProps) {
  const { visit } = props;
  const { custody: words, measures } = visit.words.dashboards;
  const possible: Term[] = [...listTerms({ materials: rows, lost: rows[0]?.lost ?? null }), 'cameBack', 'others'];
  const terms = possible.filter((term) => rows.some((row) => amountOfTerm(row, term) !== '0'));
  const dayBefore = addDays(period.from, -1);
  const exact = (amount: string): string => withMinus(formatExactNumber(visit, amount));
  const headingOf = (term: Term): string => {
    if (term === 'stockAtStart') return measures.stockAtStart;
    if (term === 'inStock') return `=\u00A0${words.stockAtEnd}`;
    if (term === 'others') return `+\u00A0${words.otherChanges}`;
    if (term === 'cameBack') return `+\u00A0${measures.cameBack}`;
    if (term === 'lost' && rows[0])
      return `−\u00A0${nameLosses(visit, shortfalls, [{ amount: rows[0].lost ?? '0', unit: rows[0].unit }], measures.lost)}`;
    return `${LEAVING.includes(term) ? '−' : '+'}\u00A0${measures[term]}`;
  };
  const columns: Term[] = ['stockAtStart', ...terms, 'inStock'];
  const cell = (row: Row, term: Term) => {
    const amount = amountOfTerm(row, term);
    const of = { material: row.material, unit: row.unit };
    const entries =
      term === 'stockAtStart'
        ? entryLinks.movements({ from: dayBefore, to: dayBefore }, 'inStock', of)
        : term !== 'others' && entryLinks.movements(period, term === 'cameBack' ? 'stolen' : term, of);
    return (
      <td class="n" data-label={headingOf(term)} data-zero={amount === '0' && term !== 'inStock' ? '' : undefined}>
        <Linked to={entries && amount !== '0' ? linkEntries(props, entries) : undefined}>{exact(amount)}</Linked>
      </td>
    );
  };
  return (
    <>
      <thead>
        <tr>
          <th>{words.material}</th>
          {columns.map((term) => (
            <th class={term === 'lost' && shortfalls.length > 0 ? 'n long' : 'n'}>{headingOf(term)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {rows.map((row) => (
          <tr class={row.material === undefined ? 'sum' : undefined}>
            <th scope="row">
              {row.name} <span class="soft">({unitName(visit, row.unit)})</span>
            </th>
            {columns.map((term) => cell(row, term))}
          </tr>
        ))}
      </tbody>
    </>
  );
}

export function Equation({
  custody,
  dashboard,
  open = false,
  ...props
}: ChartProps & Pick<RowsProps, 'shortfalls'> & { readonly custody: CustodyShown; readonly open?: boolean }) {
  const { allByWeight, equation } = props.visit.words.dashboards.custody;
  const weighed = custody.materials.filter(({ unit }) => unit === 'KGM');
  const sum: Row[] =
    weighed.length > 1 ? [{ ...custody, ...splitThefts(weighed), name: allByWeight, unit: 'KGM' }] : [];
  const rows = custody.materials.map((one) => ({ ...one, ...splitThefts([one]) }));
  return (
    <FoldedTable id="equation" title={equation} open={open}>
      <EquationRows {...props} period={dashboard} rows={[...sum, ...rows]} />
    </FoldedTable>
  );
}
