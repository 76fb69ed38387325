// Links to a facility for its representatives, who need not be members.
import type { Visit } from '#web/visit.ts';
import type { Link } from '#web/pages/custody/lots/custody-pages.ts';
import { mayMoveMaterialFor } from '../permissions.ts';

/**
 * Links to the facilities that the reader represents. If there is exactly one, also links directly to its form for
 * recording a run.
 */
export function ownFacilityLinks(visit: Visit): Link[] {
  const own = visit.viewer.parties.filter((party) => visit.people.party.get(party)?.kind === 'facility');
  const pages = own.map((facility) => ({ href: visit.to(`/facilities/${facility}`), text: visit.name(facility) }));
  const [only, another] = own;
  if (!only || another || !mayMoveMaterialFor(visit, only)) return pages;
  return [{ href: `/facilities/${only}/runs/new`, text: visit.words.custody.runs.form.title }, ...pages];
}
