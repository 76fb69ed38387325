// Works out whom an alert concerns and what it says, reading only the views that its kind needs.
import { communityView, readCommunity, relinkingOf, type CommunityTables, type LoadNow } from '#community';
import { loansView, materialCustodyView } from '#custody';
import { callsView } from '#defence/calls-for-help';
import { gatheringsView } from '#defence/gatherings';
import { incidentsView, loadIncidentsTogether } from '#defence/incidents';
import { responseView } from '#defence/response';
import { protocolStatusView, sessionsView } from '#governance';
import { msOf, type Instant } from '#kernel';
import type { ReaderOf, Tables, View } from '#runtime';
import {
  addressAlarm,
  addressCallForHelp,
  addressEnding,
  addressLoanReminder,
  addressSession,
  addressVote,
  describeAlarm,
  findMovedAlarm,
  isEscalated,
  noticesView,
  type AddressedNotice,
  type CalloutTables,
} from '../../notices/index.ts';
import { alertExpiryOf, type AlertOwed } from '../alert.ts';
import { alertsView } from '../alerts.view.ts';

export type ReadView = <T extends Tables>(view: View<T>) => Promise<ReaderOf<T>>;

/** Warns a person's old devices that a new one will replace them. Undefined once that was stopped or has happened. */
function addressRelinking({ subject, facts }: AlertOwed, tables: CommunityTables): AddressedNotice | undefined {
  const at = relinkingOf(tables, subject)?.effectiveAt;
  if (!at || at !== facts?.['until']) return undefined;
  return { persons: [subject], facts: { title: readCommunity(tables)?.name ?? '', path: '/', at } };
}

/** Only an emergency session alerts phones, when it is convened and if it is called off. Whoever did it knows. */
async function addressEmergency(owed: AlertOwed, read: ReadView, now: Instant): Promise<AddressedNotice | undefined> {
  const [community, sessions] = await Promise.all([read(communityView), read(sessionsView)]);
  const session = sessions.session.get(owed.subject);
  if (session?.kind !== 'emergency') return undefined;
  if (owed.kind === 'emergency' && !['convened', 'open'].includes(session.state)) return undefined;
  const about = addressSession(owed, { community }, now);
  return about && { ...about, concerns: (person) => person !== owed.facts?.['by'] && about.concerns(person) };
}

/** Reads no view, so that webhooks never wait for one. The people to alert are looked up afterwards. */
function describeOpenAlarm(owed: AlertOwed, load: LoadNow): AddressedNotice | undefined {
  const moved = findMovedAlarm(owed, load);
  const id = moved?.incident ?? owed.subject;
  const together = loadIncidentsTogether(id, load);
  const incident = together.find((one) => one.incident === id);
  if (!incident) return undefined;
  const named = { kinds: together.flatMap((one) => one.kinds), location: together[0]?.location };
  const movedTo = incident.locatedBy === undefined ? undefined : incident.location;
  const facts = describeAlarm({ ...owed, subject: id }, named, movedTo, load);
  return { persons: [], facts, ...(moved && { isOnlyForSirens: true }) };
}

async function readCalloutTables(read: ReadView, load: LoadNow): Promise<CalloutTables> {
  const [community, incidents, responses, calls, gatherings, notices, alerts] = await Promise.all([
    read(communityView),
    read(incidentsView),
    read(responseView),
    read(callsView),
    read(gatheringsView),
    read(noticesView),
    read(alertsView),
  ]);
  // Only an alarm's first recipients depend on the mail, and the round looks those up by itself.
  return { community, incidents, responses, calls, gatherings, notices, alerts, load, mailWorks: true };
}

async function readLoanTables(read: ReadView) {
  const [community, custody, loans] = await Promise.all([
    read(communityView),
    read(materialCustodyView),
    read(loansView),
  ]);
  return { community, custody, loans };
}

/** @returns undefined if the alert is no longer needed */
export async function addressAlert(
  owed: AlertOwed,
  read: ReadView,
  load: LoadNow,
  now: Instant,
): Promise<AddressedNotice | undefined> {
  // An upgrade schedules the kinds that use this for the whole past, which must not fill the list of undelivered alerts.
  const isStale = msOf(now) >= alertExpiryOf(owed);
  switch (owed.kind) {
    case 'alarm':
      return isEscalated(owed)
        ? addressAlarm(owed, await readCalloutTables(read, load), now)
        : describeOpenAlarm(owed, load);
    case 'call-for-help':
      return addressCallForHelp(owed, await readCalloutTables(read, load), now);
    case 'vote-closes':
      return addressVote(
        owed,
        { community: await read(communityView), governance: await read(protocolStatusView) },
        now,
      );
    case 'relinking':
      return addressRelinking(owed, await read(communityView));
    case 'incident-closed':
    case 'gathering-cancelled':
    case 'call-ended':
      return isStale ? undefined : addressEnding(owed, await readCalloutTables(read, load), now);
    case 'emergency':
    case 'session-off':
      return isStale ? undefined : addressEmergency(owed, read, now);
    case 'loan-due':
      return isStale ? undefined : addressLoanReminder(owed, await readLoanTables(read), now);
  }
}
