// Supplies the `/my-page` API with the same tasks that the Today page shows.
import type { FastifyRequest } from 'fastify';
import type { Instant } from '#kernel';
import type { TaskSource, Waiting } from '#personal/my-page';
import type { JoinableTask, Task } from '#web/task.ts';
import type { ReadTasks } from '#web/provide-tasks.ts';
import type { Visits } from '#web/visits.ts';

export class FeatureTasks implements TaskSource {
  constructor(
    private readonly visits: Visits,
    readonly read: ReadTasks,
  ) {}

  async tasksFor(request: FastifyRequest, position: number, now: Instant, waiting: Waiting): Promise<readonly Task[]> {
    const tasks = await this.read(await this.visits.beginForApiRoute(request, position, now), waiting);
    return tasks.map(({ partOf: _partOf, sends: _sends, ...task }: JoinableTask) => task);
  }
}
