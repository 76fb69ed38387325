// Tells whoever may restate a report that later entries have changed it.
import { ledgerView } from '#custody';
import { dayOf, msOfDuration } from '#kernel';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { mayWrite } from '#chronicle/media';
import { documentariesView, listFixedReports } from '#chronicle/documentaries';
import { findChanges } from './changes.ts';
import { findFiguresPosition } from './figures.ts';

/** A report need not be restated, so the task goes away by itself. The report itself goes on saying what changed. */
const SHOWN_FOR = msOfDuration({ days: 30 });
/** An early entry changes the stock of every later report. */
const MAX_TASKS = 3;

export async function reportTasks(visit: Visit): Promise<Task[]> {
  if (!mayWrite(visit)) return [];
  const reports = listFixedReports(await visit.read(documentariesView), dayOf(visit.say.now, visit.say.timeZone));
  if (reports.length === 0) return [];
  const { revised } = await visit.read(ledgerView);
  const days = [...revised.scan()].filter(({ at }) => visit.msUntil(at) > -SHOWN_FOR);
  const { task, look } = visit.words.documentaries.changes;
  const tasks: Task[] = [];
  for (const report of reports.toReversed()) {
    const within = days.filter(({ key: day }) => day <= report.period.to);
    if (within.length === 0) continue;
    const published = findFiguresPosition(visit, report);
    if (!within.some(({ position }) => position > published) || !(await findChanges(visit, report))) continue;
    const href = `/documentaries/${report.key}/report`;
    const count = tasks.push({ kind: 'changed-reports', urgency: 'normal', title: task(report), action: look, href });
    if (count === MAX_TASKS) break;
  }
  return tasks;
}
