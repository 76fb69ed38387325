// A person's own statements: the latest for My page, and all of them on a page of their own.
import type { VNode } from 'preact';
import { listOwnStatements, type OwnStatement } from '#custody/paydays/own-statements.ts';
import { paydaysView } from '#custody/paydays/paydays.view.ts';
import type { Page } from '#runtime';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { buildHref, LedgerPager } from '../ledger/links.tsx';
import { formatPaid, namePayday, describeDebts } from './wording.ts';

export const OWN_STATEMENTS_PATH = '/my-page/statements';
const LATEST_STATEMENTS = 6;

function StatementList({ visit, statements }: { readonly visit: Visit; readonly statements: readonly OwnStatement[] }) {
  const words = visit.words.custody.paydays;
  function describe({ pay, struckOutAt }: OwnStatement): string {
    if (struckOutAt) return words.struckOut;
    const paid = pay.length > 0 ? formatPaid(visit, pay) : words.statement.nothing;
    return [paid, describeDebts(visit, pay)].filter(Boolean).join(' · ');
  }
  return (
    <List>
      {statements.map((one) => (
        <ListItem
          href={buildHref(visit, `/paydays/${one.payday}/statements`, { member: one.member })}
          title={namePayday(visit, one.terms)}
          detail={describe(one)}
        />
      ))}
    </List>
  );
}

export async function renderOwnPaydays(visit: Visit, member: string): Promise<VNode | undefined> {
  const words = visit.words.custody.paydays;
  const { rows, next } = listOwnStatements(await visit.read(paydaysView), member, { limit: LATEST_STATEMENTS });
  if (rows.length === 0) return undefined;
  return (
    <Section title={words.mine}>
      <StatementList visit={visit} statements={rows} />
      {next !== undefined && (
        <p>
          <a href={visit.to(OWN_STATEMENTS_PATH)}>{words.allMine}</a>
        </p>
      )}
    </Section>
  );
}

export function OwnStatementsPage({ visit, page }: { readonly visit: Visit; readonly page: Page<OwnStatement> }) {
  const { frame, custody } = visit.words;
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to('/my-page')}>{frame.me}</a>
      </p>
      <Headline detail={page.rows.length === 0 && custody.paydays.noneMine}>
        <b>{custody.paydays.mine}</b>
      </Headline>
      {page.rows.length > 0 && (
        <section>
          <StatementList visit={visit} statements={page.rows} />
        </section>
      )}
      <LedgerPager visit={visit} page={page} />
    </div>
  );
}
