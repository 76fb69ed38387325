// The page of undelivered alerts, grouped by what they were about.
import type { Undelivered } from '#personal/alerts';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { Pager } from '#web/kit/pager.tsx';
import type { Visit } from '#web/visit.ts';
import { UnreachedList } from '../notices/unreached.tsx';

const PATHS = {
  alarm: '/incidents',
  'call-for-help': '/calls-for-help',
  'vote-closes': '/proposals',
  'incident-closed': '/incidents',
  'gathering-cancelled': '/gatherings',
  'call-ended': '/calls-for-help',
  relinking: '/members',
};

function pathOf({ kind, subject }: Undelivered): string {
  if (kind === 'loan-due') return '/loans';
  return kind === 'emergency' || kind === 'session-off' ? `/sessions/${subject}/agenda` : `${PATHS[kind]}/${subject}`;
}

function describeMiss(visit: Visit, { person, webhook, cause, status, at }: Undelivered) {
  const { undelivered: words } = visit.words.alerts;
  const device = webhook === null ? words.device : words.webhook({ number: webhook });
  return {
    person,
    name: person === null ? device : visit.name(person),
    why: `${words.causes[cause]}${status === null ? '' : ` (HTTP ${status})`}, ${visit.formatDayAndTime(at)}`,
  };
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
      <Headline detail={`${rows.length === 0 ? words.none : words.how} ${words.noEmail}`}>
        <b>{words.title}</b>
      </Headline>
      {[...Map.groupBy(rows, (row) => `${row.kind} ${row.subject}`).values()].map((missed) => {
        const first = missed[0] as Undelivered;
        const { kind, title } = first;
        return (
          <section>
            <h2>
              <a href={visit.to(pathOf(first))}>{[words.kinds[kind], title].filter(Boolean).join(': ')}</a>
            </h2>
            <UnreachedList visit={visit} misses={missed.map((row) => describeMiss(visit, row))} />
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
