// The page of undelivered alerts, grouped by what they were about.
import type { Undelivered } from '../index.ts';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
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
    <ListItem
      title={
        person === null ? (webhook === null ? words.device : words.webhook({ number: webhook })) : visit.name(person)
      }
      href={person !== null && visit.people.member.get(person) ? visit.to(`/members/${person}`) : undefined}
      detail={`${words.causes[cause]}${status === null ? '' : ` (HTTP ${status})`}, ${visit.formatDayAndTime(at)}`}
    />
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
      <Headline detail={rows.length === 0 ? words.none : words.how}>
        <b>{words.title}</b>
      </Headline>
      {[...Map.groupBy(rows, (row) => `${row.kind} ${row.subject}`).values()].map((missed) => {
        const { kind, subject: id, title } = missed[0] as Undelivered;
        return (
          <section>
            <h2>
              <a href={visit.to(`${PATHS[kind]}/${id}`)}>{[words.kinds[kind], title].filter(Boolean).join(': ')}</a>
            </h2>
            <List>
              {missed.map((row) => (
                <UndeliveredRow visit={visit} row={row} />
              ))}
            </List>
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
