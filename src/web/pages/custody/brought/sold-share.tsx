// A member's share by what was sold, on her statement.
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { FiguresTable } from '#web/kit/figures-table.tsx';
import type { Visit } from '#web/visit.ts';
import { formatMoney, materialNameOf, sortByMaterial } from '../trade/wording.ts';
import type { SharedAmount } from '#custody/brought/sharing.queries.ts';
import type { SoldGoods, SoldSummary } from '#custody/brought/sold.ts';
import { describeWhen } from './amounts.ts';
import { describeMethod, roundPart } from './sharing.ts';
import { listWarnings, Warnings } from './sold-warnings.tsx';

interface Props {
  readonly visit: Visit;
  readonly sharing: SharedAmount & { readonly sold: SoldSummary };
  readonly member: string;
}

export function SoldShare({ visit, sharing, member }: Props) {
  const { trade, brought } = visit.words.custody;
  const { sold: words } = brought.sharing;
  const { currency, shares, sold } = sharing;
  const { amount = '0' } = shares.find((share) => share.member === member) ?? {};
  const own = sold.members.filter((due) => due.member === member);
  const rows = own.flatMap(({ goods }) => goods);
  const when = describeWhen(visit.withFullDates(), sold.period);
  const amountOf = (figure: 'sold' | 'lost' | 'waiting') => ({
    heading: words.columns[figure],
    of: ({ unit, [figure]: part }: SoldGoods) =>
      part !== '0' && formatExactQuantity(visit, roundPart({ amount: part, unit })),
  });
  return (
    <div class="own-share">
      <p>
        {words.share({ when })} <b>{formatMoney(visit, { amount, currency })}</b>
      </p>
      {Number(amount) < 0 && <p>{words.overpaid}</p>}
      {rows.length > 0 && (
        <FiguresTable
          rows={sortByMaterial(visit, rows)}
          columns={[
            { heading: trade.columns.material, of: (row) => materialNameOf(visit, row) },
            amountOf('sold'),
            amountOf('lost'),
            { heading: words.columns.fetched, of: ({ fetched }) => formatMoney(visit, { amount: fetched, currency }) },
            amountOf('waiting'),
          ]}
        />
      )}
      <p>{shares.length > 0 ? describeMethod(visit, sharing) : words.nothingDue({ when })}</p>
      <Warnings of={listWarnings(visit, sharing, own)} />
    </div>
  );
}
