// What the alarm's pages must show even while the views are being rebuilt. It is read from the log, as a command would.
import { Injectable } from '@nestjs/common';
import { isMember, membership, memberStream, type LoadNow } from '#community';
import type { SharedPhone } from '#http';
import { isUuid } from '#kernel';
import { CommandExecutor } from '#runtime';
import type { Visit } from '#web/visit.ts';
import { EMERGENCY_NUMBER_STREAM, emergencyNumberFold } from '#defence/incidents/alarm-plan.ts';
import { loadAlarmPlan, loadIncidentsTogether, loadSite } from '#defence/incidents/incident.context.ts';
import { incidentStream, type Site } from '#defence/incidents/incident.events.ts';
import { incidentFold, isSameAlarm, type KnownAlarm, type KnownIncident } from '#defence/incidents/incident.ts';
import { maySeeIncidents } from '#defence/incidents/incidents.queries.ts';
import { listMovableAlarms } from '#defence/incidents/locating.decider.ts';
import type { Advice } from './advice.tsx';
import type { LabelledSite } from './alarm.page.tsx';

@Injectable()
export class AlarmFacts {
  readonly load: LoadNow = (fold, stream) => this.executor.folds.load(fold, stream).state;

  constructor(private readonly executor: CommandExecutor) {}

  emergencyNumber(): string | null {
    return this.load(emergencyNumberFold, EMERGENCY_NUMBER_STREAM);
  }

  /** The member whose standing lets a shared phone raise the alarm without a PIN. Its owner comes first. */
  memberOn(phone: SharedPhone | undefined): string | undefined {
    const members = phone?.users.filter(({ person }) => isMember(this.load(membership, memberStream(person)))) ?? [];
    return (members.find(({ isOwner }) => isOwner) ?? members[0])?.person;
  }

  isSite(id: string): boolean {
    return isUuid(id) && loadSite(id, this.load) !== undefined;
  }

  /** Undefined if the id is unknown or the reader is not a member. */
  site(visit: Visit, id: string): LabelledSite | undefined {
    const site = maySeeIncidents(visit.viewer) && isUuid(id) ? loadSite(id, this.load) : undefined;
    if (!site) return undefined;
    const key = site.facility ?? id;
    return { key, ids: [...new Set([key, id])], name: site.location, plan: this.plan(visit, site) };
  }

  /** Undefined if the incident is not open or the reader is not a member. */
  openIncident({ viewer }: Visit, id: string | undefined): KnownIncident | undefined {
    const incident = maySeeIncidents(viewer) && isUuid(id) ? this.load(incidentFold, incidentStream(id)) : undefined;
    return incident?.status === 'open' ? incident : undefined;
  }

  /** The alarms that the reader may move, of an open incident and of those joined with it. Repeats are left out. */
  movableAlarms({ viewer: { person, member, roles }, isPast }: Visit, incident: string): KnownAlarm[] {
    if (person === undefined || !member || isPast) return [];
    const alarms = listMovableAlarms(loadIncidentsTogether(incident, this.load), person, roles.includes('steward'));
    return alarms.filter((alarm) => alarms.find((one) => isSameAlarm(one, alarm)) === alarm);
  }

  plan(visit: Visit, site: Site): Advice | undefined {
    const plan = loadAlarmPlan(site, this.load);
    const open = (sealed: string | undefined) => (sealed === undefined ? null : (visit.open(sealed) ?? null));
    return plan && { firstStep: plan.firstStep ?? null, call: open(plan.call), phone: open(plan.phone) };
  }
}
