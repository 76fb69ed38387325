// The routes, providers and tasks that a feature contributes to the web pages.
import type { Provider, Type } from '@nestjs/common';
import type { Task, Urgency, Waiting } from '#personal/my-page';
import { Visit } from './visit.ts';

export interface FeaturePages {
  readonly routes: readonly Type[];
  readonly providers?: readonly Provider[];
  /**
   * The reader's tasks. Called for signed-in users on every visit to Today, so keep it cheap.
   * `waiting` holds the lists that `/my-page` publishes. A new feature should read its own view instead.
   */
  readonly tasks?: (visit: Visit, waiting: Waiting) => readonly Task[] | Promise<readonly Task[]>;
}

type Listed = Exclude<keyof Waiting, 'charter' | 'batches'>;

/** Returns a function that turns one of the `waiting` lists into tasks. */
export const taskListMapper =
  ({ words }: Visit, waiting: Waiting) =>
  <K extends Listed>(
    kind: K,
    urgency: Urgency,
    describe: (row: Waiting[K][number]) => Pick<Task, 'title' | 'href' | 'deadline'>,
  ): Task[] =>
    waiting[kind].map((row) => ({ kind, urgency, action: words.today.waits[kind].act, ...describe(row) }));
