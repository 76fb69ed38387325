// Pages about the reader need a reader whom the community knows. Anybody else is shown the way in.
import { relinkingClaimedBy, type Somebody } from '#community';
import type { Visit } from '#web/visit.ts';

export const isSomebody = (visit: Visit): visit is Visit & { readonly viewer: Somebody } =>
  visit.viewer.person !== undefined && visit.viewer.linked;

/** For who is signed in with an account, but is nobody here yet, it says how to become somebody. */
export function wayIn(visit: Visit): string {
  const { person } = visit.viewer;
  if (person === undefined) return visit.signInPath;
  // A device that says it is a member's, who has lost all others.
  const claimed = relinkingClaimedBy(visit.people, person);
  if (claimed) return `/return/${claimed.person}`;
  return visit.community ? '/sign-in?unknown' : '/founding';
}
