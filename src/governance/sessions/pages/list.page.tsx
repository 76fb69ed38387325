import type { SessionRow } from '#governance';
import type { Page } from '#runtime';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Pager } from '#web/kit/pager.tsx';
import { SpreadsheetLink } from '#web/kit/spreadsheet-link.tsx';
import type { Visit } from '#web/visit.ts';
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
  const {
    words: { sessions },
    say,
  } = visit;
  const { state, beginsAt, closedAt, place, calledOffBecause } = row;
  if (state === 'open') return `${describeRunningSince(visit, row)}. ${place}`;
  if (state === 'convened') return `${say.moment(beginsAt)}. ${place}`;
  if (state === 'closed') return `${say.day(closedAt ?? beginsAt)}. ${place}`;
  return `${sessions.state[state as 'called-off' | 'never-opened']}. ${calledOffBecause ?? say.day(beginsAt)}`;
}

function SessionList({ visit, rows }: { readonly visit: Visit; readonly rows: readonly SessionRow[] }) {
  const { minutes } = visit.words.sessions;
  return (
    <ul class="news">
      {rows.map((row) => (
        <li>
          <a href={visit.to(`/sessions/${row.key}`)}>{row.title}</a>
          <span>{describeSessionStatus(visit, row)}</span>
          {row.state === 'closed' && (
            <a class="minor" href={visit.to(`/sessions/${row.key}/minutes`)}>
              {minutes.title}
              <span class="unseen">: {row.title}</span>
            </a>
          )}
        </li>
      ))}
    </ul>
  );
}

export function SessionsPage({
  visit,
  listed: { ahead, over, callers, canCall },
}: {
  readonly visit: Visit;
  readonly listed: SessionsListed;
}) {
  const {
    words: { sessions, decisions },
    isPast,
  } = visit;
  const { headline } = sessions;
  const [next] = ahead;
  const [first, rest] = !next
    ? headline.none
    : next.state === 'open'
      ? headline.running
      : headline.next({ when: visit.formatDayAndTime(next.beginsAt) });
  return (
    <>
      <a class="back" href={visit.to('/proposals')}>
        {decisions.back}
      </a>
      <h1>
        {first} <b>{rest}</b>
      </h1>
      {canCall && !isPast ? (
        <p class="acts">
          <ButtonLink href="/sessions/new">{sessions.call}</ButtonLink>
        </p>
      ) : (
        !next && <p class="big">{sessions.callers({ names: callers })}</p>
      )}
      <div class="board">
        {ahead.length > 0 && (
          <>
            <h2>{sessions.ahead}</h2>
            <SessionList visit={visit} rows={ahead} />
          </>
        )}
        {over.rows.length > 0 && (
          <>
            <h2>{sessions.over}</h2>
            <SessionList visit={visit} rows={over.rows} />
          </>
        )}
        <Pager visit={visit} next={over.next} path="/sessions" param="after" label={sessions.older} class="foot" />
        {ahead.length + over.rows.length > 0 && <SpreadsheetLink visit={visit} list="/sessions" />}
      </div>
    </>
  );
}
