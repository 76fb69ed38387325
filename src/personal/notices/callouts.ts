// Addresses the notices that ask people to come, and the endings that tell the same people that it is over.
import { type CommunityTables, type LoadNow } from '#community';
import { callById, findExpectedHelp, listCallsCutShort, type CallTables } from '#defence/calls-for-help';
import type { gatheringsView } from '#defence/gatherings';
import {
  ESCALATION_LIMIT,
  hasNewerOpenIncident,
  INCIDENT_KINDS,
  listIncidentAlarms,
  listIncidentParts,
  listOfficers,
  peopleToAlert,
  union,
  wholeIncidentOf,
  withKindsOfParts,
  type IncidentRow,
  type IncidentTables,
  type NamedIncident,
} from '#defence/incidents';
import { isAnswered, listHelpers, loadEscalation, type ResponseTables } from '#defence/response';
import { after, defined, type Instant } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { AddressedNotice, Callout, Facts } from './addressed-notice.ts';
import { canReachByAlarm, type ReachTables } from './alarm-reach.ts';
import { findIncidentLeftOpen, findMovedAlarm, listPeopleToRedirect, type AlertRecord } from './moved-alarms.ts';
import type { PendingNotice } from './notice.ts';

export interface CalloutTables extends ReachTables {
  readonly alerts: ReachTables['alerts'] & AlertRecord;
  readonly load: LoadNow;
  readonly community: CommunityTables;
  readonly incidents: IncidentTables;
  readonly responses: ResponseTables;
  readonly calls: CallTables;
  readonly gatherings: ReaderOf<typeof gatheringsView.tables>;
}

/** An ending is dropped after this long. An upgrade schedules one for everything that ever ended. */
const ENDING_LIFETIME = { days: 1 };

export const isEscalated = ({ facts }: PendingNotice): boolean => facts?.['escalatedTo'] !== undefined;

export const isMember = ({ community }: Pick<CalloutTables, 'community'>, person: string): boolean =>
  community.member.get(person)?.status === 'member';

/** @param movedTo the incident's place, if it was named after the alarm, so that a retry has it too */
export function describeAlarm(
  owed: PendingNotice,
  incident: NamedIncident,
  movedTo: string | undefined,
  load: LoadNow,
): Facts {
  const { subject, since, facts = {} } = owed;
  const leftOpen = findIncidentLeftOpen(owed, load);
  const { title = '', alarm, at = since, escalatedTo, correctsPlace, device, reading } = facts;
  return {
    ...(leftOpen ? { leftOpen } : correctsPlace && { note: 'placeCorrected' }),
    ...(escalatedTo && { note: 'unanswered' }),
    title: movedTo ?? title,
    incident,
    ...defined({ alarm: INCIDENT_KINDS.find((kind) => kind === alarm), device, reading }),
    at,
    path: `/incidents/${subject}`,
  };
}

export function findAlarmRecipients(
  owed: PendingNotice,
  tables: ReachTables & Pick<CalloutTables, 'community' | 'responses' | 'alerts'>,
): Omit<AddressedNotice, 'facts'> {
  const { since, facts = {} } = owed;
  const { by = '', contacts = '', escalatedTo, device } = facts;
  const alarm = { by, contacts: contacts.split(',').filter(Boolean) };
  const concerns = (person: string) => isMember(tables, person);
  // They are listed, so that the record has those whom nothing reached.
  if (escalatedTo === 'members')
    return { persons: Array.from(tables.community.member.scan(), ({ key }) => key), concerns };
  // The raiser hears of it too, and so notices if the tap was a slip.
  const raisers = device === undefined ? [by] : [];
  if (escalatedTo) return { persons: union(alarm.contacts, [...listOfficers(tables.community), ...raisers]), concerns };
  const alerted = peopleToAlert(alarm, tables.community, (person) => canReachByAlarm(tables, person, since));
  return { persons: union(alerted, listPeopleToRedirect(owed, tables)), concerns };
}

/** An unsent step wakes nobody once it is answered or too old. The alarm itself is dropped only if it is both. */
function isOvertaken(owed: PendingNotice, { load }: CalloutTables, now: Instant): boolean {
  const { subject, since, facts = {} } = owed;
  const kind = INCIDENT_KINDS.find((one) => one === facts['alarm']);
  const hasAnswer = kind !== undefined && isAnswered(loadEscalation(subject, load), { kind, at: since });
  const isOld = now >= after(since, ESCALATION_LIMIT);
  return isEscalated(owed) ? hasAnswer || isOld : hasAnswer && isOld;
}

export function addressAlarm(owed: PendingNotice, tables: CalloutTables, now: Instant): AddressedNotice | undefined {
  const incident = tables.incidents.incident.get(owed.subject);
  if (incident?.state !== 'open' || findMovedAlarm(owed, tables.load)) return undefined;
  const whole = wholeIncidentOf(tables.incidents, incident);
  if (isOvertaken(owed, tables, now)) return undefined;
  const wasLocated = listIncidentAlarms(tables.incidents, incident).some(({ passedOn }) => passedOn);
  return {
    ...findAlarmRecipients(owed, tables),
    facts: describeAlarm(owed, whole, wasLocated ? (incident.location ?? '') : undefined, tables.load),
  };
}

