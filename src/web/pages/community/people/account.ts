// Builds and checks the URLs that send a user to the external identity provider and back.
import { readOpenInvitation, relinkingOf, type CommunityTables } from '#community';
import type { Instant } from '#kernel';

/** The URL that sends the user to the issuer and, after signing in, on to the page `to`. */
export const issuerSignInPath = (to: string): string => `/sign-in/issuer?to=${encodeURIComponent(to)}`;

/**
 * Returns `to` if it is a page of this service, and the home page otherwise. Anybody can craft a link, so this prevents
 * open redirects.
 */
export function safeRedirectPath(to: string | undefined = '/'): string {
  const here = 'http://here.invalid';
  const url = URL.canParse(to, here) ? new URL(to, here) : undefined;
  // Browsers treat a path that starts with two slashes as another site.
  return url?.origin === here && !url.pathname.startsWith('//') ? url.pathname + url.search : '/';
}

/**
 * Whether a user with an unknown account may sign in and go on to the page `to`. They may if it is the page for an
 * invitation, a printed letter or a recovery link that is still valid.
 */
export function acceptsUnknownAccount(to: string, tables: CommunityTables, now: Instant): boolean {
  if (to === '/letter') {
    for (const { letter, expiresAt } of tables.relinking.scan()) if (letter !== null && expiresAt > now) return true;
    return false;
  }
  const [, page, id = ''] = /^\/(join|return)\/([^/?]+)/.exec(to) ?? [];
  const link = page === 'return' ? relinkingOf(tables, id) : readOpenInvitation(tables, id);
  return link ? link.expiresAt > now : false;
}

/**
 * The longest return path that we accept. None of our pages has a longer URL, and the path can end up in a sign-in
 * email.
 */
const MAX_PATH_LENGTH = 500;

/** The query string that remembers, during sign-in, which page the user wanted. Empty if there is none. */
export function returnToQuery(to: string | undefined): string {
  const page = safeRedirectPath(to);
  return page === '/' || page.length > MAX_PATH_LENGTH ? '' : `?to=${encodeURIComponent(page)}`;
}
