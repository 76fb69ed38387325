// Decides which actions a facility's pages offer to the reader. The deciders still check for themselves.
import { secondsFor } from '../../corrections/index.ts';
import { actsAs } from '#custody';
import type { RunShown } from '../index.ts';
import type { Visit } from '#web/visit.ts';

export const mayMove = (visit: Visit, party: string): boolean => !visit.isPast && actsAs(visit, party, 'transfers');

export const mayKeepRecipes = (visit: Visit, facility: string): boolean =>
  mayMove(visit, facility) || (!visit.isPast && visit.viewer.roles.includes('steward'));

/** Keepers may operate a facility, but may not change its description. */
export const mayManage = (visit: Visit, facility: string): boolean =>
  mayKeepRecipes(visit, facility) &&
  (visit.viewer.parties.includes(facility) || visit.viewer.roles.includes('steward'));

export function maySecond({ isPast, viewer, people }: Visit, run: RunShown): boolean {
  return !isPast && secondsFor(people, { proposedBy: (run.waiting ?? run).by }).includes(viewer.person ?? '');
}
