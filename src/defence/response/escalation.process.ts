// Sets a timer for each moment at which an alarm may go further. Events from before format 8 set none.
import { undertakingKeyOf, type UndertakingEvent } from '#governance';
import { after, instantOf, type Duration } from '#kernel';
import { commandToRun, process } from '#runtime';
import type { Alarm, IncidentEvent, MovedAlarms } from '../incidents/index.ts';
import { WAIT_BEFORE } from './escalation.ts';
import type { EscalateAlarms } from './response.commands.ts';
import type { ResponseEvent } from './response.events.ts';

type Happened<D> = { readonly data: D; readonly time: number; readonly position: number };

/** A timer would replace one with the same key, and so postpone it. Each event therefore has its own. */
const setTimer = (incident: string, { time, position }: Happened<unknown>, wait: Duration) => ({
  key: `alarm.${incident}.${position}`,
  due: after(instantOf(time), wait),
  data: { incident },
});

const awaitAnswer = (event: Happened<Alarm>) =>
  event.data.escalatesTo && setTimer(event.data.incident, event, WAIT_BEFORE.officers);

/** A moved alarm may have been to the officers already, under an incident whose timers no longer look at it. */
function awaitAnswerAfterMove(event: Happened<Alarm & { readonly moved?: MovedAlarms }>) {
  const first = setTimer(event.data.incident, event, WAIT_BEFORE.officers);
  const second = setTimer(event.data.incident, event, WAIT_BEFORE.members);
  return event.data.moved ? [first, { ...second, key: `${second.key}.members` }] : first;
}

const awaitAnother = (event: Happened<{ readonly resumes?: readonly string[] }>) =>
  event.data.resumes?.map((incident) => setTimer(incident, event, WAIT_BEFORE.officers));

export const escalationProcess = process<
  IncidentEvent | ResponseEvent | UndertakingEvent,
  { readonly incident: string }
>()({
  name: 'escalating-alarms',
  version: 1,
  opens: {
    IncidentOpened: awaitAnswer,
    AlarmJoined: (event) => (event.data.correctsPlace ? awaitAnswerAfterMove(event) : awaitAnswer(event)),
    AlarmEscalated: (event) =>
      event.data.to === event.data.escalatesTo ? undefined : setTimer(event.data.incident, event, WAIT_BEFORE.members),
    ResponderTurnedBack: awaitAnother,
    IncidentTaskGivenBack: awaitAnother,
    IncidentTaskOverdue: awaitAnother,
    IncidentTaskFinished: awaitAnother,
  },
  discharges: { UndertakingSettled: undertakingKeyOf },
  run: ({ key, data }) => commandToRun<EscalateAlarms>('EscalateAlarms', { ...data, timer: key }),
});
