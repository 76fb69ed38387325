// Tasks have words and links, so the pages module provides them.
import type { FastifyRequest } from 'fastify';
import type { Instant } from '#kernel';
import type { Waiting } from './my-page.ts';
import type { Task } from './tasks.ts';

export abstract class TaskSource {
  abstract tasksFor(
    request: FastifyRequest,
    position: number,
    now: Instant,
    waiting: Waiting,
  ): Promise<readonly Task[]>;
}
