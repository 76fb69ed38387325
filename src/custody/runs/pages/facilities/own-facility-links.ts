// Links to a facility for its representatives, who need not be members.
import type { Visit } from '#web/visit.ts';
import type { Link } from '#custody/lots/pages/custody-pages.ts';
import { mayMove } from '../permissions.ts';

/** Links directly to the run form only if the reader represents exactly one facility. */
export function ownFacilityLinks(visit: Visit): Link[] {
  const own = visit.viewer.parties.filter((party) => visit.people.party.get(party)?.kind === 'facility');
  const pages = own.map((facility) => ({ href: visit.to(`/facilities/${facility}`), text: visit.name(facility) }));
  const [only, another] = own;
  if (!only || another || !mayMove(visit, only)) return pages;
  return [{ href: `/facilities/${only}/runs/new`, text: visit.words.custody.runs.form.title }, ...pages];
}
