// Deciders for raising the alarm, by button or by sabotage report. An alarm opens an incident, or joins the one already
// open at that site.
import { isMember, type Membership } from '#community';
import type { ReportSabotage } from '../sabotage/sabotage.commands.ts';
import { reportSabotageDecider, type ReportContext, type SabotageEvent } from '../sabotage/index.ts';
import { accept, after, decider, instantOf, msOf, msOfDuration, refuse, type Act, type Decision } from '#kernel';
import type { RaiseAlarm } from './incident.commands.ts';
import type { Alarm, IncidentEvent, Site } from './incident.events.ts';
import type { Incident } from './incident.ts';
import { incidentRejections } from './rejections.ts';

/**
 * Repeat alarms within this time alert nobody. Five people who see the same smoke should not make every phone ring five
 * times.
 */
const QUIET_PERIOD = { minutes: 10 };

export interface Scene {
  /** Undefined if the command's site id is neither a place nor a facility. */
  readonly site: Site | undefined;
  /** The contacts in the site's plan who are still members in good standing. */
  readonly contacts: readonly string[];
  /** The incident currently open at the site, if there is one. */
  readonly open: Incident;
}

function toAlarmEvent(
  details: Pick<Alarm, 'incident' | 'kind' | 'tappedAt' | 'sabotage'>,
  { site, contacts, open }: Scene,
  { actor, now }: Act,
): IncidentEvent {
  const alarm = { ...details, ...site, by: actor, contacts: contacts.filter((person) => person !== actor) };
  if (open.status !== 'open') return { type: 'IncidentOpened', data: alarm };
  const last = open.alertedAt[details.kind];
  const repeats = last !== undefined && now < after(last, QUIET_PERIOD);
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

export const alarmDecider = decider<IncidentEvent, null>()({
  name: 'raising',
  initial: null,
  evolve: () => null,
  decide: {
    RaiseAlarm(command: RaiseAlarm, _: null, act: Act & { readonly membership: Membership; readonly scene: Scene }) {
      if (!isMember(act.membership)) return refuse(incidentRejections.MayNotRaiseAlarm());
      if (!act.scene.site) return refuse(incidentRejections.NoSuchSite());
      return accept(
        toAlarmEvent({ incident: act.newId(), kind: command.kind, ...tapTimeIfDelayed(command, act) }, act.scene, act),
      );
    },
  },
});

/**
 * Records a sabotage report and its alarm in one append. The alarm is raised here and not by a process that reacts to
 * reports, because such a process would also raise alarms for old reports in the log.
 */
export const sabotageAlarmDecider = decider<SabotageEvent | IncidentEvent, null>()({
  name: 'reporting-with-alarm',
  initial: null,
  evolve: () => null,
  decide: {
    ReportSabotage(
      command: ReportSabotage,
      _: null,
      act: ReportContext & { readonly scene: Scene },
    ): Decision<SabotageEvent | IncidentEvent> {
      const report = reportSabotageDecider.decide.ReportSabotage(command, reportSabotageDecider.initial, act);
      if (!report.accepted) return report;
      const alarm = toAlarmEvent(
        { incident: act.newId('incident'), kind: 'sabotage', sabotage: act.newId() },
        act.scene,
        act,
      );
      return accept<SabotageEvent | IncidentEvent>(...report.events, alarm);
    },
  },
});
