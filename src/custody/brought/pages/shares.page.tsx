// Each member's share of an amount.
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { More } from '#web/kit/more.tsx';
import { paginate } from '#web/kit/pager.tsx';
import { Phrase } from '#web/kit/phrase.tsx';
import { LedgerPager } from '../../ledger/pages/links.tsx';
import { formatMoney } from '../../trade/pages/wording.ts';
import type { SharedAmount } from '../sharing.queries.ts';
import { broughtHref, describeWhen } from './amounts.ts';
import { SharingForm, type SharingFormProps } from './sharing.form.tsx';
import { describeLeftOut, describeMethod, formatKilograms, listSharesByName } from './sharing.ts';

type Props = SharingFormProps & { readonly sharing: SharedAmount };

const SHARES_PER_PAGE = 500;

function ShareTable({ visit, period, sharing }: Props) {
  const { brought: words } = visit.words.custody;
  const page = paginate(visit, listSharesByName(visit, sharing), SHARES_PER_PAGE);
  return (
    <>
      <table>
        <thead>
          <tr>
            <th scope="col">{words.member}</th>
            <th scope="col" class="n">
              {words.sharing.counted}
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
              <td class="n">{formatKilograms(visit, kilograms)}</td>
              <td class="n">{formatMoney(visit, { amount, currency: sharing.currency })}</td>
            </tr>
          ))}
          {page.next === undefined && (
            <tr class="total">
              <th scope="row">{words.total}</th>
              <td class="n">{formatKilograms(visit, sharing.kilograms)}</td>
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
  const count = sharing.shares.length;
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
        <Headline>{words.sharing.nobody}</Headline>
      ) : (
        <Headline detail={describeMethod(visit, sharing)} actions={actions}>
          <Phrase of={words.sharing.heading({ total: formatMoney(visit, sharing), count, when })} />
        </Headline>
      )}
      {props.proceeds.mayChange && <p class="wait shares-may-change">{words.sharing.mayChange}</p>}
      <SharingForm {...props} />
      <section class="member-shares">
        {count > 0 && <ShareTable {...props} />}
        {describeLeftOut(visit, sharing).map((sentence) => (
          <p class="soft">{sentence}</p>
        ))}
      </section>
    </>
  );
}
