// Shows thefts, as a list and as a notice on the affected lot's page.
import type { TheftRow } from '#custody/heaps';
import type { CustodyTables } from '#custody';
import { isPositive } from '#kernel';
import type { Page } from '#runtime';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Pager } from '#web/kit/pager.tsx';
import type { Visit } from '#web/visit.ts';
import { describeMaterialAmount } from '../lots/naming.ts';
import { Headline } from '#web/kit/headline.tsx';

interface TheftsPageProps {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly page: Page<TheftRow>;
}

function describeTheftStatus(visit: Visit, { missing, owner }: TheftRow): string {
  const { thefts } = visit.words.custody.heaps;
  return isPositive(missing)
    ? thefts.missing({ amount: visit.formatWeighed(missing), owner: visit.name(owner) })
    : thefts.recovered;
}

export function TheftNotice({ visit, theft }: { readonly visit: Visit; readonly theft: TheftRow }) {
  return (
    <p class="wrong slim">
      <b>{visit.words.custody.heaps.thefts.takenOn({ day: visit.say.day(theft.at) })}</b>{' '}
      {describeTheftStatus(visit, theft)}
    </p>
  );
}

function TheftList({ visit, tables, page: { rows, next } }: TheftsPageProps) {
  const { say } = visit;
  const { materials } = visit.words;
  const { heaps, ledger } = visit.words.custody;
  return (
    <section>
      <ul class="news">
        {rows.map((theft) => (
          <li>
            <a href={visit.to(`/lots/${theft.lot}`)}>
              {describeMaterialAmount(visit, tables, { ...theft.taken, material: theft.material })}
            </a>
            <p>{describeTheftStatus(visit, theft)}</p>
            {theft.reason !== null && <span>{materials.quoted({ text: shortenToExcerpt(theft.reason) })}</span>}
            <span class="small">
              {ledger.reportedBy({ name: visit.name(theft.by) })} · {say.day(theft.at)}
            </span>
          </li>
        ))}
      </ul>
      <Pager visit={visit} next={next} path="/thefts" label={heaps.older} class="foot" />
    </section>
  );
}

export function TheftsPage(seen: TheftsPageProps) {
  const { thefts } = seen.visit.words.custody.heaps;
  const isEmpty = seen.page.rows.length === 0 && seen.page.next === undefined;
  return (
    <>
      <Headline detail={isEmpty && thefts.none}>
        <b>{thefts.title}</b>
      </Headline>
      {!isEmpty && <TheftList {...seen} />}
    </>
  );
}
