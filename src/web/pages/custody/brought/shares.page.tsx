// Each member's share of an amount.
import type { Period } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { paginate } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { correctionsView } from '#custody/corrections';
import { sumByUnit } from '#custody/ledger/figures.queries.ts';
import { LedgerPager } from '../ledger/links.tsx';
import { productionView } from '#custody/runs';
import { formatAmounts, formatMoney } from '../trade/wording.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import type { SharedAmount } from '#custody/brought/sharing.queries.ts';
import type { Due } from '#custody/brought/sold.ts';
import { broughtHref, describeWhen } from './amounts.ts';
import { describeLeftOut, describeMethod, formatKilograms, listSharesByName, roundPart } from './sharing.ts';
import { formatEarlierPart, listWarnings, Warnings } from './sold-warnings.tsx';

interface Props {
  readonly visit: Visit;
  readonly period: Period;
  readonly sharing: SharedAmount;
  /** Whether a correction is waiting for a second person. */
  readonly mayChange: boolean;
}

const SHARES_PER_PAGE = 500;

export async function hasWaitingCorrections(visit: Visit): Promise<boolean> {
  const entries = (await visit.read(correctionsView)).correction.list({ where: { state: 'waiting' }, limit: 1 }).rows;
  const sales = (await visit.read(salesView)).waiting.list({ limit: 1 }).rows;
  const runs = (await visit.read(productionView)).run.list({ where: { needsSecond: true } }).rows;
  return entries.length + sales.length > 0 || runs.some(({ waiting }) => waiting);
}

/** What was sold counts in any unit. */
function formatCounted(visit: Visit, kilograms: string, dues: readonly Due[] = []): string {
  const sold = dues.flatMap(({ goods }) => goods.map(({ sold: amount, unit }) => ({ amount, unit })));
  return formatAmounts(visit, sumByUnit(sold).map(roundPart)) || formatKilograms(visit, kilograms);
}

function ShareTable({ visit, period, sharing }: Props) {
  const { brought: words } = visit.words.custody;
  const page = paginate(visit, listSharesByName(visit, sharing), SHARES_PER_PAGE);
  const { sold } = sharing;
  const dues = Map.groupBy(sold?.members ?? [], ({ member }) => member);
  const describeShare = (member: string, amount: string) => {
    if (Number(amount) < 0) return words.sharing.sold.overpaid;
    const earlier = sold && formatEarlierPart(visit, { ...sharing, sold }, dues.get(member) ?? []);
    return earlier && words.sharing.sold.ownEarlier({ amount: earlier });
  };
  return (
    <>
      <table>
        <thead>
          <tr>
            <th scope="col">{words.member}</th>
            <th scope="col" class="n">
              {sold ? words.sharing.sold.columns.sold : words.sharing.counted}
            </th>
            <th scope="col" class="n">
              {words.sharing.share}
            </th>
          </tr>
        </thead>
        <tbody>
          {page.rows.map(({ member, name, kilograms, amount }) => (
            <tr>
              <th scope="row">
                <a href={broughtHref(visit, '/statements', { member, period, sharing })}>{name}</a>
              </th>
              <td class="n">{formatCounted(visit, kilograms, dues.get(member))}</td>
              <td class="n">
                {formatMoney(visit, { amount, currency: sharing.currency })}{' '}
                <small>{describeShare(member, amount)}</small>
              </td>
            </tr>
          ))}
          {page.next === undefined && (
            <tr class="total">
              <th scope="row">{words.total}</th>
              <td class="n">{formatCounted(visit, sharing.kilograms, sold?.members)}</td>
              <td class="n">{formatMoney(visit, sharing)}</td>
            </tr>
          )}
        </tbody>
      </table>
      <LedgerPager visit={visit} page={page} />
    </>
  );
}

export function SharesPage(props: Props) {
  const { visit, period, sharing } = props;
  const { brought: words } = visit.words.custody;
  const when = describeWhen(visit, period);
  const { sold } = sharing;
  const count = sharing.shares.length;
  const { heading } = sold ? words.sharing.sold : words.sharing;
  const actions = (
    <>
      <ButtonLink href={broughtHref(visit, '/statements', { period, sharing })}>{words.statements.title}</ButtonLink>
      <More visit={visit}>
        <a href={broughtHref(visit, '.xlsx', { period, sharing })}>{visit.words.readable.spreadsheet}</a>
      </More>
    </>
  );
  return (
    <>
      <p class="when">
        <a href={broughtHref(visit, '', { period })}>{words.title}</a>
      </p>
      {count === 0 ? (
        <Headline>{sold ? words.sharing.sold.nothingDue({ when }) : words.sharing.nobody}</Headline>
      ) : (
        <Headline detail={describeMethod(visit, sharing)} actions={actions}>
          <Phrase of={heading({ total: formatMoney(visit, sharing), count, when })} />
        </Headline>
      )}
      {props.mayChange && <p class="wait shares-may-change">{words.sharing.mayChange}</p>}
      {sold && <Warnings of={listWarnings(visit, { ...sharing, sold })} />}
      <p class="no-print">
        <a href={broughtHref(visit, '/sharing', { period, sharing })}>{words.sharing.change}</a>
      </p>
      <section class="member-shares">
        {count > 0 && <ShareTable {...props} />}
        {describeLeftOut(visit, sharing).map((sentence) => (
          <p class="soft">{sentence}</p>
        ))}
      </section>
    </>
  );
}
