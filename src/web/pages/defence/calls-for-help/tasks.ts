// Tasks on the Today page for calls that still need something. A task disappears once the reader has pledged, unless the gathering moves.
import type { JoinableTask } from '#web/task.ts';
import { callsView, listPledges, listRunningCalls, type CallDetails } from '#defence/calls-for-help';
import { after } from '#kernel';
import type { Visit } from '#web/visit.ts';
import { loadOccasionDetails } from './occasions.ts';
import { isOwnPledge } from './pledge.form.tsx';

/** How long before a gathering its call appears on Today. Until then it is only on the gathering's page. */
const LEAD_TIME = { days: 7 };

export async function callTasks(visit: Visit): Promise<JoinableTask[]> {
  if (visit.isPast || !visit.viewer.member) return [];
  const { now, words } = visit;
  const tables = await visit.read(callsView);
  async function buildTasksForCall(call: CallDetails): Promise<JoinableTask[]> {
    const own = listPledges(tables, call.key, now).filter((one) => isOwnPledge(visit, one));
    const isAsked = own.some(({ state }) => state === 'unconfirmed');
    if (!isAsked && (call.state !== 'open' || own.length > 0)) return [];
    const { from = now, title = '' } = (await loadOccasionDetails(visit, call)) ?? {};
    const href = `/calls-for-help/${call.key}`;
    const { movedTask } = words.callsForHelp;
    if (isAsked)
      return [
        {
          kind: 'moved-gatherings',
          urgency: 'normal',
          title: movedTask.title({ title }),
          action: movedTask.action,
          href,
        },
      ];
    if (from > after(now, LEAD_TIME)) return [];
    return [
      {
        kind: 'calls-for-help',
        urgency: call.occasion === 'gathering' ? 'low' : 'high',
        title: words.callsForHelp.task.title({ title: call.title }),
        action: words.callsForHelp.task.action,
        href,
        partOf: call.occasion === 'incident' ? `/incidents/${call.subject}` : undefined,
        deadline: call.until,
      },
    ];
  }
  return (await Promise.all(listRunningCalls(tables, now).map(buildTasksForCall))).flat();
}
