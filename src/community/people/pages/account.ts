// The way to the issuer of somebody's account, and back.
import { invitationShown, relinkingOf, type CommunityTables } from '#community';
import type { Instant } from '#kernel';

/** Where somebody leaves for the issuer, and comes back to go on with a page. */
export const leavingPath = (to: string): string => `/sign-in/issuer?to=${encodeURIComponent(to)}`;

/** A page of the service's own; its first page for everything else, since anybody can write such a link. */
export function ownPage(to: string | undefined = '/'): string {
  const here = 'http://here.invalid';
  const url = URL.canParse(to, here) ? new URL(to, here) : undefined;
  // Two slashes begin the address of another site.
  return url?.origin === here && !url.pathname.startsWith('//') ? url.pathname + url.search : '/';
}

/** Whether a page expects somebody with an unknown account: an invitation, a letter or a steward's link is still valid there. */
export function isExpectedAt(to: string, tables: CommunityTables, now: Instant): boolean {
  if (to === '/letter') {
    for (const { letter, expiresAt } of tables.relinking.scan()) if (letter !== null && expiresAt > now) return true;
    return false;
  }
  const [, page, id = ''] = /^\/(join|return)\/([^/?]+)/.exec(to) ?? [];
  const link = page === 'return' ? relinkingOf(tables, id) : invitationShown(tables, id);
  return link ? link.expiresAt > now : false;
}

/** Longer addresses are none of our pages, and have no place in a letter. */
const LONGEST_PATH = 500;

/** The query that takes the page somebody wanted along while they sign in; empty if there is none. */
export function onwardQuery(to: string | undefined): string {
  const page = ownPage(to);
  return page === '/' || page.length > LONGEST_PATH ? '' : `?to=${encodeURIComponent(page)}`;
}
