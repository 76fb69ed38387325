// Supplies a person's tasks to the API. The site module implements it, because a task includes translated text and a
// link to a page.
import type { FastifyRequest } from 'fastify';
import type { Instant } from '#kernel';
import type { Waiting } from './my-page.ts';
import type { Task } from '#web/task.ts';

export abstract class TaskSource {
  abstract tasksFor(
    request: FastifyRequest,
    position: number,
    now: Instant,
    waiting: Waiting,
  ): Promise<readonly Task[]>;
}
