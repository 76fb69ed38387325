// The reader's tasks that come from importing a register.
import { createTaskListMapper, type ReadTasks } from '#web/tasks.ts';

export const registerTasks: ReadTasks = (visit, waiting) =>
  createTaskListMapper(visit, waiting)('imports', 'normal', ({ import: id, persons }) => ({
    href: `/register/imports/${id}/persons`,
    title: visit.words.today.waits.imports.title({ count: persons }),
  }));
