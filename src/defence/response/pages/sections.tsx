// The response sections of an incident's page: the countdown, the tasks and the hold.
import type { IncidentRow } from '../../incidents/index.ts';
import { responseView } from '../index.ts';
import type { Visit } from '#web/visit.ts';
import { Countdown } from './countdown.tsx';
import { renderHoldSection } from './hold.tsx';
import { TaskList } from './task-list.tsx';

export async function renderResponseSections(visit: Visit, incident: IncidentRow) {
  const tables = await visit.read(responseView);
  const row = tables.countdown.get(incident.key);
  return {
    countdown: row ? <Countdown visit={visit} incident={incident} row={row} /> : null,
    tasks: <TaskList visit={visit} tables={tables} incident={incident} />,
    hold: await renderHoldSection(visit, incident),
  };
}
