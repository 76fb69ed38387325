// An incident's task list. Common actions take one tap. If the service rejects such a tap, the user gets that action's
// full form.
import type { ComponentChildren } from 'preact';
import type { IncidentRow } from '#defence/incidents';
import { listTaskReports, type ResponseTables, type TaskRow } from '#defence/response';
import { listWordings } from '#community';
import type { Instant } from '#kernel';
import { ButtonLink } from '#web/kit/button-link.tsx';
import { Corrected } from '#web/kit/corrected.tsx';
import { PostForm } from '#web/kit/form.tsx';
import { Section } from '#web/kit/section.tsx';
import { UserText } from '#web/kit/written.tsx';
import type { Visit } from '#web/visit.ts';

export const DEFAULT_REPORT_MINUTES = 30;
const MINUTES = [10, DEFAULT_REPORT_MINUTES, 60, 120, 240];
const ORDER = ['open', 'taken', 'done'];

interface Props {
  readonly visit: Visit;
  readonly task: TaskRow;
}

/** Omits the date if it is today. */
export const formatShortTime = (visit: Visit, at: Instant): string =>
  visit.say.daysFromNow(at) === 0 ? visit.say.time(at) : visit.formatDayAndTime(at);

export function describeTaskStatus(visit: Visit, { state, by, reportBy, changedAt }: TaskRow): string {
  const { status } = visit.words.response;
  if (by === null) return status.open;
  if (reportBy === null && state === 'open') return status.left({ name: visit.capitalisedName(by) });
  if (reportBy === null)
    return status.done({ name: visit.capitalisedName(by), when: formatShortTime(visit, changedAt) });
  const name = visit.capitalisedName(by);
  const due = formatShortTime(visit, reportBy);
  if (by === visit.viewer.person) return state === 'taken' ? status.yours({ due }) : status.yoursOverdue({ due });
  return state === 'taken' ? status.taken({ name, due }) : status.overdue({ name, due });
}

function TaskActions({ visit, task }: Props) {
  const { response: words } = visit.words;
  const path = `/incidents/${task.incident}/tasks/${task.key}`;
  // Tells screen readers which task each button belongs to.
  const about = { 'aria-describedby': `title-${task.key}` };
  const markDone = (
    <a href={`${path}/finish`} {...about}>
      {words.finish.title}
    </a>
  );
  if (task.state === 'open') {
    return (
      <PostForm action={`${path}/take`} class="acts">
        <select class="f" name="minutes" aria-label={words.whenReport} {...about}>
          {MINUTES.map((minutes) => (
            <option value={minutes} selected={minutes === DEFAULT_REPORT_MINUTES}>
              {minutes < 60 ? words.reportInMinutes({ minutes }) : words.reportInHours({ hours: minutes / 60 })}
            </option>
          ))}
        </select>
        <button class="btn" {...about}>
          {words.take.submit}
        </button>
        {markDone}
      </PostForm>
    );
  }
  if (task.by !== visit.viewer.person) return <div>{markDone}</div>;
  return (
    <PostForm action={`${path}/finish`} class="acts">
      <button class="btn" {...about}>
        {words.done}
      </button>
      <ButtonLink variant="secondary" href={`${path}/report`} {...about}>
        {words.report.title}
      </ButtonLink>
      <a href={`${path}/give-back`} {...about}>
        {words.giveBack.title}
      </a>
    </PostForm>
  );
}

export function AddTaskFold({ visit, incident }: { readonly visit: Visit; readonly incident: IncidentRow }) {
  const { add } = visit.words.response;
  return (
    <details id="add-task">
      <summary>{add.title}</summary>
      <PostForm action={`/incidents/${incident.key}/tasks/new`} class="add-task">
        <label for="task-title">{add.fields.title.label}</label>
        <input class="f" id="task-title" name="title" required autocomplete="off" />
        <button class="btn line">{add.submit}</button>
      </PostForm>
    </details>
  );
}

/** For the page's More. With several tasks, it unfolds to their titles. */
export function CorrectTaskLink({ visit, tasks }: { readonly visit: Visit; readonly tasks: readonly TaskRow[] }) {
  const { correct, correctOne } = visit.words.response;
  const links = tasks.map(({ incident, key, title }) => (
    <a href={`/incidents/${incident}/tasks/${key}/correction`}>{tasks.length === 1 ? correct.title : title}</a>
  ));
  if (tasks.length === 1) return <>{links}</>;
  return (
    <details class="correct-task">
      <summary>{correctOne}</summary>
      {links}
    </details>
  );
}

interface ListProps {
  readonly visit: Visit;
  readonly tables: ResponseTables;
  readonly incident: IncidentRow;
  readonly tasks: readonly TaskRow[];
  readonly addTask: ComponentChildren;
}

export function TaskList({ visit, tables, incident, tasks, addTask }: ListProps) {
  const { response: words } = visit.words;
  const isLive = incident.state === 'open' && !visit.isPast && visit.viewer.member;
  const missingWords = incident.agreedAt === null ? words.erased : visit.words.incidents.finding.hidden;
  const ordered = tasks.toSorted((a, b) => ORDER.indexOf(a.state) - ORDER.indexOf(b.state));
  return (
    <Section id="tasks" class="who-does-what" title={words.title}>
      <ul>
        {ordered.map((task) => (
          <li id={`task-${task.key}`} class={`is-${task.state}${isLive && task.state === 'open' ? ' yours' : ''}`}>
            <b id={`title-${task.key}`}>{task.title}</b>
            <span>
              {incident.state !== 'open' && task.state !== 'done'
                ? words.status.unfinished
                : describeTaskStatus(visit, task)}
            </span>
            <Corrected
              visit={visit}
              wordings={listWordings(tables.wording, task.key, visit.viewer)}
              show={({ title }) => <UserText>{title}</UserText>}
            />
            {listTaskReports(tables, task, incident, visit).map(({ by, at, text }) => (
              <UserText class="small">
                {visit.capitalisedName(by)}, {formatShortTime(visit, at)}:{' '}
                {text === null ? missingWords : visit.words.people.said({ text })}
              </UserText>
            ))}
            {isLive && task.state !== 'done' && <TaskActions visit={visit} task={task} />}
          </li>
        ))}
      </ul>
      {addTask}
    </Section>
  );
}
