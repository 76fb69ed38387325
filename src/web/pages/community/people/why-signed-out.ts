// Works out why a browser that was signed in, or asked to be, has no access.
import type { RelinkingShown } from '#community';
import type { SignedInBrowser } from '#http';
import type { Visit } from '#web/visit.ts';
import { listActiveStewards } from '#community/people/relinking.queries.ts';
import type { Standing } from '#community/people/standing.service.ts';
import { findPendingClaim } from './pending-claim.ts';

export type WhySignedOut =
  | { readonly why: 'waiting'; readonly claimed: RelinkingShown }
  | { readonly why: 'claimEnded' | 'erased' | 'replaced' | 'ended' | 'expired' };

/** @param browser the sign-in that the browser's cookie names */
export function whySignedOut(
  { viewer, people, now }: Visit,
  browser: SignedInBrowser | undefined,
  standing: Standing,
): WhySignedOut | undefined {
  if (!browser || viewer.linked) return undefined;
  if (viewer.person !== undefined) {
    if (standing.claimOf(viewer.person) === undefined) return undefined;
    const claimed = findPendingClaim(people, viewer.person, now);
    const isWaiting = claimed && (claimed.identity ?? viewer.person) === viewer.person;
    return isWaiting ? { why: 'waiting', claimed } : { why: 'claimEnded' };
  }
  if (standing.wasErased({ id: browser.person })) return { why: 'erased' };
  const device = standing.devicesOf(browser.person).find(({ signIn }) => signIn === browser.signIn);
  if (!device) return { why: 'ended' };
  return { why: standing.personBehind({ id: device.identity }) === undefined ? 'replaced' : 'expired' };
}

/** Without a signed-in steward, nobody can start a recovery. */
export const isAnyStewardSignedIn = ({ people }: Visit, standing: Standing): boolean =>
  listActiveStewards(people).some((steward) => standing.workingDevicesOf(steward).length > 0);
