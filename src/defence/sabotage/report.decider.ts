// The decider for reporting sabotage, which also raises the alarm unless the report is made from an incident.
import {
  evidenceRejections,
  isMember,
  isRegistered,
  type Charter,
  type Evidence,
  type Membership,
  type Party,
} from '#community';
import type { PlaceEvent } from '#custody';
import { accept, decider, defined, instantOf, msOf, refuse, type Act, type Rejection } from '#kernel';
import {
  incidentRejections,
  toAlarmEvent,
  type ChosenScene,
  type Incident,
  type IncidentEvent,
} from '../incidents/index.ts';
import type { ReportSabotage } from './sabotage.commands.ts';
import { findUnfiledHashes, isLongAgo, sabotageRejections, type SabotageEvent } from './sabotage.ts';

type ReportEvent = SabotageEvent | IncidentEvent | PlaceEvent;

interface ReportContext extends Act {
  readonly membership: Membership;
  readonly charter: Charter;
  /** The party that the command names as `facility`, if it names one. */
  readonly facility: Party | undefined;
  /** The state of each piece of evidence that the report names. */
  readonly evidence: readonly Evidence[];
  /** With the incident that the command names, if it names one. */
  readonly scene: ChosenScene;
}

function checkIncidentToJoin(incident: Incident): Rejection | undefined {
  if (incident.status === 'absent') return incidentRejections.NoSuchIncident();
  if (incident.status !== 'open') return incidentRejections.IncidentOver();
  return incident.location === undefined ? sabotageRejections.ReportNeedsPlace() : undefined;
}

/**
 * Records the report and its alarm in one append. A process that reacts to reports would also raise alarms for old
 * reports in the log.
 */
export const reportSabotageDecider = decider<ReportEvent, null>()({
  name: 'reporting-with-alarm',
  initial: null,
  evolve: () => null,
  decide: {
    ReportSabotage(command: ReportSabotage, _: null, context: ReportContext) {
      const { membership, charter, facility, scene, now, actor, newId } = context;
      if (!isMember(membership) || charter.status === 'absent') return refuse(sabotageRejections.MayNotReport());
      const { incident } = command;
      if ([command.facility, command.site, command.newPlace, incident].filter((one) => one !== undefined).length !== 1)
        return refuse(incidentRejections.NeedsOnePlace());
      const obstacle = incident === undefined ? undefined : checkIncidentToJoin(scene.open);
      if (obstacle) return refuse(obstacle);
      if (facility && !(isRegistered(facility) && facility.kind === 'facility'))
        return refuse(sabotageRejections.NotAFacility());
      if (!scene.site) return refuse(incidentRejections.NoSuchSite());
      const { evidence = [] } = command;
      const missing = findUnfiledHashes(evidence, context.evidence);
      if (missing.length > 0) return refuse(evidenceRejections.EvidenceNotFiled({ missing }));
      const occurredAt = command.occurredAt === undefined ? undefined : instantOf(msOf(command.occurredAt));
      if (occurredAt !== undefined && occurredAt > now)
        return refuse(sabotageRejections.NotYetHappened({ occurredAt }));
      if (isLongAgo(occurredAt, now)) return refuse(sabotageRejections.HappenedLongAgo());
      const report = {
        sabotage: newId(),
        ...(scene.site.facility === undefined ? scene.site : { facility: scene.site.facility }),
        reporter: actor,
        statement: command.statement,
        evidence,
        ...defined({ occurredAt }),
        needed: charter.rules.corroborations,
      };
      return accept<ReportEvent>(
        ...scene.registration,
        { type: 'SabotageReported', data: report },
        incident === undefined
          ? toAlarmEvent(
              { incident: newId('incident'), kind: 'sabotage', sabotage: newId(), occurredAt },
              scene,
              context,
            )
          : { type: 'IncidentReportAdded', data: { incident, sabotage: newId(), by: actor } },
      );
    },
  },
});
