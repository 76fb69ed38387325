// A device, such as a sensor, raises the alarm in its own name. It has an access key, which belongs to one site.
import {
  accessKeysDecider,
  communityRejections,
  holdsRole,
  toKeyCreatedEvent,
  type HeldKey,
  type HeldKeyEvent,
  type KeyContext,
} from '#community';
import { accept, after, decider, defined, refuse, type Act, type Duration, type Instant } from '#kernel';
import { toAlarmEvent, type Scene } from './alarm.decider.ts';
import type { CreateDeviceKey, RaiseAlarmFromDevice } from './device.commands.ts';
import type { IncidentEvent, IncidentKind } from './incident.events.ts';
import type { Incident } from './incident.ts';
import { incidentRejections } from './rejections.ts';

const MAX_DEVICES = 1_000;

/** A sensor may take this long to settle after its cause is gone. */
const REST_AFTER_CLOSING = { hours: 1 };

/** For this long after a false alarm, the device may be stuck, and its next one does not go to all members. */
const DOUBT_AFTER_FALSE_ALARM = { hours: 24 };

export const deviceStream = (accessKey: string): string => `device-alarms-${accessKey}`;

/** This writes to the stream of all keys. It is here because `community` knows no places. */
export const deviceKeyDecider = decider<HeldKeyEvent, readonly HeldKey[]>()({
  name: 'device-keys',
  initial: accessKeysDecider.initial,
  evolve: accessKeysDecider.evolve,
  decide: {
    CreateDeviceKey({ site, name }: CreateDeviceKey, keys, context: KeyContext & Act & { readonly isSite: boolean }) {
      if (!holdsRole(context.membership, 'steward')) return refuse(communityRejections.StewardRequired());
      if (!context.isSite) return refuse(incidentRejections.NoSuchSite());
      if (keys.filter(({ kind }) => kind === 'device').length >= MAX_DEVICES)
        return refuse(incidentRejections.TooManyDevices());
      return accept(toKeyCreatedEvent({ kind: 'device', name, site }, context));
    },
  },
});

/** The id of the incident that the device's latest alarm of each kind belongs to. */
type LatestIncidents = Readonly<Partial<Record<IncidentKind, string>>>;

interface Context extends Act {
  /** Undefined unless the actor is a device's key that has not been revoked. */
  readonly device: { readonly name: string; readonly scene: Scene } | undefined;
  readonly latest: Incident;
}

const isOpenOrClosedWithin = (incident: Incident, period: Duration, now: Instant): boolean =>
  incident.status !== 'absent' && (incident.closedAt === undefined || now < after(incident.closedAt, period));

export const deviceAlarmDecider = decider<IncidentEvent, LatestIncidents>()({
  name: 'device-alarms',
  initial: {},
  evolve(state, { type, data }) {
    if (type === 'IncidentOpened' || type === 'AlarmJoined') return { ...state, [data.kind]: data.incident };
    return state;
  },
  decide: {
    /** A repeat writes nothing, so that a stuck sensor neither fills the log nor wakes anybody again. */
    RaiseAlarmFromDevice({ kind, reading }: RaiseAlarmFromDevice, _: LatestIncidents, context: Context) {
      const { device, latest, now } = context;
      if (!device) return refuse(incidentRejections.NoSuchDevice());
      if (isOpenOrClosedWithin(latest, REST_AFTER_CLOSING, now)) return refuse(incidentRejections.AlarmAlreadyRaised());
      const isDoubted = latest.status === 'false-alarm' && isOpenOrClosedWithin(latest, DOUBT_AFTER_FALSE_ALARM, now);
      const details = { incident: context.newId(), kind, device: device.name, ...defined({ reading }), isDoubted };
      return accept(toAlarmEvent(details, device.scene, context));
    },
  },
});
