// Tells members which proposals a meeting can decide in the room.
import { readCommunity, type CommunityTables } from '#community';
import { findListingTime, findMeetingFor, listAnnounced, listVotingMeetings, type RoomTables } from '#governance';
import type { Instant } from '#kernel';
import type { PendingNotice } from './notice.ts';

type Tables = Omit<RoomTables, 'rules'> & { readonly community: CommunityTables };

function roomTablesOf({ community, governance, sessions }: Tables): RoomTables | undefined {
  const rules = readCommunity(community)?.rules;
  return rules && { governance, sessions, rules };
}

/** The titles for an invitation. */
export function listAnnouncedTitles(session: string, tables: Tables, now: Instant): string[] {
  const room = roomTablesOf(tables);
  const meeting = room && listVotingMeetings(room, now).find(({ key }) => key === session);
  return meeting ? listAnnounced(room, meeting).map(({ title }) => title) : [];
}

/** Turns the notice of a proposal into one of its meeting. Undefined unless the proposal has just been announced. */
export function toMeetingNotice(owed: PendingNotice, tables: Tables, now: Instant): PendingNotice | undefined {
  const { subject: proposal, since } = owed;
  const room = roomTablesOf(tables);
  const meeting = room && findMeetingFor(room, proposal, now);
  if (!meeting || !listAnnounced(room, meeting).some(({ key }) => key === proposal)) return undefined;
  // One that joined the agenda after this notice was scheduled has a notice of its own, or is in the invitation.
  if ((findListingTime(tables.sessions, meeting.key, proposal) ?? now) > since) return undefined;
  return {
    ...owed,
    subject: meeting.key,
    facts: { title: meeting.title, at: meeting.beginsAt, until: meeting.endsAt },
  };
}
