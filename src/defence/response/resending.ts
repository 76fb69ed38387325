// An alarm that came in under a clock that was behind goes out again with its true time, unless somebody is on it.
import { accept, after, decider, defined, type Act, type Instant } from '#kernel';
import { handles } from '#runtime';
import { ESCALATION_LIMIT, incidentStream, type Alarm, type IncidentEvent } from '../incidents/index.ts';
import { isAnswered, loadEscalation, type Escalation } from './escalation.ts';

export class ResendAlarm {
  readonly alarm!: Alarm;
  /** The time that it has in the log. */
  readonly recordedAt!: Instant;
  /** When it was really raised. */
  readonly raisedAt!: Instant;
}

const resendingDecider = decider<IncidentEvent, null>()({
  name: 'resending-alarms',
  initial: null,
  evolve: () => null,
  decide: {
    ResendAlarm(
      { alarm, recordedAt, raisedAt }: ResendAlarm,
      _: null,
      { escalation, now }: Act & { readonly escalation: Escalation },
    ) {
      const { incident, kind, by, escalatesTo, lockedPhoneOf, device, reading } = alarm;
      const open = escalation.incidents.find((one) => one.incident === incident);
      const waiting = open?.escalating.find((one) => one.kind === kind && one.at === recordedAt);
      const isOver = now >= after(raisedAt, ESCALATION_LIMIT);
      if (!open || !waiting || isOver || isAnswered(escalation, waiting)) return accept<IncidentEvent>();
      const { place, facility, location } = open;
      const details = defined({ place, facility, location, escalatesTo, lockedPhoneOf, device, reading });
      const contacts = open.contacts.filter((person) => person !== by);
      return accept<IncidentEvent>({
        type: 'AlarmJoined',
        data: { incident, kind, by, contacts, ...details, tappedAt: raisedAt, repeats: false, isResent: true },
      });
    },
  },
});

export const resendingCommands = handles(resendingDecider, [ResendAlarm], {
  stream: ({ alarm }) => incidentStream(alarm.incident),
  context: ({ alarm }, load) => ({ escalation: loadEscalation(alarm.incident, load) }),
});
