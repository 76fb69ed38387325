// What the reader can do at a facility. The deciders have the last word.
import { secondsFor } from '../../corrections/index.ts';
import { actsAs } from '#custody';
import type { RunShown } from '../index.ts';
import type { Visit } from '#web/visit.ts';

export const mayMove = (visit: Visit, party: string): boolean => !visit.isPast && actsAs(visit, party, 'transfers');

export const mayKeepRecipes = (visit: Visit, facility: string): boolean =>
  mayMove(visit, facility) || (!visit.isPast && visit.viewer.roles.includes('steward'));

/** Keepers work a facility, but do not decide what it is. */
export const mayManage = (visit: Visit, facility: string): boolean =>
  mayKeepRecipes(visit, facility) &&
  (visit.viewer.parties.includes(facility) || visit.viewer.roles.includes('steward'));

export function maySecond({ isPast, viewer, people }: Visit, run: RunShown): boolean {
  return !isPast && secondsFor(people, { proposedBy: (run.waiting ?? run).by }).includes(viewer.person ?? '');
}
