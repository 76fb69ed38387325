// Says how an amount was shared. The page, the statements and the workbook use the same sentences.
import type { Quantity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { sortByName } from '#web/kit/order.ts';
import type { Visit } from '#web/visit.ts';
import { PRICE_PLACES, roundProduct } from '#custody/trade/money.ts';
import { formatAmounts, formatMoney } from '../trade/wording.ts';
import type { SharedAmount } from '#custody/brought/sharing.queries.ts';
import type { Books } from '#custody/brought/sold.ts';
import { nameBringer } from './bringers.ts';

export const formatKilograms = (visit: Visit, amount: string): string =>
  formatExactQuantity(visit, { amount, unit: 'KGM' });

/** Parts of a sale are rounded only for reading, so that their total is the weight that was sold. */
export const roundPart = ({ amount, unit }: Quantity): Quantity => ({
  amount: String(Number(Number(amount).toFixed(3))),
  unit,
});

export const booksOf = (visit: Visit): Books => ({
  viewer: visit.viewer,
  position: visit.position,
  positionBefore: (time) => visit.positionBefore(time),
  read: (view, position) => visit.atPosition(position).read(view),
});

export const listSharesByName = (visit: Visit, { shares }: SharedAmount) =>
  sortByName(shares.map((share) => ({ ...share, name: nameBringer(visit, share.member) })));

/** Only for a sharing that has shares. */
export function describeMethod(visit: Visit, sharing: SharedAmount): string {
  const { how, rounding } = visit.words.custody.brought.sharing;
  const { amount, currency, method, kilograms, shares } = sharing;
  const worth = sharing.sold?.due ?? sharing.worth ?? '0';
  const part = Number(amount) / Number(worth);
  const sentence = how[method]({
    total: formatMoney(visit, sharing),
    count: shares.length,
    part:
      part === 1 ? undefined : part.toLocaleString(visit.say.locale, { style: 'percent', maximumFractionDigits: 2 }),
    worth: formatMoney(visit, { amount: worth, currency }),
    kilograms: formatKilograms(visit, kilograms),
    rate: sharing.sold ? '' : formatMoney(visit, { amount: roundProduct([amount], PRICE_PLACES, kilograms), currency }),
  });
  return `${sentence} ${rounding}`;
}

export const describeLeftOut = (visit: Visit, { leftOut }: SharedAmount): string[] =>
  (['unweighed', 'keptByMembers', 'withoutMember'] as const)
    .filter((why) => leftOut[why].length > 0)
    .map((why) => visit.words.custody.brought.sharing.leftOut[why]({ amount: formatAmounts(visit, leftOut[why]) }));
