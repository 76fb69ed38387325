// Turns the features' tasks into the things that wait for the reader. Several tasks about one thing become one row.
import type { ReportToCorroborate, Task } from '#personal/my-page';
import type { JoinableTask } from '#web/task.ts';

export interface ToDo {
  /** The path of the thing that it is about. */
  readonly subject: string;
  /** Its most urgent task. */
  readonly task: JoinableTask;
  /** Other tasks about the same thing. */
  readonly others: readonly Task[];
  /** The report of sabotage that the reader is asked to witness. */
  readonly report?: ReportToCorroborate | undefined;
}

const MAX_UNFOLDED = { urgent: 2, rows: 4, ofOneKind: 2 };
const MIN_UNFOLDED = 3;

/**
 * Keeps the tasks' order. `reports` has one entry for each task of the kind `sabotage`, in the same order. A witness is
 * asked about only the first of an incident's reports.
 */
export function joinTasks(tasks: readonly JoinableTask[], reports: readonly ReportToCorroborate[]): ToDo[] {
  const toDos: ToDo[] = [];
  const lastAbout = new Map<string, number>();
  const unmatched = [...reports];
  for (const task of tasks) {
    const report = task.kind === 'sabotage' ? unmatched.shift() : undefined;
    const subject = (task.partOf ?? task.href).replace(/[#?].*/, '');
    const index = lastAbout.get(subject) ?? -1;
    const known = toDos[index];
    if (report && toDos.some((one) => one.report && one.subject === subject)) continue;
    // Tasks of one kind are different things even on one page, such as two applications to join.
    if (!known || known.task.kind === task.kind)
      lastAbout.set(subject, toDos.push({ subject, task, others: [], report }) - 1);
    else toDos[index] = report ? { ...known, report } : { ...known, others: [...known.others, task] };
  }
  return toDos;
}

/** Alarms are urgent, or else the first thing is. The rows show a few of each kind, so that votes do not hide an offer. */
export function arrangeToDos(toDos: readonly ToDo[]): Record<'urgent' | 'rows' | 'folded', readonly ToDo[]> {
  const urgent = toDos.slice(0, MAX_UNFOLDED.urgent).filter(({ task }, i) => i === 0 || task.urgency === 'alarm');
  const rest = toDos.slice(urgent.length);
  if (rest.length <= MAX_UNFOLDED.rows) return { urgent, rows: rest, folded: [] };
  const varied = [...Map.groupBy(rest, ({ task }) => task.kind).values()].flatMap((ofKind) =>
    ofKind.slice(0, MAX_UNFOLDED.ofOneKind),
  );
  const chosen = new Set(varied.length < MIN_UNFOLDED ? rest.slice(0, MIN_UNFOLDED) : varied);
  const rows = rest.filter((one) => chosen.has(one)).slice(0, MAX_UNFOLDED.rows);
  return { urgent, rows, folded: rest.filter((one) => !rows.includes(one)) };
}
