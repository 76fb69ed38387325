// Shows thefts, as a list and as a notice on the affected lot's page.
import type { TheftRow } from '../index.ts';
import type { CustodyTables } from '#custody';
import { isPositive } from '#kernel';
import type { Page } from '#runtime';
import { exactAmount } from '#web/kit/amount.tsx';
import { excerpt } from '#web/kit/excerpt.ts';
import type { Visit } from '#web/visit.ts';
import { what } from '../../lots/pages/naming.ts';

export interface TheftsSeen {
  readonly visit: Visit;
  readonly tables: CustodyTables;
  readonly page: Page<TheftRow>;
}

function stateOf(visit: Visit, { missing, owner }: TheftRow): string {
  const { thefts } = visit.words.custody.heaps;
  return isPositive(missing) ? thefts.missing(exactAmount(visit, missing), visit.name(owner)) : thefts.recovered;
}

export function TheftNotice({ visit, theft }: { readonly visit: Visit; readonly theft: TheftRow }) {
  return (
    <p class="wrong slim">
      <b>{visit.words.custody.heaps.thefts.takenOn(visit.say.day(theft.at))}</b> {stateOf(visit, theft)}
    </p>
  );
}

export function TheftList({ visit, tables, page: { rows, next } }: TheftsSeen) {
  const {
    words: {
      custody: { heaps },
      materials,
    },
    say,
  } = visit;
  if (rows.length === 0 && next === undefined) return <p class="soft">{heaps.thefts.none}</p>;
  return (
    <>
      <ul class="news">
        {rows.map((theft) => (
          <li>
            <a href={visit.to(`/lots/${theft.lot}`)}>
              {what(visit, tables, { ...theft.taken, material: theft.material })}
            </a>
            <p>{stateOf(visit, theft)}</p>
            {theft.reason !== null && <span>{materials.quoted(excerpt(theft.reason))}</span>}
            <span class="small">
              {visit.name(theft.by)} · {say.day(theft.at)}
            </span>
          </li>
        ))}
      </ul>
      {next !== undefined && (
        <p class="foot">
          <a href={visit.to(`/thefts?cursor=${encodeURIComponent(next)}`)}>{heaps.older}</a>
        </p>
      )}
    </>
  );
}

export const TheftsPage = (seen: TheftsSeen) => (
  <>
    <h1>
      <b>{seen.visit.words.custody.heaps.thefts.title}</b>
    </h1>
    <div class="lead">
      <section>
        <TheftList {...seen} />
      </section>
    </div>
  </>
);
