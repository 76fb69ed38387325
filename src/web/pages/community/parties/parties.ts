// Look-ups for the party pages: representatives, lengths of appointment and possible affiliates.
import {
  isActiveParty,
  privateBuyersOf,
  readParty,
  type PartyShown,
  type RepresentativeShown,
  type Representative,
} from '#community';
import { loadPartyNames } from '#web/pages/custody/names/known-names.ts';
import { notFound } from '#http';
import type { Duration, Instant } from '#kernel';
import { listExpelledParties } from '#web/kit/expelled.tsx';
import { listActiveParties, type Named } from '#web/kit/members.ts';
import { assertNameIsFree } from '#web/kit/typed-name.ts';
import type { Visit } from '#web/visit.ts';
import { endOfTerm } from '../membership/terms.ts';

/** Reads the party that the page's address names. */
export const requireParty = ({ people, viewer, open, params: { party = '' } }: Visit): PartyShown =>
  readParty(people, viewer, open, party) ?? notFound('party', party);

/** The representatives whose term has not ended. */
export const currentRepresentativesOf = (
  { representatives = [] }: Pick<PartyShown, 'representatives'>,
  now: Instant,
): readonly RepresentativeShown[] => representatives.filter(({ until }) => until > now);

/** The lengths of appointment that the form offers for a representative. The last is the maximum allowed. */
const TERMS: readonly Duration[] = [{ days: 91 }, { days: 365 }, { days: 3 * 365 }];
export const DEFAULT_TERM_INDEX = 1;

export const appointmentEndOptions = (now: Instant): readonly Instant[] => TERMS.map((term) => endOfTerm(now, term));

export const mayInviteRepresentative = (visit: Visit, party: Pick<PartyShown, 'party' | 'standing'>): boolean =>
  visit.actsAs('steward') && isActiveParty(party) && party.party !== privateBuyersOf(visit.community?.community);

/** Lists the outside parties that a steward could declare as affiliates of this party. */
export const possibleAffiliates = (visit: Visit, { party, affiliates }: PartyShown): Named[] =>
  [...listActiveParties(visit, 'external'), ...listActiveParties(visit, 'carrier')].filter(
    ({ id }) => id !== party && !affiliates.includes(id),
  );

/** The outside parties that this one could be a double of. The double of an expelled party is a likely case. */
export const listOtherEntries = (visit: Visit, { party }: PartyShown): Named[] =>
  [
    ...listActiveParties(visit, 'external'),
    ...listActiveParties(visit, 'carrier'),
    ...listExpelledParties(visit),
  ].filter(({ id }) => id !== party && id !== privateBuyersOf(visit.community?.community));

/** @throws Rejection NameInDoubt */
export async function assertPartyNameIsFree(visit: Visit, name: string, renamed?: string): Promise<void> {
  assertNameIsFree(visit, await loadPartyNames(visit), name, renamed);
}

/** What a representative may do, and until which day. */
export function describeAppointment({ words, say }: Visit, { scope, until }: Omit<Representative, 'person'>): string {
  const day = say.end.day(until);
  const [first, second] = scope;
  return first ? words.parties.mayDo({ scope: second ? 'both' : first, day }) : words.parties.readsOnly({ day });
}
