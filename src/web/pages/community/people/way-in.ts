// Personal pages need a reader whom the community knows. Anybody else is redirected to sign in or join.
import { findRelinkingClaimedBy, type Somebody } from '#community';
import type { Visit } from '#web/visit.ts';

export const isKnownReader = (visit: Visit): visit is Visit & { readonly viewer: Somebody } =>
  visit.viewer.person !== undefined && visit.viewer.linked;

/** Where to redirect an unknown reader. Somebody who has signed in with an unlinked account is told how to join. */
export function redirectPathForUnknownReader(visit: Visit): string {
  const { person } = visit.viewer;
  if (person === undefined) return visit.signInPath;
  // This device may be claiming the identity of a member who has lost their other devices.
  const claimed = findRelinkingClaimedBy(visit.people, person);
  if (claimed) return `/return/${claimed.person}`;
  return visit.community ? '/sign-in?unknown' : '/founding';
}