/** Of all members, those without a phone for alerts come first, because a mail server may stop midway. */
export function addressAlarmByEmail(
  owed: PendingNotice,
  tables: CalloutTables,
  now: Instant,
): AddressedNotice | undefined {
  const addressed = addressAlarm(owed, tables, now);
  if (!addressed || owed.facts?.['escalatedTo'] !== 'members') return addressed;
  // The phones are those at the step. One that is dropped while the emails go out must not change its owner's turn.
  const { steps } = loadEscalation(owed.subject, tables.load);
  const { position = Infinity } = steps.find(({ to }) => to === 'members') ?? {};
  const { persons: _all, ...toEveryAddress } = addressed;
  return {
    ...toEveryAddress,
    comesFirst: (person) => !tables.alerts.subscriber.getAt(person, position)?.devices.length,
  };
}

const calloutOfCall = ({ key, by }: { readonly key: string; readonly by: string }, tables: CalloutTables): Callout => ({
  kind: 'call-for-help',
  path: `/calls-for-help/${key}`,
  concerns: (person) => person !== by && isMember(tables, person),
});

export function addressCallForHelp(
  { subject }: PendingNotice,
  tables: CalloutTables,
  now: Instant,
): AddressedNotice | undefined {
  const call = callById(tables.calls, subject, now);
  if (!call || call.state === 'ended') return undefined;
  const { concerns, path } = calloutOfCall(call, tables);
  return { concerns, facts: { title: call.title, at: call.until, path } };
}

/** Goes to the members whose own pledges wait for their word. A pledge that they entered for somebody else has a name. */
export function addressGatheringMove(
  { subject }: PendingNotice,
  tables: CalloutTables,
  now: Instant,
): AddressedNotice | undefined {
  const gathering = tables.gatherings.gathering.get(subject);
  const { pledges } = findExpectedHelp(tables.calls, subject, now);
  const asked = pledges.filter(({ state, name }) => state === 'unconfirmed' && name === null);
  if (!gathering || !asked[0]) return undefined;
  const helpers = new Set(asked.map(({ by }) => by));
  return {
    concerns: (person) => helpers.has(person) && isMember(tables, person),
    facts: {
      title: gathering.title,
      at: gathering.startsAt,
      movedTo: gathering.where,
      path: `/calls-for-help/${asked[0].call}`,
    },
  };
}

/** Concerns everybody who is on record as alerted to an incident, its contacts, and whoever came to help. */
function calloutOfIncident(incident: IncidentRow, tables: CalloutTables): Callout {
  const { key: subject } = incident;
  const { mailing, delivery } = tables.alerts;
  const told = new Set([
    ...[...mailing.scan({ subject })].flatMap(({ emailed }) => emailed ?? []),
    ...listIncidentAlarms(tables.incidents, incident).flatMap(({ contacts, repeats }) => (repeats ? [] : contacts)),
    ...listHelpers(tables.responses, subject),
  ]);
  for (const { kind, person } of delivery.scan({ subject, isDelivered: true }))
    if (kind === 'alarm' && person !== null) told.add(person);
  const concerns = (person: string) => told.has(person) && isMember(tables, person);
  return { kind: 'alarm', path: `/incidents/${subject}`, concerns };
}

const calloutsCutShort = (subject: string, at: Instant, tables: CalloutTables): Callout[] =>
  listCallsCutShort(tables.calls, subject, at).map((call) => calloutOfCall(call, tables));

interface Ended extends Pick<AddressedNotice, 'subject' | 'facts'> {
  readonly ends: readonly Callout[];
}

/** An incident that is part of another has no ending of its own: there is one message, about the whole. */
function describeClosedIncident({ subject, since }: PendingNotice, tables: CalloutTables): Ended | undefined {
  const incident = tables.incidents.incident.get(subject);
  if (!incident || incident.partOf !== null || incident.state === 'open') return undefined;
  const parts = listIncidentParts(tables.incidents, incident);
  return {
    facts: {
      title: incident.location ?? '',
      incident: withKindsOfParts(tables.incidents, incident),
      ...(hasNewerOpenIncident(tables.incidents, incident) && { isAnotherOpen: true }),
      alarm: incident.kind,
      path: `/incidents/${subject}`,
      ...(incident.state === 'false-alarm' && { isFalseAlarm: true }),
      ...(parts.length > 0 && { parts: parts.map(({ key }) => key) }),
    },
    ends: [incident, ...parts].flatMap((one) => [
      calloutOfIncident(one, tables),
      ...calloutsCutShort(one.key, since, tables),
    ]),
  };
}

function describeEnded(owed: PendingNotice, tables: CalloutTables): Ended | undefined {
  const { kind, subject, since } = owed;
  if (kind === 'incident-closed') return describeClosedIncident(owed, tables);
  const ends = calloutsCutShort(subject, since, tables);
  if (kind === 'call-ended') {
    // The subject can also be an annulled rally. Its calls share one ending, which names the first.
    const call = tables.calls.call.get(subject) ?? listCallsCutShort(tables.calls, subject, since)[0];
    return call && { subject: call.key, facts: { title: call.title, path: `/calls-for-help/${call.key}` }, ends };
  }
  const gathering = tables.gatherings.gathering.get(subject);
  return gathering && { facts: { title: gathering.title, path: `/gatherings/${subject}` }, ends };
}

/**
 * An ending goes to everybody who was called out, except the person who ended it. Closing an incident or cancelling a
 * gathering ends its calls for help too, and one message says so.
 */
export function addressEnding(owed: PendingNotice, tables: CalloutTables, now: Instant): AddressedNotice | undefined {
  const ended = now > after(owed.since, ENDING_LIFETIME) ? undefined : describeEnded(owed, tables);
  if (!ended) return undefined;
  const { facts, ends } = ended;
  return {
    ...ended,
    facts: { ...facts, at: owed.since },
    concerns: (person) => person !== owed.facts?.['by'] && ends.some(({ concerns }) => concerns(person)),
  };
}
