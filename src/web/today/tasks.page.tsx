// The reader's tasks on Today.
import type { Sentence } from '#messages';
import type { Task } from '#personal/my-page';
import { inOneUnit } from '../formats.ts';
import { Visit } from '../visit.ts';

/** The rest are only counted, until the reader asks for all. */
const MOST_SHOWN = 7;

export const isBallot = ({ kind }: Task): boolean => kind === 'ballots';

/** The greeting on a phone counts the votes, or else all tasks. */
export function greeting({ words: { today } }: Visit, name: string, tasks: readonly Task[]): Sentence {
  const votes = tasks.filter(isBallot).length;
  return votes > 0
    ? today.greetings.votes({ name, count: votes })
    : today.greetings.things({ name, count: tasks.length });
}

function until(visit: Visit, { kind, deadline: at = '' }: Task): string {
  const { today } = visit.words;
  if (kind !== 'sessions') return today.closes({ when: visit.formatDeadline(at) });
  return at <= visit.now ? today.begun : today.begins({ when: visit.formatDayAndTime(at) });
}

/** The most pressing task, with its button. */
export function TaskCard({ visit, task }: { readonly visit: Visit; readonly task: Task }) {
  return (
    <div class="yours row">
      <div>
        <h2>{task.title}</h2>
        {task.deadline !== undefined && (
          <p>
            {until(visit, task)}
            {task.kind !== 'sessions' && `: ${visit.words.time.left(inOneUnit(visit.say.left(task.deadline)))}`}
          </p>
        )}
      </div>
      <a class="btn" href={task.href}>
        {task.action}
      </a>
    </div>
  );
}

export function OtherTasks({ visit, tasks }: { readonly visit: Visit; readonly tasks: readonly Task[] }) {
  if (tasks.length === 0) return null;
  const { today } = visit.words;
  const shown = visit.query['waits'] === 'all' ? tasks : tasks.slice(0, MOST_SHOWN - 1);
  return (
    <ul class="also" aria-label={today.also}>
      {shown.map((task) => (
        <li class="wait">
          <a href={task.href}>{task.title}</a>
          {task.deadline !== undefined && <span>{until(visit, task)}</span>}
        </li>
      ))}
      {tasks.length > shown.length && (
        <li class="wait">
          <a href="/?waits=all">{today.more({ count: tasks.length - shown.length })}</a>
        </li>
      )}
    </ul>
  );
}

export function TaskList({ visit, tasks }: { readonly visit: Visit; readonly tasks: readonly Task[] }) {
  const [first, ...others] = tasks;
  if (!first) return null;
  return (
    <>
      <TaskCard visit={visit} task={first} />
      <OtherTasks visit={visit} tasks={others} />
    </>
  );
}
