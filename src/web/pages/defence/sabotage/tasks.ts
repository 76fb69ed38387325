// The reader's tasks that come from sabotage reports. Today shows each in its incident's row.
import type { JoinableTask, ReadTasks } from '#web/task.ts';
import { reportSectionPath, reportTitle } from './report.ts';

export const sabotageTasks: ReadTasks = (visit, waiting) => {
  const { didYouSee } = visit.words.defence;
  const tasks = waiting.sabotage.map(async (report): Promise<JoinableTask> => ({
    kind: 'sabotage',
    urgency: 'high',
    title: reportTitle(visit, report),
    action: didYouSee,
    href: `/sabotage/${report.sabotage}`,
    partOf: await reportSectionPath(visit, report.sabotage),
  }));
  return Promise.all(tasks);
};
