// Parties as pages show them: who acts for whom, and what somebody can be invited to.
import {
  invitationsShown,
  type CommunityTables,
  type InvitationShown,
  type PartyShown,
  type RepresentativeShown,
} from '#community';
import type { Viewer, Duration, Instant } from '#kernel';
import { partiesNamed, type Named } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { endOfTerm } from '../../membership/pages/terms.ts';

/** Those whose term is not over. */
export const actingFor = (
  { representatives = [] }: Pick<PartyShown, 'representatives'>,
  now: Instant,
): readonly RepresentativeShown[] => representatives.filter(({ until }) => until > now);

/** How long somebody can be appointed for; the longest is the longest there is. */
const TERMS: readonly Duration[] = [{ days: 91 }, { days: 365 }, { days: 3 * 365 }];
export const USUAL_TERM = 1;

export const termsFrom = (now: Instant): readonly Instant[] => TERMS.map((term) => endOfTerm(now, term));

/** Open invitations to act for a party, for stewards. */
export function invitationsFor(tables: CommunityTables, viewer: Viewer, party: string): readonly InvitationShown[] {
  return viewer.roles.includes('steward')
    ? invitationsShown(tables, viewer, { limit: 500, order: 'newest' }).rows.filter((one) => one.party === party)
    : [];
}

/** Outsiders that could share a party's quotas, and do not yet. */
export const possibleAffiliates = (visit: Visit, { party, affiliates }: PartyShown): Named[] =>
  [...partiesNamed(visit, 'external'), ...partiesNamed(visit, 'carrier')].filter(
    ({ id }) => id !== party && !affiliates.includes(id),
  );
