// The reader's tasks that come from sabotage reports. Each has its incident's address, so that Today shows it once.
import type { Task } from '#personal/my-page';
import type { ReadTasks } from '#web/tasks.ts';
import { reportSectionPath, sabotageSiteName } from './report.ts';

export const sabotageTasks: ReadTasks = (visit, waiting) => {
  const { sabotageAt, didYouSee } = visit.words.defence;
  const tasks = waiting.sabotage.map(async (report): Promise<Task> => ({
    kind: 'sabotage',
    urgency: 'high',
    title: sabotageAt({ facility: sabotageSiteName(visit, report) }),
    action: didYouSee,
    href: await reportSectionPath(visit, report.sabotage),
  }));
  return Promise.all(tasks);
};
