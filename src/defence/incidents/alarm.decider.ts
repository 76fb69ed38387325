// The decider for raising the alarm. An alarm opens an incident, or joins a recent one at that site.
import { isMember, type Membership } from '#community';
import { accept, after, decider, instantOf, msOf, msOfDuration, refuse, type Act, type Instant } from '#kernel';
import type { RaiseAlarm, RaiseAlarmFromLockedPhone } from './incident.commands.ts';
import type { Alarm, IncidentEvent, Site } from './incident.events.ts';
import { ESCALATION_LIMIT, QUIET_PERIOD, type EscalatingAlarm, type Incident } from './incident.ts';
import { incidentRejections } from './rejections.ts';

export interface Scene {
  /** Undefined if the command's site id is neither a place nor a facility. */
  readonly site: Site | undefined;
  /** The contacts in the site's plan who are still members in good standing. */
  readonly contacts: readonly string[];
  /** The incident to join, if there is one. */
  readonly open: Incident;
}

/** A person's alarm never repeats a device's: people may have taken that for a fault. */
export function isRepeat(open: Incident, { kind, device }: Pick<Alarm, 'kind' | 'device'>, now: Instant): boolean {
  if (open.status !== 'open' || (device === undefined && open.alertedByDevice?.[kind])) return false;
  const last = open.alertedAt[kind];
  return last !== undefined && now < after(last, QUIET_PERIOD);
}

type Details = Pick<Alarm, 'incident' | 'kind' | 'tappedAt' | 'sabotage' | 'lockedPhoneOf' | 'device' | 'reading'>;

interface Circumstances {
  /** When the sabotage happened, if its report says. */
  readonly occurredAt?: Instant | undefined;
  /** Whether it comes from a device that has just raised a false alarm. */
  readonly isDoubted?: boolean | undefined;
}

/** Damage can wait, anybody can tap a locked phone, and a report without a date may be about last week. */
function decideReach(
  details: Details,
  { occurredAt, isDoubted }: Circumstances,
  now: Instant,
): Pick<Alarm, 'escalatesTo'> {
  if (now >= after(details.tappedAt ?? occurredAt ?? now, ESCALATION_LIMIT)) return {};
  const isUndated = details.kind === 'sabotage' && occurredAt === undefined;
  const sparesMembers = details.kind === 'damage' || details.lockedPhoneOf !== undefined || isUndated || isDoubted;
  return { escalatesTo: sparesMembers ? 'officers' : 'members' };
}

export function toAlarmEvent(
  { occurredAt, isDoubted, ...details }: Details & Circumstances,
  { site, contacts, open }: Scene,
  { actor, now }: Act,
): IncidentEvent {
  const repeats = isRepeat(open, details, now);
  const reach = decideReach(details, { occurredAt, isDoubted }, now);
  // A repeat alerts nobody now. It still goes further if the alarm that it repeats does not go as far.
  const goesAsFar = ({ kind, escalatesTo, at }: EscalatingAlarm): boolean =>
    kind === details.kind && now < after(at, QUIET_PERIOD) && [reach.escalatesTo, 'members'].includes(escalatesTo);
  const isCovered = repeats && open.status === 'open' && open.escalating.some(goesAsFar);
  const alarm = {
    ...details,
    ...site,
    ...(!isCovered && reach),
    by: actor,
    contacts: contacts.filter((person) => person !== actor),
  };
  if (open.status !== 'open') return { type: 'IncidentOpened', data: alarm };
  return { type: 'AlarmJoined', data: { ...alarm, incident: open.incident, repeats } };
}

/**
 * Returns the time of the tap if the alarm reached us late, by between a minute and 30 days. Any other `tappedAt` is
 * ignored rather than rejected, because a wrong phone clock must never block an alarm.
 */
function tapTimeIfDelayed({ tappedAt }: RaiseAlarm, { now }: Act): Pick<Alarm, 'tappedAt'> {
  if (tappedAt === undefined) return {};
  const delay = msOf(now) - msOf(tappedAt);
  const isLate = delay >= msOfDuration({ minutes: 1 }) && delay <= msOfDuration({ days: 30 });
  return isLate ? { tappedAt: instantOf(msOf(tappedAt)) } : {};
}

type Context = Act & { readonly membership: Membership; readonly scene: Scene };

function decideAlarm(command: RaiseAlarm, act: Context, from: Pick<Alarm, 'lockedPhoneOf'> = {}) {
  if (!isMember(act.membership)) return refuse(incidentRejections.MayNotRaiseAlarm());
  if (!act.scene.site) return refuse(incidentRejections.NoSuchSite());
  const details = { incident: act.newId(), kind: command.kind, ...tapTimeIfDelayed(command, act), ...from };
  return accept(toAlarmEvent(details, act.scene, act));
}

export const alarmDecider = decider<IncidentEvent, null>()({
  name: 'raising',
  initial: null,
  evolve: () => null,
  decide: {
    RaiseAlarm: (command: RaiseAlarm, _: null, act: Context) => decideAlarm(command, act),
    RaiseAlarmFromLockedPhone: (command: RaiseAlarmFromLockedPhone, _: null, act: Context) =>
      decideAlarm(command, act, { lockedPhoneOf: command.lockedPhoneOf }),
  },
});
