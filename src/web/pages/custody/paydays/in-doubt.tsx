// What a payday says of entries that wait for a second person: the sales that it leaves out, and those that may change it.
import { salesView } from '#custody';
import { correctionsView, findCorrections } from '#custody/corrections';
import { stockCountsView } from '#custody/counts/counts.view.ts';
import type { PaydayTerms } from '#custody/paydays/payday.events.ts';
import { listVisibleRuns, productionView } from '#custody/runs';
import type { Visit } from '#web/visit.ts';
import { formatSaleName } from '../trade/wording.ts';

export interface EntryLink {
  readonly path: string;
  readonly text: string;
}

interface NoticeProps {
  readonly visit: Visit;
  readonly text: string;
  readonly links: readonly EntryLink[];
}

const Notice = ({ visit, text, links }: NoticeProps) =>
  links.length === 0 ? null : (
    <p class="wait payday-notice">
      {text}
      {links.map((link, index) => (
        <>
          {index === 0 ? ' ' : ', '}
          <a href={visit.to(link.path)}>{link.text}</a>
        </>
      ))}
    </p>
  );

interface PostponedProps {
  readonly visit: Visit;
  readonly terms: PaydayTerms;
  readonly isRecorded: boolean;
}

export function PostponedSales({ visit, terms: { postponed = [] }, isRecorded }: PostponedProps) {
  const text = visit.words.custody.paydays.postponed({ count: postponed.length, isRecorded });
  const links = postponed.map((sale) => ({ path: `/sales/${sale}`, text: formatSaleName(visit, sale) }));
  return <Notice visit={visit} text={text} links={links} />;
}

/** The same as a line of a workbook, if any sale is postponed. */
export function notePostponedSales({ visit, terms: { postponed = [] }, isRecorded }: PostponedProps): string[] {
  const text = visit.words.custody.paydays.postponed({ count: postponed.length, isRecorded });
  const names = postponed.map((sale) => formatSaleName(visit, sale));
  return names.length > 0 ? [`${text} ${names.join(', ')}`] : [];
}

/** One link for each kind. It leads to one of its entries, and to the next once that is settled. */
export async function listUnconfirmedEntries(visit: Visit, { postponed }: PaydayTerms): Promise<EntryLink[]> {
  const { viewer } = visit;
  const words = visit.words.custody.paydays.next.unconfirmed;
  const counts = (await visit.read(stockCountsView)).count.list({ where: { state: 'waiting' } });
  const runs = listVisibleRuns(await visit.read(productionView), viewer, { needsSecond: true });
  const corrections = findCorrections(await visit.read(correctionsView), viewer, { state: 'waiting' });
  const sales = Array.from((await visit.read(salesView)).waiting.scan(), ({ key }) => key);
  const waiting = [
    ['counts', counts.rows.map(({ key }) => key)],
    ['runs', runs.rows.map(({ run }) => run)],
    ['sales', sales.filter((sale) => !postponed?.includes(sale))],
    ['corrections', corrections.rows.map(({ key }) => key)],
  ] as const;
  return waiting.flatMap(([kind, ids]) =>
    ids.slice(0, 1).map((id) => ({ path: `/${kind}/${id}`, text: words[kind]({ count: ids.length }) })),
  );
}

export const UnconfirmedEntries = ({ visit, links }: Omit<NoticeProps, 'text'>) => (
  <Notice visit={visit} text={visit.words.custody.paydays.next.unconfirmed.notice} links={links} />
);
