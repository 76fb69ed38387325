// An alarm that came in under a clock that was behind gets its true time. It goes out again unless somebody is on it.
import { accept, after, decider, defined, instantOf, msOf, type Act } from '#kernel';
import { handles } from '#runtime';
import { ESCALATION_LIMIT, incidentStream, type IncidentEvent, type KnownAlarm } from '../incidents/index.ts';
import { isAnswered, loadEscalation, type Escalation } from './escalation.ts';

export class ResendAlarms {
  readonly incident!: string;
  /** The alarms are those between these log positions. */
  readonly after!: number;
  readonly upTo!: number;
  /** How far the clock was behind. */
  readonly byMs!: number;
}

const resendingDecider = decider<IncidentEvent, null>()({
  name: 'resending-alarms',
  initial: null,
  evolve: () => null,
  decide: {
    ResendAlarms(command: ResendAlarms, _: null, { escalation, now }: Act & { readonly escalation: Escalation }) {
      const open = escalation.incidents.find((one) => one.incident === command.incident);
      if (!open) return accept<IncidentEvent>();
      const { incident, place, facility, location } = open;
      const isMisdated = ({ key, escalatesTo }: KnownAlarm): boolean =>
        escalatesTo !== undefined && Number(key) > command.after && Number(key) <= command.upTo;
      const latestOfEachKind = new Map(open.alarms.filter(isMisdated).map((alarm) => [alarm.kind, alarm]));
      const events = [...latestOfEachKind.values()].flatMap((alarm): IncidentEvent[] => {
        const { kind, by, at, escalatesTo, lockedPhoneOf, device, reading } = alarm;
        const tappedAt = instantOf(msOf(alarm.tappedAt ?? at) + command.byMs);
        if (now >= after(tappedAt, ESCALATION_LIMIT)) return [];
        const details = defined({ place, facility, location, escalatesTo, lockedPhoneOf, device, reading });
        const contacts = open.contacts.filter((person) => person !== by);
        const repeats = isAnswered(escalation, alarm);
        return [
          {
            type: 'AlarmJoined',
            data: { incident, kind, by, contacts, ...details, tappedAt, repeats, isResent: true },
          },
        ];
      });
      return accept(...events);
    },
  },
});

export const resendingCommands = handles(resendingDecider, [ResendAlarms], {
  stream: ({ incident }) => incidentStream(incident),
  context: ({ incident }, load) => ({ escalation: loadEscalation(incident, load) }),
});
