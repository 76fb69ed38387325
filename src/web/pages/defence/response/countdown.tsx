// An incident's countdown: the time that is left, and what is lost at zero.
import type { IncidentRow } from '#defence/incidents';
import type { CountdownRow } from '#defence/response';
import { msOf } from '#kernel';
import type { Visit } from '#web/visit.ts';

interface Props {
  readonly visit: Visit;
  readonly incident: IncidentRow;
  readonly row: CountdownRow;
}

/** Shows the time left. A script in the browser keeps the hours and minutes up to date. */
function TimeLeft({ visit, incident, row }: Props) {
  const { countdown: words } = visit.words.response;
  const left = visit.msUntil(row.endsAt);
  const minutes = Math.ceil(left / 60_000);
  const spent = Math.max(0, 100 - (100 * left) / (msOf(row.endsAt) - msOf(incident.openedAt))).toFixed(1);
  return (
    <>
      <p class="time-left" role="timer" data-left={visit.isPast ? undefined : left}>
        <span>{Math.floor(minutes / 60)}</span>
        <small> {words.hours} </small>
        <span>{minutes % 60}</span>
        <small> {words.minutes}</small>
      </p>
      <svg aria-hidden="true">
        <rect width="100%" height="100%" class="k-custody" />
        <rect width={`${spent}%`} height="100%" class="f-dulse" />
        <rect x={`${spent}%`} width="4" height="100%" class="f-ink" />
      </svg>
      <ol>
        <li>
          <b>{visit.formatDayAndTime(incident.openedAt)}</b>
          {words.alarm}
        </li>
        <li>
          <b>{visit.formatDeadline(row.endsAt)}</b>
          {row.loss}
        </li>
      </ol>
    </>
  );
}

export function Countdown(props: Props) {
  const { visit, incident, row } = props;
  const { countdown: words } = visit.words.response;
  const stoppedAt = row.stoppedAt ?? incident.closedAt;
  const hasRunOut = row.endsAt <= (stoppedAt ?? visit.now);
  const isRunning = stoppedAt === null && !hasRunOut;
  const ending = hasRunOut ? words.ranOut : row.stoppedAt === null ? words.closed : words.stopped;
  const path = `/incidents/${incident.key}/countdown`;
  return (
    <section id="countdown" class="countdown">
      <h2 class={isRunning ? 'unseen' : undefined}>{isRunning ? words.title : ending}</h2>
      {isRunning ? (
        <TimeLeft {...props} />
      ) : (
        <p>{words.was({ end: visit.formatDeadline(row.endsAt), loss: row.loss })}</p>
      )}
      {incident.state === 'open' && !visit.isPast && (
        <p class="foot">
          <a href={`${path}/set`}>{isRunning ? words.change : words.another}</a>
          {isRunning && <a href={`${path}/end`}>{words.stop.title}</a>}
        </p>
      )}
    </section>
  );
}
