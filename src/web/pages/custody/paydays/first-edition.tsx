// The goods on a statement of the first edition. Its figures were rounded, and do not add up.
import type { PaydayTerms, StatementGoods } from '#custody/paydays/payday.events.ts';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import type { Visit } from '#web/visit.ts';
import { formatMoney, materialNameOf, sortByMaterial } from '../trade/wording.ts';
import { formatListPrice } from './statement-wording.ts';

interface Props {
  readonly visit: Visit;
  readonly terms: PaydayTerms;
  readonly goods: readonly StatementGoods[];
}

export function FirstEditionGoods({ visit, terms, goods }: Props) {
  if (goods.length === 0) return null;
  const { trade, paydays } = visit.words.custody;
  const { columns } = paydays.statement;
  const amountOf = (figure: Exclude<keyof typeof columns, 'price' | 'fetched'>) => ({
    heading: columns[figure],
    of: ({ unit, [figure]: amount }: StatementGoods) => amount && formatExactQuantity(visit, { amount, unit }),
  });
  return (
    <FiguresTable
      rows={sortByMaterial(visit, goods)}
      columns={[
        { heading: trade.columns.material, of: (row) => materialNameOf(visit, row) },
        ...(['brought', 'late', 'corrected'] as const).map(amountOf),
        { heading: columns.price, of: (row) => formatListPrice(visit, terms, row) },
        ...(['used', 'sold'] as const).map(amountOf),
        { heading: columns.fetched, of: ({ fetched }) => fetched && formatMoney(visit, ...fetched) },
        ...(['lost', 'unpriced', 'waiting'] as const).map(amountOf),
      ]}
    />
  );
}
