// A member's latest statements, for My page.
import type { VNode } from 'preact';
import { paydaysView } from '#custody/paydays/paydays.view.ts';
import { List, ListItem } from '#web/kit/list.tsx';
import type { Visit } from '#web/visit.ts';
import { buildHref } from '../ledger/links.tsx';
import { formatPaid, namePayday, describeDebts } from './wording.ts';

const LATEST_STATEMENTS = 6;

export async function renderOwnPaydays(visit: Visit, member: string): Promise<VNode | undefined> {
  const tables = await visit.read(paydaysView);
  const { rows } = tables.statement.list({ where: { member }, order: 'newest', limit: LATEST_STATEMENTS });
  const items = rows.flatMap(({ payday, pay }) => {
    const { terms, struckOutAt } = tables.payday.require(payday);
    const href = buildHref(visit, `/paydays/${payday}/statements`, { member });
    const paid = pay.length > 0 ? formatPaid(visit, pay) : visit.words.custody.paydays.statement.nothing;
    const detail = [paid, describeDebts(visit, pay)].filter(Boolean).join(' · ');
    return struckOutAt ? [] : <ListItem href={href} title={namePayday(visit, terms)} detail={detail} />;
  });
  return items.length === 0 ? undefined : <List>{items}</List>;
}
