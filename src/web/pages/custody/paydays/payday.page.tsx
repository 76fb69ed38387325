// The list of paydays, and a recorded one.
import type { SettlementRow } from '#custody/paydays/debts/settlements.view.ts';
import type { PaydayRow } from '#custody/paydays/paydays.view.ts';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import type { Visit } from '#web/visit.ts';
import { buildHref, LedgerPager } from '../ledger/links.tsx';
import { PaidInAll, PaydayAmounts, type PaydayShown } from './amounts.tsx';
import { Settlements } from './debts/settlement.page.tsx';
import { PostponedSales } from './in-doubt.tsx';
import { formatDay, formatPaid, namePayday } from './wording.ts';

export type RecordedPayday = PaydayRow & PaydayShown;

export const BackToPaydays = ({ visit }: { readonly visit: Visit }) => (
  <p class="when">
    <a href={visit.to('/paydays')}>{visit.words.custody.paydays.title}</a>
  </p>
);

interface ListProps {
  readonly visit: Visit;
  readonly page: Page<PaydayRow>;
  readonly last: PaydayRow | undefined;
}

export function PaydaysPage({ visit, page, last }: ListProps) {
  const words = visit.words.custody.paydays;
  const next = visit.actsAs('keeper') && <ButtonLink href="/paydays/next">{words.next.title}</ButtonLink>;
  const describe = ({ terms, totals, struckOutAt }: PaydayRow) =>
    struckOutAt ? words.struckOut : terms.paidUntil ? words.methods[terms.method] : formatPaid(visit, totals);
  return (
    <>
      <Headline actions={next}>{last ? words.last({ day: formatDay(visit, last.terms.day) }) : words.none}</Headline>
      {page.rows.length > 0 && (
        <section>
          <List>
            {page.rows.map((row) => (
              <ListItem
                href={visit.to(`/paydays/${row.key}`)}
                title={namePayday(visit, row.terms)}
                detail={describe(row)}
              />
            ))}
          </List>
        </section>
      )}
      <LedgerPager visit={visit} page={page} />
    </>
  );
}

/** Says if the payday was struck out, or if statements are still missing. */
export function PaydayNotice({ visit, payday }: { readonly visit: Visit; readonly payday: RecordedPayday }) {
  const words = visit.words.custody.paydays;
  const { struckOutAt, struckOutBy, statements, statementCount } = payday;
  if (!struckOutAt || !struckOutBy)
    return statements.length < statementCount ? <p class="wait">{words.incomplete}</p> : null;
  return (
    <p class="wrong">{words.struckOutBy({ name: visit.name(struckOutBy), day: visit.say.dayAndYear(struckOutAt) })}</p>
  );
}

export function PaydayPage(props: {
  readonly visit: Visit;
  readonly payday: RecordedPayday;
  readonly isLatest: boolean;
  readonly settlements: readonly SettlementRow[];
}) {
  const { visit, payday, isLatest } = props;
  const words = visit.words.custody.paydays;
  const { key, terms, at, by } = payday;
  const path = `/paydays/${key}`;
  const hasAmounts = terms.paidUntil === undefined;
  const actions = (
    <>
      {hasAmounts && <ButtonLink href={visit.to(`${path}/statements`)}>{words.statement.title}</ButtonLink>}
      <More visit={visit}>
        {hasAmounts && <a href={visit.to(`${path}.xlsx`)}>{visit.words.readable.spreadsheet}</a>}
        {isLatest && visit.actsAs('keeper') && <a href={`${path}/cancellation`}>{words.strikeOut.title}</a>}
      </More>
    </>
  );
  const recorded = words.recordedBy({ name: visit.name(by), day: visit.say.dayAndYear(at) });
  return (
    <>
      <BackToPaydays visit={visit} />
      <Headline detail={hasAmounts ? recorded : `${words.methods[terms.method]}. ${recorded}`} actions={actions}>
        {hasAmounts ? <PaidInAll {...props} /> : namePayday(visit, terms)}
      </Headline>
      <PaydayNotice {...props} />
      <PostponedSales visit={visit} terms={terms} isRecorded />
      <PaydayAmounts {...props} hrefOf={(member) => buildHref(visit, `${path}/statements`, { member })} />
      <Settlements visit={visit} rows={props.settlements} />
    </>
  );
}
