// What could make a share by what was sold wrong. The form, the shares, the statements and the workbook all say it.
import { addAmounts, addDays, dayOf, FIRST_DAY, LAST_DAY, type Day } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { formatAmounts, formatMoney } from '../trade/wording.ts';
import type { SharedAmount } from '#custody/brought/sharing.queries.ts';
import { roundSigned, type Due, type SoldSummary } from '#custody/brought/sold.ts';
import { broughtHref } from './amounts.ts';
import { nameBringer } from './bringers.ts';

export interface Warning {
  readonly text: string;
  readonly link?: { readonly text: string; readonly href: string };
}

/** `amount` is what is shared, if that is known yet. */
type Sold = Pick<SharedAmount, 'currency'> & { readonly sold: SoldSummary; readonly amount?: string };

/** The part of these members' shares that pays for loads from before the period. Undefined if there is none. */
export function formatEarlierPart(visit: Visit, { sold, currency, amount = sold.due }: Sold, dues: readonly Due[]) {
  const earlier = dues.map(({ forEarlierLoads }) => forEarlierLoads).reduce(addAmounts, '0');
  if (Number(earlier) <= 0 || Number(sold.due) <= 0) return undefined;
  return formatMoney(visit, { amount: roundSigned([earlier, amount], currency, sold.due), currency });
}

/** @param own Limits the warnings about members to these, for a statement. */
export function listWarnings(visit: Visit, sharing: Sold, own?: readonly Due[]): Warning[] {
  const { sold, currency } = sharing;
  const { period, enteredUntil } = sold;
  const words = visit.words.custody.brought.sharing.sold;
  const dues = own ?? sold.members;
  const money = (amount: string) => ({ amount: formatMoney(visit, { amount, currency }) });
  const earlier = formatEarlierPart(visit, sharing, dues);
  const format = (day: Day) => visit.say.day(visit.say.noonOn(day));
  const describeLateEntries = (to: Day): Warning => {
    const day = format(to);
    const href = broughtHref(visit, '/sharing', { period: { ...period, to }, currency });
    return { text: words.enteredLate({ day }), link: { text: words.shareUntil({ day }), href } };
  };
  const describeDebt = ({ member, due }: Due) =>
    words.debt({ name: nameBringer(visit, member), ...money(due.slice(1)) });
  const isNothingDue = Number(sold.due) <= 0;
  const warnings = [
    ...dues.map((one) => isNothingDue && Number(one.due) < 0 && describeDebt(one)),
    period.to >= dayOf(visit.say.now, visit.say.timeZone) && words.notOver,
    enteredUntil && describeLateEntries(enteredUntil),
    earlier && words.earlier({ amount: earlier }),
    Number(sold.returned) > 0 && words.returned(money(sold.returned)),
    sold.unpriced.length > 0 && words.unpriced({ amount: formatAmounts(visit, sold.unpriced) }),
    ...sold.otherCurrencies.map((other) => ({
      text: words.otherCurrency({ amount: formatMoney(visit, other) }),
      link: { text: words.shareIn(other), href: broughtHref(visit, '/sharing', { period, currency: other.currency }) },
    })),
    Number(sold.forNobody) > 0 && words.forNobody(money(sold.forNobody)),
    isNothingDue && period.from !== FIRST_DAY
      ? words.includeInNext({ day: format(period.from) })
      : period.to !== LAST_DAY && words.mustJoin({ day: format(addDays(period.to, 1)) }),
  ];
  return warnings.flatMap((one) => (one ? [typeof one === 'string' ? { text: one } : one] : []));
}

export const Warnings = ({ of }: { readonly of: readonly Warning[] }) => (
  <ul class="share-warnings">
    {of.map(({ text, link }) => (
      <li>
        {text}{' '}
        {link && (
          <a class="no-print" href={link.href}>
            {link.text}
          </a>
        )}
      </li>
    ))}
  </ul>
);
