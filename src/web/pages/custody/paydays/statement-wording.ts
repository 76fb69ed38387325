// Words that several parts of a statement share.
import type { PaydayTerms, StatementCorrection, StatementGoods } from '#custody/paydays/payday.events.ts';
import type { Day } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { formatMoney, materialNameOf } from '../trade/wording.ts';

/** Has its year unless that is the payday's, so that a statement reads the same in later years. */
export function formatEarlierDay({ say }: Visit, terms: PaydayTerms, day: Day): string {
  const isSameYear = day.slice(0, 4) === terms.day.slice(0, 4);
  return (isSameYear ? say.dayAndMonth : say.dayAndYear)(say.noonOn(day));
}

/** The price by which these goods shared the payday's amount, if they did. */
export function formatListPrice(visit: Visit, { share, prices }: PaydayTerms, goods: StatementGoods) {
  const price = goods.brought && goods.unit === 'KGM' && prices?.find((one) => one.material === goods.material);
  return price && share ? formatMoney(visit, { amount: price.amount, currency: share.currency }) : undefined;
}

export function nameCorrection(visit: Visit, terms: PaydayTerms, correction: StatementCorrection): string {
  const words = visit.words.custody.paydays.statement;
  const { cause, day = terms.day } = correction;
  const material = correction.material && materialNameOf(visit, { material: correction.material });
  if (cause !== 'not-stated') return material ? `${words.causes[cause]} (${material})` : words.causes[cause];
  if (material) return words.correction.ofSales({ material });
  return words.correction.ofShare({ day: formatEarlierDay(visit, terms, day) });
}
