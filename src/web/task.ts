// What a feature's pages use to add tasks to Today, and to the JSON of My page.
import { msOf } from '#kernel';
import { URGENCIES, type Task, type Urgency, type Waiting } from '#personal/my-page';
import type { Visit } from './visit.ts';

/**
 * Lists the reader's tasks. It runs every time a signed-in user opens the Today page, so keep it cheap.
 * `waiting` holds the lists that the `/my-page` route returns. A new feature should read its own view instead of adding
 * to those. List the function in site/feature-tasks.ts.
 */
export type ReadTasks = (visit: Visit, waiting: Waiting) => readonly Task[] | Promise<readonly Task[]>;

export interface JoinableTask extends Task {
  /** The path of the thing whose row it joins on Today, if that is not `href`. The API leaves it out. */
  readonly partOf?: string | undefined;
  /** The form that its button on Today sends, if one tap is enough. The API leaves it out. */
  readonly sends?: { readonly action: string; readonly values?: Readonly<Record<string, string>> };
}

const urgencyRankOf = ({ urgency }: Task): number => URGENCIES.indexOf(urgency);
const deadlineMsOf = ({ deadline }: Task): number =>
  deadline === undefined ? Number.MAX_SAFE_INTEGER : msOf(deadline);

/** Sorts tasks by urgency, then by deadline. */
export const sortByUrgency = (tasks: readonly Task[]): Task[] =>
  tasks.toSorted((a, b) => urgencyRankOf(a) - urgencyRankOf(b) || deadlineMsOf(a) - deadlineMsOf(b));

type Listed = Exclude<keyof Waiting, 'charter' | 'batches' | 'sabotage'>;

/** Returns a function that turns each row of one list in `waiting`, such as `waiting.ballots`, into a task. */
export const createTaskListMapper =
  ({ words }: Visit, waiting: Waiting) =>
  <K extends Listed>(
    kind: K,
    urgency: Urgency,
    describe: (row: Waiting[K][number]) => Pick<Task, 'title' | 'href' | 'deadline'>,
  ): Task[] =>
    waiting[kind].map((row) => ({ kind, urgency, action: words.today.waits[kind].act, ...describe(row) }));
