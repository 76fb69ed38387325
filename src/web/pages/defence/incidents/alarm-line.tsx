// The line about open incidents on the wall and the projector. Anybody in the hall can read those, so it names no
// person and no storage place, and does not say whether anybody is coming.
import type { VNode } from 'preact';
import type { Visit } from '#web/visit.ts';
import { incidentsView, isEmergency, listWholeIncidents, nameIncident } from '#defence/incidents';

const MAX_OPEN = 500;

/** The newest open incident, and how many others there are. Undefined if the viewer can see none. */
export async function renderAlarmLine(visit: Visit, viewer = visit.viewer): Promise<VNode | undefined> {
  const { words, say, people } = visit;
  const tables = await visit.read(incidentsView);
  const { rows } = listWholeIncidents(tables, viewer, { state: 'open' }, { limit: MAX_OPEN });
  const [newest, ...others] = rows.filter((row) => isEmergency(tables, row));
  if (!newest) return undefined;
  const location = people.party.get(newest.facility ?? '')?.name;
  return (
    <p class="alarm-line">
      <b>{nameIncident(say.language, { kinds: newest.kinds, location })}.</b>{' '}
      {words.incidents.list.since({ when: visit.formatDayAndTime(newest.openedAt) })}{' '}
      {others.length > 0 && words.displays.wall.moreSabotage({ count: others.length })}
    </p>
  );
}
