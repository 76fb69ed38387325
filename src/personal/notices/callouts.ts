// Addresses the notices that ask people to come, and the endings that tell the same people that it is over.
import type { CommunityTables } from '#community';
import { callById, listCallsCutShort, type CallTables } from '#defence/calls-for-help';
import type { gatheringsView } from '#defence/gatherings';
import {
  listIncidentAlarms,
  peopleToAlert,
  type IncidentKind,
  type IncidentRow,
  type IncidentTables,
} from '#defence/incidents';
import { after, type Instant } from '#kernel';
import type { ReaderOf } from '#runtime';
import type { AddressedNotice, Callout, Facts } from './addressed-notice.ts';
import type { PendingNotice } from './notice.ts';

export interface CalloutTables {
  readonly community: CommunityTables;
  readonly incidents: IncidentTables;
  readonly calls: CallTables;
  readonly gatherings: ReaderOf<typeof gatheringsView.tables>;
}

/** An ending is dropped after this long. An upgrade schedules one for everything that ever ended. */
const ENDING_LIFETIME = { days: 1 };

export const isMember = ({ community }: Pick<CalloutTables, 'community'>, person: string): boolean =>
  community.member.get(person)?.status === 'member';

export function addressAlarm(
  { subject, since, facts = {} }: PendingNotice,
  tables: CalloutTables,
): AddressedNotice | undefined {
  if (tables.incidents.incident.get(subject)?.state !== 'open') return undefined;
  const { title = '', alarm, by = '', contacts = '', at = since } = facts;
  return {
    persons: peopleToAlert({ by, contacts: contacts.split(',').filter(Boolean) }, tables.community),
    concerns: (person) => isMember(tables, person),
    facts: { title, alarm: alarm as IncidentKind, at, path: `/incidents/${subject}` },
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

interface Ended {
  readonly facts: Facts;
  /** Absent unless the ending is an incident's. */
  readonly alarm?: Callout;
}

function describeClosedIncident(id: string, tables: CalloutTables): Ended | undefined {
  const incident = tables.incidents.incident.get(id) as IncidentRow | undefined;
  if (!incident) return undefined;
  const alarms = listIncidentAlarms(tables.incidents, incident).filter(({ repeats }) => !repeats);
  const alerted = new Set(alarms.flatMap((alarm) => peopleToAlert(alarm, tables.community)));
  const path = `/incidents/${id}`;
  return {
    facts: {
      title: incident.location ?? '',
      alarm: incident.kind,
      path,
      ...(incident.state === 'false-alarm' && { isFalseAlarm: true }),
    },
    alarm: { kind: 'alarm', path, concerns: (person) => alerted.has(person) && isMember(tables, person) },
  };
}

function describeEnded({ kind, subject }: PendingNotice, tables: CalloutTables): Ended | undefined {
  if (kind === 'incident-closed') return describeClosedIncident(subject, tables);
  const [row, path] =
    kind === 'call-ended'
      ? [tables.calls.call.get(subject), `/calls-for-help/${subject}`]
      : [tables.gatherings.gathering.get(subject), `/gatherings/${subject}`];
  return row && { facts: { title: row.title, path } };
}

/**
 * An ending goes to everybody who was called out, except the person who ended it. Closing an incident or cancelling a
 * gathering ends its calls for help too, and one message says so.
 */
export function addressEnding(owed: PendingNotice, tables: CalloutTables, now: Instant): AddressedNotice | undefined {
  const { subject, since, facts } = owed;
  const ended = now > after(since, ENDING_LIFETIME) ? undefined : describeEnded(owed, tables);
  if (!ended) return undefined;
  const calls = listCallsCutShort(tables.calls, subject, since).map((call) => calloutOfCall(call, tables));
  const ends = ended.alarm ? [ended.alarm, ...calls] : calls;
  return {
    facts: { ...ended.facts, at: since },
    ends,
    concerns: (person) => person !== facts?.['by'] && ends.some(({ concerns }) => concerns(person)),
  };
}
