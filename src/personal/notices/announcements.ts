// Tells members which proposals a meeting can decide in the room.
import { readCommunity, type CommunityTables } from '#community';
import { findListingTime, findRoomVotesStart, listAnnounced, listVotingMeetings, type RoomTables } from '#governance';
import type { Instant } from '#kernel';
import type { PendingNotice } from './notice.ts';

type Tables = Omit<RoomTables, 'rules'> & { readonly community: CommunityTables };

/** The meetings that can vote, each with the proposals that are announced for it. */
function listAnnouncements({ community, governance, sessions, delegations }: Tables, now: Instant) {
  const rules = readCommunity(community)?.rules;
  if (!rules) return [];
  const room = { governance, sessions, delegations, rules };
  return listVotingMeetings(room, now).map((meeting) => ({ meeting, rows: listAnnounced(room, meeting) }));
}

export const listAnnouncedTitles = (session: string, tables: Tables, now: Instant): string[] =>
  listAnnouncements(tables, now).flatMap(({ meeting, rows }) =>
    meeting.key === session ? rows.map(({ title }) => title) : [],
  );

/**
 * Turns an announcement into a new invitation to the first meeting for which its event announced anything. That event
 * listed or admitted the proposals under `announces`, or else changed the rules.
 */
export function toInvitation(owed: PendingNotice, tables: Tables, now: Instant): PendingNotice | undefined {
  const { announces = '', session } = owed.facts ?? {};
  const isNews = (meeting: string, proposal: string): boolean =>
    // What joined the agenda afterwards has a notice of its own.
    (findListingTime(tables.sessions, meeting, proposal) ?? now) <= owed.since &&
    (announces === '' ? findRoomVotesStart(tables.governance) === owed.since : announces.includes(proposal));
  const { meeting } =
    listAnnouncements(tables, now).find(
      ({ meeting: { key }, rows }) => key === (session ?? key) && rows.some((row) => isNews(key, row.key)),
    ) ?? {};
  if (!meeting) return undefined;
  return {
    ...owed,
    subject: meeting.key,
    facts: { title: meeting.title, at: meeting.beginsAt, until: meeting.endsAt },
  };
}
