// Decides which actions a facility's pages offer to the reader. The deciders still check for themselves.
import { possibleConfirmersOf } from '#custody/corrections';
import { viewerActsFor } from '#custody';
import type { RunShown } from '#custody/runs';
import type { Visit } from '#web/visit.ts';

export const mayMoveMaterialFor = (visit: Visit, party: string): boolean =>
  !visit.isPast && viewerActsFor(visit, party, 'transfers');

export const mayEditRecipes = (visit: Visit, facility: string): boolean =>
  mayMoveMaterialFor(visit, facility) || visit.actsAs('steward');

/** Keepers may operate a facility, but may not change its description. */
export const mayManageFacility = (visit: Visit, facility: string): boolean =>
  mayEditRecipes(visit, facility) &&
  (visit.viewer.parties.includes(facility) || visit.viewer.roles.includes('steward'));

export function mayConfirmRun({ isPast, viewer, people }: Visit, run: RunShown): boolean {
  return !isPast && possibleConfirmersOf(people, { proposedBy: (run.waiting ?? run).by }).includes(viewer.person ?? '');
}
