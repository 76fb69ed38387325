// The reader's tasks that come from sabotage reports.
import { createTaskListMapper, type ReadTasks } from '#web/tasks.ts';
import { sabotageSiteName } from './report.ts';

export const sabotageTasks: ReadTasks = (visit, waiting) =>
  createTaskListMapper(visit, waiting)('sabotage', 'high', ({ sabotage, corroborations, needed, ...site }) => ({
    href: `/sabotage/${sabotage}`,
    title: visit.words.today.waits.sabotage.title({
      facility: sabotageSiteName(visit, site),
      missing: needed - corroborations,
    }),
  }));
