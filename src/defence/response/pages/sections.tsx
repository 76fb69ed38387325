// The response sections of an incident's page: who is coming, the countdown, the tasks and the hold.
import type { ComponentChildren } from 'preact';
import type { IncidentRow } from '../../incidents/index.ts';
import { responseView } from '../index.ts';
import type { Visit } from '#web/visit.ts';
import { WhoIsComing } from './coming.tsx';
import { Countdown } from './countdown.tsx';
import { renderHoldSection } from './hold.tsx';
import { TaskList } from './task-list.tsx';

/** @param parts the incidents that have joined this one, which bring their people, countdowns and tasks */
export async function renderResponseSections(
  visit: Visit,
  incident: IncidentRow,
  parts: readonly IncidentRow[],
  reached: ComponentChildren,
) {
  const tables = await visit.read(responseView);
  const props = { visit, tables, incident, parts };
  return {
    coming: <WhoIsComing {...props} reached={reached} />,
    countdowns: [incident, ...parts].map((one) => {
      const row = tables.countdown.get(one.key);
      return row && <Countdown visit={visit} incident={one} row={row} />;
    }),
    tasks: <TaskList {...props} />,
    hold: await renderHoldSection(visit, incident),
  };
}
