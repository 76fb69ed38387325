// Look-ups for the party pages: representatives, lengths of appointment, open invitations and possible affiliates.
import {
  listOpenInvitations,
  type CommunityTables,
  type InvitationShown,
  type PartyShown,
  type RepresentativeShown,
} from '#community';
import type { Viewer, Duration, Instant } from '#kernel';
import { listActiveParties, type Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { endOfTerm } from '../../membership/pages/terms.ts';

/** The representatives whose term has not ended. */
export const currentRepresentativesOf = (
  { representatives = [] }: Pick<PartyShown, 'representatives'>,
  now: Instant,
): readonly RepresentativeShown[] => representatives.filter(({ until }) => until > now);

/** The lengths of appointment that the form offers for a representative. The last is the maximum allowed. */
const TERMS: readonly Duration[] = [{ days: 91 }, { days: 365 }, { days: 3 * 365 }];
export const DEFAULT_TERM_INDEX = 1;

export const appointmentEndOptions = (now: Instant): readonly Instant[] => TERMS.map((term) => endOfTerm(now, term));

/** The open invitations to represent a party. Empty unless the reader is a steward. */
export function listPartyInvitations(
  tables: CommunityTables,
  viewer: Viewer,
  party: string,
): readonly InvitationShown[] {
  return viewer.roles.includes('steward')
    ? listOpenInvitations(tables, viewer, { limit: 500, order: 'newest' }).rows.filter((one) => one.party === party)
    : [];
}

/** Lists the outside parties that a steward could declare as affiliates of this party. */
export const possibleAffiliates = (visit: Visit, { party, affiliates }: PartyShown): Named[] =>
  [...listActiveParties(visit, 'external'), ...listActiveParties(visit, 'carrier')].filter(
    ({ id }) => id !== party && !affiliates.includes(id),
  );
