// A load at a glance: what was offered, and how much of it is accepted, refused and missing.
import type { CustodyTables, LoanHandoverRow, TransferRow } from '#custody';
import { compare, isNegative, isPositive, negated, quantityOf, subtract, type Quantity } from '#kernel';
import { describeGoods, formatExactQuantity } from '#web/kit/amount.tsx';
import { MaterialPatterns, patternFillOf } from '#web/kit/material.tsx';
import type { Visit } from '#web/visit.ts';
import { materialInSentence } from '../lots/naming.ts';
import { isRecordedReturn } from '../recorded-handovers/recorded-on-behalf.ts';

export interface Load {
  /** By the receiver, before any keeper corrected that. */
  readonly accepted: Quantity;
  readonly refused: Quantity;
  /** The absolute difference between the offered amount and the amount that arrived. */
  readonly difference: Quantity;
  readonly isOver: boolean;
  /** What counts as accepted instead, if keepers have corrected the receiver's figure. */
  readonly corrected: Quantity | undefined;
}

/** Splits a transfer into accepted, refused and missing amounts. The inputs default to the recorded amounts. */
export function breakDownLoad(transfer: TransferRow, statedAmount?: string, refusedAmount = transfer.refused): Load {
  const offered = quantityOf(transfer);
  const stated = { ...offered, amount: statedAmount ?? transfer.buyersWeight ?? transfer.amount };
  const arrived = { ...offered, amount: statedAmount ?? transfer.arrived ?? offered.amount };
  const refused = { ...offered, amount: refusedAmount ?? '0' };
  const missing = subtract(offered, stated);
  const isOver = isNegative(missing);
  const difference = isOver ? negated(missing) : missing;
  const corrected = compare(arrived, stated) === 0 ? undefined : subtract(arrived, refused);
  return { accepted: subtract(stated, refused), refused, difference, isOver, corrected };
}

/** Formats a quantity with non-breaking spaces, so that the number and its unit stay on one line. */
export const formatNonBreaking = (visit: Visit, amount: Quantity): string =>
  formatExactQuantity(visit, amount).replaceAll(' ', '\u00a0');

/**
 * The name of the person who made the offer. Falls back to their party's name, because outside parties cannot see who
 * acts for the community.
 */
export const giverNameOf = (visit: Visit, { offeredBy, from }: TransferRow): string =>
  visit.nameOf(offeredBy) ?? visit.name(from);

export function offerInWords(
  visit: Visit,
  tables: CustodyTables,
  transfer: TransferRow,
  loan?: LoanHandoverRow,
): string {
  const { handovers } = visit.words.custody;
  const material = materialInSentence(visit, tables, transfer.material);
  const what = describeGoods(visit, transfer, material, formatNonBreaking(visit, transfer));
  return isRecordedReturn(transfer) || (loan?.step === 'returned' && transfer.state === 'accepted')
    ? handovers.load.cameBack({ giver: visit.name(loan?.borrower ?? transfer.from), what })
    : handovers.load.offered({ giver: giverNameOf(visit, transfer), what });
}

export function differenceInWords(visit: Visit, { difference, isOver, corrected }: Load): string {
  const { over, short, differedBefore } = visit.words.custody.handovers.load;
  if (!isPositive(difference)) return '';
  const amount = formatNonBreaking(visit, difference);
  if (corrected) return differedBefore({ amount, isOver, corrected: formatNonBreaking(visit, corrected) });
  return (isOver ? over : short)({ amount });
}

export function LoadBar({
  visit,
  material,
  load,
  acceptedName,
  differenceName,
}: {
  readonly visit: Visit;
  readonly material: string;
  readonly load: Load;
  readonly acceptedName?: string | undefined;
  readonly differenceName?: string | undefined;
}) {
  const words = visit.words.custody.handovers.load;
  const accepted = Number(load.accepted.amount);
  const refused = Number(load.refused.amount);
  const missing = load.isOver ? 0 : Number(load.difference.amount);
  const toPercentWidth = (part: number): string => `${((100 * part) / (accepted + refused + missing)).toFixed(2)}%`;
  const key = [
    [acceptedName ?? words.accepted, load.accepted],
    [words.refused, load.refused],
    [load.isOver ? words.extra : (differenceName ?? words.missing), load.difference],
  ] as const;
  return (
    <>
      <MaterialPatterns codes={[material]} />
      <svg class="roll" aria-hidden="true">
        <rect width={toPercentWidth(accepted)} height="100%" fill={patternFillOf(material)} />
        <rect x={toPercentWidth(accepted)} width={toPercentWidth(refused)} height="100%" fill="url(#p-no)" />
        <rect
          class="load-gap"
          x={toPercentWidth(accepted + refused)}
          y="2%"
          width={toPercentWidth(missing)}
          height="96%"
        />
      </svg>
      <dl class="key">
        {key.map(([name, amount]) => (
          <div>
            <dt>{name}</dt>
            <dd>{formatExactQuantity(visit, amount)}</dd>
          </div>
        ))}
      </dl>
    </>
  );
}
