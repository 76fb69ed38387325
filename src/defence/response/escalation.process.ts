// Sets a timer for each moment at which an alarm may go further. Events from before format 8 set none.
import { undertakingKeyOf, type UndertakingEvent } from '#governance';
import { after, instantOf, type Duration } from '#kernel';
import { commandToRun, process } from '#runtime';
import type { Alarm, IncidentEvent } from '../incidents/index.ts';
import { WAIT_BEFORE } from './escalation.ts';
import type { EscalateAlarms } from './response.commands.ts';
import type { ResponseEvent } from './response.events.ts';

/** A timer replaces one with the same key, so each kind of alarm and each step has its own. */
const setTimer = (incident: string, name: string, time: number, wait: Duration) => ({
  key: `alarm.${incident}.${name}`,
  due: after(instantOf(time), wait),
  data: { incident },
});

const awaitAnswer = ({ data, time }: { readonly data: Alarm; readonly time: number }) =>
  data.escalatesTo && setTimer(data.incident, `${data.kind}.officers`, time, WAIT_BEFORE.officers);

export const escalationProcess = process<
  IncidentEvent | ResponseEvent | UndertakingEvent,
  { readonly incident: string }
>()({
  name: 'escalating-alarms',
  version: 1,
  opens: {
    IncidentOpened: awaitAnswer,
    AlarmJoined: awaitAnswer,
    AlarmEscalated: ({ data: { incident, kind, to, escalatesTo }, time }) =>
      to === escalatesTo ? undefined : setTimer(incident, `${kind}.members`, time, WAIT_BEFORE.members),
    ResponderTurnedBack: ({ data: { resumes = [] }, time }) =>
      resumes.map((incident) => setTimer(incident, 'resumed', time, WAIT_BEFORE.officers)),
  },
  discharges: { UndertakingSettled: undertakingKeyOf },
  run: ({ key, data }) => commandToRun<EscalateAlarms>('EscalateAlarms', { ...data, timer: key }),
});
