// Before somebody leaves or is erased: what is due to her, and what she owes.
import type { VNode } from 'preact';
import { broughtView, materialCustodyView } from '#custody';
import { workOutPayday } from '#custody/paydays/next-payday.ts';
import { findOutstanding, mayHavePay, type Outstanding, type OutstandingGoods } from '#custody/paydays/outstanding.ts';
import { listStandingPaydays, paydaysView } from '#custody/paydays/paydays.view.ts';
import { readsCommunity } from '#kernel';
import { unlessLagging } from '#runtime';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { buildHref } from '../ledger/links.tsx';
import { formatMoney, materialNameOf, sortByMaterial } from '../trade/wording.ts';
import { readerOf } from './view-reader.ts';

/** A first payday is worked out from all history. With more loads than this, that would keep the page waiting. */
const MAX_LOADS_WITHOUT_PAYDAY = 2000;

type Occasion = 'leaving' | 'erasure';

interface Props {
  readonly visit: Visit;
  readonly outstanding: Outstanding;
  /** Without one, the books do not know what has been paid, or how. */
  readonly hasPaydays: boolean;
}

function listItems({ visit, outstanding, hasPaydays }: Props): VNode[] {
  const words = visit.words.custody.paydays.outstanding;
  const describe = (goods: readonly OutstandingGoods[]) =>
    sortByMaterial(visit, goods)
      .map((one) => `${materialNameOf(visit, one)} ${formatExactQuantity(visit, one)}`)
      .join(' · ');
  const lines = [
    [hasPaydays ? words.due : words.fetched, formatMoney(visit, ...outstanding.due)],
    [words.owed, formatMoney(visit, ...outstanding.owed)],
    [words.sharing, describe(outstanding.sharing)],
    [words.soldUnpaid, describe(outstanding.soldUnpaid)],
    [words.unsold, describe(outstanding.unsold)],
  ];
  return lines.flatMap(([label, figures]) => (figures ? <ListItem title={<b>{figures}</b>} detail={label} /> : []));
}

/** Null if nothing is open. */
async function renderFigures(visit: Visit, member: string, occasion: Occasion): Promise<VNode | null> {
  const words = visit.words.custody.paydays.outstanding;
  const read = readerOf(visit);
  if (!(await mayHavePay(read, visit.position, member))) return null;
  const hasPaydays = listStandingPaydays(await visit.read(paydaysView)).length > 0;
  if (!hasPaydays && (await visit.read(broughtView)).load.count() > MAX_LOADS_WITHOUT_PAYDAY)
    return <p>{words.noPaydays}</p>;
  // For the materials' names.
  await visit.read(materialCustodyView);
  const next = await workOutPayday(read, visit.position, visit.now, {});
  const items = listItems({ visit, outstanding: findOutstanding(next, member), hasPaydays });
  if (items.length === 0) return null;
  return (
    <>
      <p>{hasPaydays ? words[occasion] : words.noPaydays}</p>
      <List>{items}</List>
      {readsCommunity(visit.viewer) && (
        <p>
          <a href={buildHref(visit, '/paydays/next/statements', { member })}>{words.statement}</a>
        </p>
      )}
    </>
  );
}

/** Only she and the stewards see it. Views that are behind keep nobody from leaving. */
export async function renderOutstandingPay(visit: Visit, member: string, occasion: Occasion): Promise<VNode | null> {
  const words = visit.words.custody.paydays.outstanding;
  const isOwn = visit.viewer.person === member;
  if (visit.isPast || !(isOwn || visit.actsAs('steward'))) return null;
  const figures = await unlessLagging(renderFigures(visit, member, occasion));
  if (figures === null) return null;
  const title = isOwn ? words.yours : words.theirs({ name: visit.name(member) });
  return <Section title={title}>{figures ?? <p>{words.lagging}</p>}</Section>;
}
