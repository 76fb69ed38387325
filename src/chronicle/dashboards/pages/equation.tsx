// Every term from the stock at the start to the stock at the end, unrounded, so that anybody can add them up.
import { GAINS } from '#custody';
import { addDays, subtractAmounts, type Unit } from '#kernel';
import { formatExactNumber, unitName } from '#web/kit/amount.tsx';
import { total, listTerms, showsLosses, type CustodyShown, type ShownAmounts } from '../index.ts';
import { Amount, FoldedTable, type ChartProps } from './chart-parts.tsx';
import { withMinus } from './wording.ts';

type Row = ShownAmounts & { readonly name: string; readonly material?: string; readonly unit: Unit };

type Term = keyof ShownAmounts | 'others';

/** The terms that are only for members, as one. It follows from those that are public. */
const sumOtherChanges = ({ stockAtStart, takenIn, made, wentOut, inStock }: Row): string =>
  subtractAmounts(total([inStock, wentOut]), total([stockAtStart, takenIn, made]));

export function Equation({ custody, ...props }: ChartProps & { readonly custody: CustodyShown }) {
  const { visit, dashboard } = props;
  const { custody: words, measures } = visit.words.dashboards;
  const hasSum = custody.materials.filter(({ unit }) => unit === 'KGM').length > 1;
  const rows: Row[] = [
    ...(hasSum ? [{ ...custody, name: words.allByWeight, unit: 'KGM' as const }] : []),
    ...custody.materials,
  ];
  const terms = listTerms(custody).filter((term) => rows.some((row) => Number(row[term]) !== 0));
  const hasOthers = !showsLosses(custody) && rows.some((row) => Number(sumOtherChanges(row)) !== 0);
  const dayBefore = addDays(dashboard.from, -1);
  const exact = (amount: string): string => withMinus(formatExactNumber(visit, amount));
  const headingOf = (term: Term): string => {
    if (term === 'stockAtStart') return measures.stockAtStart;
    if (term === 'inStock') return `=\u00A0${words.stockAtEnd}`;
    if (term === 'others') return `+\u00A0${words.otherChanges}`;
    return `${GAINS.some((gain) => gain === term) ? '+' : '−'}\u00A0${measures[term]}`;
  };
  const columns: Term[] = ['stockAtStart', ...terms, ...(hasOthers ? (['others'] as const) : []), 'inStock'];
  const cell = (row: Row, term: Term) => {
    const amount = term === 'others' ? sumOtherChanges(row) : (row[term] ?? '0');
    return (
      <td class="n" data-label={headingOf(term)} data-zero={amount === '0' && term !== 'inStock' ? '' : undefined}>
        {term === 'others' ? (
          exact(amount)
        ) : (
          <Amount
            {...props}
            period={term === 'stockAtStart' ? { from: dayBefore, to: dayBefore } : dashboard}
            measure={term === 'stockAtStart' ? 'inStock' : term}
            amount={amount}
            of={row}
            text={exact(amount)}
          />
        )}
      </td>
    );
  };
  return (
    <FoldedTable id="equation" title={words.equation}>
      <thead>
        <tr>
          <th>{words.material}</th>
          {columns.map((term) => (
            <th class="n">{headingOf(term)}</th>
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
    </FoldedTable>
  );
}
