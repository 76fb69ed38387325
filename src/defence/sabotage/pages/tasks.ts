// The reader's tasks that come from sabotage reports.
import { createTaskListMapper, type ReadTasks } from '#web/tasks.ts';

export const sabotageTasks: ReadTasks = (visit, waiting) =>
  createTaskListMapper(visit, waiting)('sabotage', 'high', ({ sabotage, facility, corroborations, needed }) => ({
    href: `/sabotage/${sabotage}`,
    title: visit.words.today.waits.sabotage.title({ facility: visit.name(facility), missing: needed - corroborations }),
  }));
