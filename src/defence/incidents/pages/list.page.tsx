// All incidents, the open ones first.
import type { IncidentRow } from '../index.ts';
import type { Page } from '#runtime';
import { excerpt } from '#web/kit/excerpt.ts';
import type { Visit } from '#web/visit.ts';
import { incidentTitle } from './subject.ts';

export function IncidentItems({ visit, rows }: { readonly visit: Visit; readonly rows: readonly IncidentRow[] }) {
  const { states, list } = visit.words.incidents;
  return (
    <ul class="news">
      {rows.map((row) => (
        <li>
          <a class={row.state === 'open' ? 'wait' : undefined} href={visit.to(`/incidents/${row.key}`)}>
            {incidentTitle(visit, row)}
          </a>
          <span>
            {list.raisedBy(visit.name(row.by), visit.say.dayAndTime(row.openedAt))}{' '}
            {row.cause !== null && `${states[row.state]}: ${excerpt(row.cause, 140)}`}
          </span>
        </li>
      ))}
    </ul>
  );
}

export function RaiseButton({ visit }: { readonly visit: Visit }) {
  return visit.isPast ? null : (
    <a class="btn raise" href="/alarm">
      {visit.words.incidents.raise}
    </a>
  );
}

interface Props {
  readonly visit: Visit;
  readonly open: readonly IncidentRow[];
  readonly all: Page<IncidentRow>;
}

export function ListPage({ visit, open, all }: Props) {
  const { list: words, plans } = visit.words.incidents;
  const closed = all.rows.filter(({ state }) => state !== 'open');
  return (
    <>
      <h1>
        <b>{words.heading(open.length)}</b>
      </h1>
      <p class="acts">
        <RaiseButton visit={visit} />
      </p>
      <div class="two">
        <div>
          {open.length > 0 && (
            <section>
              <h2>{words.open}</h2>
              <IncidentItems visit={visit} rows={open} />
            </section>
          )}
          <section>
            <h2>{words.closed}</h2>
            {closed.length === 0 && <p class="quote">{words.noneClosed}</p>}
            <IncidentItems visit={visit} rows={closed} />
            {all.next !== undefined && (
              <a href={visit.to(`/incidents?cursor=${encodeURIComponent(all.next)}`)}>{words.older}</a>
            )}
          </section>
        </div>
        <section>
          <h2>{words.prepare}</h2>
          <p class="quote">{words.howItWorks}</p>
          <p class="acts">
            <a class="btn line" href={visit.to('/incidents/plans')}>
              {plans.title}
            </a>
          </p>
        </section>
      </div>
    </>
  );
}
