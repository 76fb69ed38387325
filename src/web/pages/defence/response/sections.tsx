// The response sections of an incident's page: who is coming, the countdown, the tasks and the hold.
import type { ComponentChildren } from 'preact';
import type { IncidentRow } from '#defence/incidents';
import { listIncidentTasks, responseView, type Escalation } from '#defence/response';
import type { Visit } from '#web/visit.ts';
import { WhoIsComing } from './coming.tsx';
import { Countdown } from './countdown.tsx';
import { renderHold } from './hold.tsx';
import { AddTaskFold, CorrectTaskLink, TaskList } from './task-list.tsx';

/** @param parts the incidents that have joined this one, which bring their people, countdowns and tasks */
export async function renderResponseSections(
  visit: Visit,
  incident: IncidentRow,
  parts: readonly IncidentRow[],
  about: { readonly reached: ComponentChildren; readonly escalation: Escalation | undefined },
) {
  const tables = await visit.read(responseView);
  const hold = await renderHold(visit, incident);
  const mayEdit = !visit.isPast && visit.viewer.member;
  const isLive = incident.state === 'open' && mayEdit;
  const tasks = [incident, ...parts].flatMap((one) => listIncidentTasks(tables, one));
  const addTask = isLive && <AddTaskFold visit={visit} incident={incident} />;
  return {
    coming: <WhoIsComing visit={visit} tables={tables} incident={incident} parts={parts} {...about} />,
    countdowns: [incident, ...parts].map((one) => {
      const row = tables.countdown.get(one.key);
      return row && <Countdown visit={visit} incident={one} row={row} />;
    }),
    tasks: tasks.length > 0 && (
      <TaskList visit={visit} incident={incident} tables={tables} tasks={tasks} addTask={addTask} />
    ),
    hold: hold.section,
    folds: tasks.length === 0 && addTask,
    orderHold: hold.link,
    links: [
      isLive && !tables.countdown.get(incident.key) && (
        <a href={`/incidents/${incident.key}/countdown/set`}>{visit.words.response.countdown.set.title}</a>
      ),
      mayEdit && tasks.length > 0 && <CorrectTaskLink visit={visit} tasks={tasks} />,
    ],
  };
}
