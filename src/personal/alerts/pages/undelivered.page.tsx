// The page of undelivered alerts, grouped by what they were about.
import type { Undelivered } from '../index.ts';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import type { Visit } from '#web/visit.ts';

const PATHS = {
  alarm: '/incidents',
  'call-for-help': '/calls-for-help',
  'vote-closes': '/proposals',
  'incident-closed': '/incidents',
  'gathering-cancelled': '/gatherings',
  'call-ended': '/calls-for-help',
};

function UndeliveredRow({ visit, row }: { readonly visit: Visit; readonly row: Undelivered }) {
  const { undelivered: words } = visit.words.alerts;
  const { person, webhook, cause, status, at } = row;
  return (
    <li>
      {person === null ? (
        <b>{webhook === null ? words.device : words.webhook({ number: webhook })}</b>
      ) : (
        <a href={visit.to(`/members/${person}`)}>{visit.name(person)}</a>
      )}
      <span>
        {words.causes[cause]}
        {status !== null && ` (HTTP ${status})`}
      </span>
      <span>{visit.formatDayAndTime(at)}</span>
    </li>
  );
}

export function UndeliveredAlertsPage({
  visit,
  page: { rows, next },
  subject,
}: {
  readonly visit: Visit;
  readonly page: Page<Undelivered>;
  readonly subject: string | undefined;
}) {
  const { undelivered: words } = visit.words.alerts;
  return (
    <div class="slim">
      <p class="when">
        <a href={visit.to('/defence')}>{visit.words.frame.defence}</a>
      </p>
      <h1>
        <b>{words.title}</b>
      </h1>
      <p class="big">{rows.length === 0 ? words.none : words.how}</p>
      {[...Map.groupBy(rows, (row) => `${row.kind} ${row.subject}`).values()].map((missed) => {
        const { kind, subject: id, title } = missed[0] as Undelivered;
        return (
          <section>
            <h2>
              <a href={visit.to(`${PATHS[kind]}/${id}`)}>{[words.kinds[kind], title].filter(Boolean).join(': ')}</a>
            </h2>
            <ul class="news">
              {missed.map((row) => (
                <UndeliveredRow visit={visit} row={row} />
              ))}
            </ul>
          </section>
        );
      })}
      <Pager visit={visit} next={next} path="/alerts" query={{ subject }} class="foot" />
      {!visit.isPast && (
        <p class="acts">
          <ButtonLink variant="secondary" href="/my-page#alerts">
            {words.yours}
          </ButtonLink>
        </p>
      )}
    </div>
  );
}
