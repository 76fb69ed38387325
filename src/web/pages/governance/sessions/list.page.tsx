import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import { Headline } from '#web/kit/headline.tsx';
import { List, ListItem } from '#web/kit/list.tsx';
import { More } from '#web/kit/more.tsx';
import { Section } from '#web/kit/section.tsx';
import type { Visit } from '#web/visit.ts';
import type { SessionRow } from '#governance/sessions/sessions.queries.ts';
import { describeSeries } from './series.page.tsx';
import { describeRunningSince } from './session.page.tsx';

export interface SessionsListed {
  /** Open and upcoming sessions, soonest first. */
  readonly ahead: readonly SessionRow[];
  readonly over: Page<SessionRow>;
  /** The names of stewards who can call a session. Empty if the reader may not see names. */
  readonly callers: string;
  readonly canCall: boolean;
}

/** Summarises a session's status in one line. */
function describeSessionStatus(visit: Visit, row: SessionRow): string {
  const { say } = visit;
  const { sessions, minutes } = visit.words;
  const { state, beginsAt, place, calledOffBecause, series, enteredAt } = row;
  if (enteredAt !== null) return `${say.day(beginsAt)}. ${minutes.enteredOn({ day: say.day(enteredAt) })}`;
  if (state === 'open') return `${describeRunningSince(visit, row)}. ${place}`;
  if (state === 'convened')
    return `${say.moment(beginsAt)}. ${place}${series ? `. ${describeSeries(visit, series)}` : ''}`;
  if (state === 'closed') return `${say.day(beginsAt)}. ${place}`;
  return `${say.day(beginsAt)}. ${sessions.state[state]}. ${calledOffBecause ?? ''}`;
}

function SessionList({ visit, rows }: { readonly visit: Visit; readonly rows: readonly SessionRow[] }) {
  const { minutes } = visit.words.sessions;
  return (
    <List>
      {rows.map((row) => (
        <ListItem
          title={row.title}
          href={visit.to(`/sessions/${row.key}`)}
          detail={`${row.council ? `${visit.words.council.meeting.name}. ` : ''}${describeSessionStatus(visit, row)}`}
        >
          {row.state === 'closed' && (
            <a href={visit.to(`/sessions/${row.key}/minutes`)}>
              {minutes.title}
              <span class="unseen">: {row.title}</span>
            </a>
          )}
        </ListItem>
      ))}
    </List>
  );
}

export function SessionsPage({ visit, listed }: { readonly visit: Visit; readonly listed: SessionsListed }) {
  const { ahead, over, callers, canCall } = listed;
  const { isPast } = visit;
  const { sessions } = visit.words;
  const { headline } = sessions;
  const [next] = ahead;
  const [first, rest] = !next
    ? headline.none
    : next.state === 'open'
      ? headline.running
      : headline.next({ when: visit.formatDayAndTime(next.beginsAt) });
  const mayCall = canCall && !isPast;
  const hasAny = ahead.length + over.rows.length > 0;
  const actions = (
    <>
      {mayCall && <ButtonLink href="/sessions/new">{sessions.call}</ButtonLink>}
      {mayCall && visit.viewer.roles.includes('steward') && (
        <ButtonLink variant="secondary" href="/sessions/past">
          {visit.words.minutes.enter.title}
        </ButtonLink>
      )}
      {!mayCall && next && <ButtonLink href={visit.to(`/sessions/${next.key}`)}>{sessions.toAgenda}</ButtonLink>}
      <More visit={visit}>{hasAny && <SpreadsheetLink visit={visit} list="/sessions" />}</More>
    </>
  );
  return (
    <>
      <Headline
        detail={!mayCall && !next && sessions.callers({ names: callers })}
        actions={(mayCall || hasAny) && actions}
      >
        {first} <b>{rest}</b>
      </Headline>
      {ahead.length > 0 && (
        <Section title={sessions.ahead}>
          <SessionList visit={visit} rows={ahead} />
        </Section>
      )}
      {over.rows.length > 0 && (
        <Section title={sessions.over}>
          <SessionList visit={visit} rows={over.rows} />
        </Section>
      )}
      <Pager visit={visit} next={over.next} path="/sessions" param="after" label={sessions.older} button />
    </>
  );
}
