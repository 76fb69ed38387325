// Supplies a person's tasks to the API.
import type { FastifyRequest } from 'fastify';
import type { Instant } from '#kernel';
import type { Waiting } from './my-page.ts';
import type { Task } from './task.ts';

/** The web app provides this, because a task has translated text and a link to a page. */
export abstract class TaskSource {
  abstract tasksFor(
    request: FastifyRequest,
    position: number,
    now: Instant,
    waiting: Waiting,
  ): Promise<readonly Task[]>;
}

/** Without the web app, `GET /my-page` says what waits only under `waiting`. */
export const NO_TASKS: TaskSource = { tasksFor: async () => [] };
