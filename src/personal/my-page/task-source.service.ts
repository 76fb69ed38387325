// The source of a person's tasks. The pages module implements it, because tasks have texts and links.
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
