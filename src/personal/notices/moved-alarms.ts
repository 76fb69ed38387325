// Who hears that an alarm was moved to the right place, and which unsent messages that replaces.
import type { CommunityTables, LoadNow } from '#community';
import {
  INCIDENT_KINDS,
  incidentFold,
  incidentStream,
  listOfficers,
  loadIncidentOfAlarm,
  loadIncidentsTogether,
  union,
  type KnownIncident,
  type NamedIncident,
} from '#defence/incidents';
import { listHelpers, type ResponseTables } from '#defence/response';
import { after, type Instant } from '#kernel';
import type { PendingNotice } from './notice.ts';

/** The part of the alerts view that records whom an incident's alarms went to. */
export interface AlertRecord {
  readonly delivery: {
    scan(where: { subject: string; isDelivered: true }): Iterable<{ kind: string; person: string | null; at: Instant }>;
  };
  readonly mailing: { scan(where: { subject: string }): Iterable<{ emailed: readonly string[] | null; at: Instant }> };
}

interface Tables {
  readonly community: CommunityTables;
  readonly responses: ResponseTables;
  readonly alerts: AlertRecord;
}

/** A message that was on its way during a move is recorded up to this much later. */
const RECORDING_DELAY = { minutes: 1 };

const splitIds = (ids = ''): string[] => ids.split(',').filter(Boolean);

/**
 * Every message names all of an incident's alarms, so each one since the moved alarm has told its wrong place. Those who
 * were due to get one count too, because theirs may be on its way.
 */
function listToldWrongPlace(incident: string, { since, facts = {} }: PendingNotice, tables: Tables): string[] {
  const { community, responses, alerts } = tables;
  const { toldSince = since } = facts;
  const isMeanwhile = ({ at }: { readonly at: Instant }) => at >= toldSince && at <= after(since, RECORDING_DELAY);
  const steps = [...responses.escalation.scan({ incident })].filter(isMeanwhile);
  if (steps.some(({ to }) => to === 'members')) return Array.from(community.member.scan(), ({ key }) => key);
  const pushes = [...alerts.delivery.scan({ subject: incident, isDelivered: true })].filter(isMeanwhile);
  return [
    ...splitIds(facts['formerContacts']),
    ...(steps.length > 0 ? listOfficers(community) : []),
    ...[...alerts.mailing.scan({ subject: incident })].filter(isMeanwhile).flatMap(({ emailed }) => emailed ?? []),
    ...pushes.flatMap(({ kind, person }) => (kind === 'alarm' && person !== null ? person : [])),
  ];
}

/** Who must hear of an alarm's new place, besides that place's own people. Empty for any other notice. */
export function listPeopleToRedirect(owed: PendingNotice, tables: Tables): string[] {
  const { by, passedOn, correctsPlace, wasPartOf, formerIncidents = wasPartOf } = owed.facts ?? {};
  const incidents = passedOn ? union([owed.subject], splitIds(formerIncidents)) : [];
  return union(
    incidents.flatMap((one) => listHelpers(tables.responses, one)).filter((person) => person !== by),
    correctsPlace ? incidents.flatMap((one) => listToldWrongPlace(one, owed, tables)) : [],
  );
}

/** If a notice's alarm has been moved since, the incident that it is in now. The move's own notice then replaces it. */
export function findMovedAlarm(
  { subject, since, facts = {} }: PendingNotice,
  load: LoadNow,
): KnownIncident | undefined {
  const incident = load(incidentFold, incidentStream(subject));
  const kind = INCIDENT_KINDS.find((one) => one === facts['alarm']);
  if (incident.status === 'absent' || kind === undefined) return undefined;
  if (incident.moves.some(({ at }) => at > since)) return incident;
  // While somebody else's alarm of this kind stays, the notice is still true.
  const gone = incident.kinds.includes(kind) ? undefined : incident.departed.findLast((one) => one.kind === kind);
  const present = gone && loadIncidentOfAlarm(gone.to, gone, load);
  return present?.status === 'absent' ? undefined : present;
}

/** The incident that a moved alarm has left, if it is still open. Nobody must take the move for its all-clear. */
export function findIncidentLeftOpen({ facts }: PendingNotice, load: LoadNow): NamedIncident | undefined {
  const left = facts?.['wasPartOf'] === undefined ? [] : loadIncidentsTogether(facts['wasPartOf'], load);
  return left[0] && { kinds: left.flatMap(({ kinds }) => kinds), location: left[0].location };
}
