// Lets a feature add tasks to Today, and to the JSON of My page.
import type { Provider, Type } from '@nestjs/common';
import { valuesProvidedBy } from '#http';
import type { Waiting } from '#personal/my-page';
import { sortByUrgency, type Task, type Urgency } from './task.ts';
import type { Visit } from './visit.ts';

/**
 * Lists the reader's tasks. It runs every time a signed-in user opens the Today page, so keep it cheap.
 * `waiting` holds the lists that the `/my-page` route returns. A new feature should read its own view instead of adding
 * to those.
 */
export type ReadTasks = (visit: Visit, waiting: Waiting) => readonly Task[] | Promise<readonly Task[]>;

class ProvidedTasks {
  constructor(readonly read: ReadTasks) {}
}

/** Registers a feature's tasks. Put the result in the `providers` of the feature's module. */
export const provideTasks = (read: ReadTasks): Provider => ({
  provide: Symbol('tasks'),
  useValue: new ProvidedTasks(read),
});

/** Reads the tasks of all these modules, the most urgent first. Equally urgent tasks keep the modules' order. */
export function combineTasks(modules: readonly Type[]): ReadTasks {
  const provided = valuesProvidedBy(modules, ProvidedTasks);
  return async (visit, waiting) => {
    const lists = await Promise.all(provided.map(async ({ read }) => read(visit, waiting)));
    return sortByUrgency(lists.flat());
  };
}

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
