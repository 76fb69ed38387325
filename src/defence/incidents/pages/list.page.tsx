// All incidents, the open ones first.
import type { IncidentRow } from '../index.ts';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Pager } from '#web/kit/pager.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import { incidentTitle } from './subject.ts';

export const MOST_OPEN = 500;

export function IncidentList({ visit, rows }: { readonly visit: Visit; readonly rows: readonly IncidentRow[] }) {
  const { states, list } = visit.words.incidents;
  return (
    <ul class="news">
      {rows.map((row) => (
        <li>
          <a class={row.state === 'open' ? 'wait' : undefined} href={visit.to(`/incidents/${row.key}`)}>
            {incidentTitle(visit, row)}
          </a>
          <span>
            {list.raisedBy({ name: visit.name(row.by), when: visit.say.dayAndTime(row.openedAt) })}{' '}
            {row.cause !== null && `${states[row.state]}: ${shortenToExcerpt(row.cause, 140)}`}
          </span>
        </li>
      ))}
    </ul>
  );
}

export function RaiseAlarmButton({ visit }: { readonly visit: Visit }) {
  return visit.isPast ? null : (
    <ButtonLink class="raise" href="/alarm">
      {visit.words.incidents.raise}
    </ButtonLink>
  );
}

interface Props {
  readonly visit: Visit;
  readonly open: readonly IncidentRow[];
  readonly all: Page<IncidentRow>;
}

export function IncidentListPage({ visit, open, all }: Props) {
  const { list: words, plans } = visit.words.incidents;
  const closed = all.rows.filter(({ state }) => state !== 'open');
  return (
    <>
      <h1>
        <b>{words.heading({ count: open.length })}</b>
      </h1>
      <p class="acts">
        <RaiseAlarmButton visit={visit} />
      </p>
      <div class="two">
        <div>
          {open.length > 0 && (
            <Section title={words.open}>
              <IncidentList visit={visit} rows={open} />
            </Section>
          )}
          <Section title={words.closed}>
            {closed.length === 0 && <p class="quote">{words.noneClosed}</p>}
            <IncidentList visit={visit} rows={closed} />
            <Pager visit={visit} next={all.next} path="/incidents" label={words.older} inline />
          </Section>
        </div>
        <Section title={words.prepare}>
          <p class="quote">{words.howItWorks}</p>
          <p class="acts">
            <ButtonLink variant="secondary" href={visit.to('/incidents/plans')}>
              {plans.title}
            </ButtonLink>
          </p>
        </Section>
      </div>
    </>
  );
}
