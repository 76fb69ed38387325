// Browser sessions, which use a cookie instead of a bearer token. Sign-ins are kept in the log, so they work on every
// replica and can be ended at once.
import { hash } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { isSameCode, isUuid, msOf, SIGN_IN_KEY, computeSignedCode, type Clock } from '#kernel';
import type { Secrets } from '#runtime';
import { BROWSER_ISSUER, type Identity } from './caller.ts';
import { cookieHeader, readCookie } from './cookies.ts';
import { edgeRejections } from '../problems/rejections.ts';
import type { CallerStanding, SignedInDevice } from './standing.ts';

export interface SignedInBrowser {
  readonly person: string;
  readonly signIn: string;
}

/** What a shared phone has in the place of a sign-in. Without `unlock`, it only lets people enter their PIN. */
export interface PhoneCookie {
  readonly phone: string;
  readonly unlock?: string | undefined;
  /** When the phone was last used by hand, in ms. It is kept here, so that opening a page writes no event. */
  readonly usedAt?: number;
  /** Whether a page has locked the phone by itself, perhaps without a connection. */
  readonly isLockedByHand?: boolean;
}

/** Set by the script that locks a shared phone. */
const LOCK_COOKIE = 'biolithic-locked';

const MAX_COOKIE_AGE = 400 * 86_400;

/**
 * A sign-in is renewed once this fraction of its lifetime has passed. With the default lifetime, that writes one
 * renewal event every nine days.
 */
const RENEWED_AFTER = 0.1;

/** Whether the request has a sign-in cookie for any community on this host, valid or not. */
export const hasSignInCookie = ({ headers }: FastifyRequest): boolean =>
  /biolithic-[0-9a-f]{6}=/.test(headers.cookie ?? '');

export class BrowserSessions {
  private readonly secrets: Pick<Secrets, 'key'>;
  private readonly standing: CallerStanding;
  private readonly clock: Clock;
  private known: { readonly key: Uint8Array; readonly name: string } | undefined;

  constructor(secrets: Pick<Secrets, 'key'>, standing: CallerStanding, clock: Clock) {
    this.secrets = secrets;
    this.standing = standing;
    this.clock = clock;
  }

  /** The Set-Cookie header that signs a browser in. */
  signInCookieHeader(request: FastifyRequest, { person, signIn }: SignedInBrowser): string {
    return cookieHeader(
      request,
      this.cookieSettings.name,
      `${person}.${signIn}.${this.signInCodeOf({ person, signIn })}`,
      MAX_COOKIE_AGE,
    );
  }

  /** The Set-Cookie header that clears the sign-in cookie. */
  signOutCookieHeader(request: FastifyRequest): string {
    return cookieHeader(request, this.cookieSettings.name, '', 0);
  }

  /** The Set-Cookie headers for a shared phone. */
  phoneCookieHeaders(request: FastifyRequest, { phone, unlock = '', usedAt = 0 }: PhoneCookie): string[] {
    const { key, name } = this.cookieSettings;
    const value = `${phone}.${unlock}.${Math.floor(usedAt)}`;
    const own = cookieHeader(request, name, `${value}.${computeSignedCode(key, 'phone', value)}`, MAX_COOKIE_AGE);
    return readCookie(request, LOCK_COOKIE) ? [cookieHeader(request, LOCK_COOKIE, '', 0), own] : [own];
  }

  /**
   * The shared phone that the request comes from. The cookie from before the sharing counts as that of the locked phone,
   * so nobody is shut out if the response with the new one is lost.
   */
  readPhoneCookie(request: FastifyRequest): PhoneCookie | undefined {
    if (request.headers.cookie === undefined) return undefined;
    const { key, name } = this.cookieSettings;
    const [phone = '', unlock, usedAt, code] = readCookie(request, name)?.split('.') ?? [];
    if (code === undefined) {
      const browser = this.readSignInCookie(request);
      const shared = browser && this.findDevice(browser)?.shared;
      return shared && { phone: shared.phone };
    }
    if (!isSameCode(code, computeSignedCode(key, 'phone', `${phone}.${unlock}.${usedAt}`))) return undefined;
    const isLockedByHand = readCookie(request, LOCK_COOKIE) !== undefined;
    return { phone, unlock: unlock || undefined, usedAt: Number(usedAt), isLockedByHand };
  }

  findDevice({ person, signIn }: SignedInBrowser): SignedInDevice | undefined {
    return this.standing.devicesOf(person).find((one) => one.signIn === signIn);
  }

  /** It changes when a browser stops being shared, so that a cookie from before the sharing stays worthless. */
  private signInCodeOf(browser: SignedInBrowser): string {
    const endedAt = this.findDevice(browser)?.sharingEndedAt;
    const parts = [browser.person, browser.signIn, ...(endedAt === undefined ? [] : [String(endedAt)])];
    return computeSignedCode(this.cookieSettings.key, 'cookie', ...parts);
  }

  /** The sign-in in the request's cookie, if its signature is valid and it needs no PIN. It may have ended since. */
  readVerifiedCookie(request: FastifyRequest): SignedInBrowser | undefined {
    const browser = this.readSignInCookie(request);
    return browser && !this.findDevice(browser)?.shared ? browser : undefined;
  }

  private readSignInCookie(request: FastifyRequest): SignedInBrowser | undefined {
    if (request.headers.cookie === undefined) return undefined;
    const [person, signIn, code] = readCookie(request, this.cookieSettings.name)?.split('.') ?? [];
    if (
      !isUuid(person) ||
      !isUuid(signIn) ||
      code === undefined ||
      !isSameCode(code, this.signInCodeOf({ person, signIn }))
    )
      return undefined;
    return { person, signIn };
  }

  /** Returns who is signed in, or undefined for a visitor, a shared phone or a sign-in that has ended. */
  identify(request: FastifyRequest): Identity | undefined | Promise<Identity | undefined> {
    const browser = this.readVerifiedCookie(request);
    if (!browser) return undefined;
    // Another replica may have just recorded the sign-in, so catch up before giving up.
    return (
      this.identityOf(browser) ??
      this.standing.catchUp().then(
        () => (!this.findDevice(browser)?.shared ? this.identityOf(browser) : undefined),
        () => undefined,
      )
    );
  }

  /** The caller must have checked the browser's cookie or PIN. */
  identityOf({ person, signIn }: SignedInBrowser): Identity | undefined {
    const device = this.findDevice({ person, signIn });
    if (!device) return undefined;
    const now = this.clock.now();
    const from = msOf(device.renewedAt ?? device.since);
    const expiresAt = msOf(device.expiresAt);
    const identity: Identity = {
      issuer: BROWSER_ISSUER,
      subject: signIn,
      id: device.identity,
      person,
      expiresAt,
      isDue: now - from >= (expiresAt - from) * RENEWED_AFTER,
    };
    const behind = this.standing.personBehind(identity);
    // The cookie normally names the person that the identity belongs to. But somebody who signed in by email may since
    // have had their identity linked to another person id. Their cookie still has the old id, and is accepted too.
    const isOwn = behind === person || (behind !== undefined && identity.id === person);
    return expiresAt > now && isOwn ? { ...identity, person: behind } : undefined;
  }

  /** The cookie's key and name. Cookies ignore ports, so each community on a machine needs its own name. */
  private get cookieSettings(): { readonly key: Uint8Array; readonly name: string } {
    if (!this.known) {
      const key = this.secrets.key(SIGN_IN_KEY);
      this.known = { key, name: `biolithic-${hash('sha256', key).slice(0, 6)}` };
    }
    return this.known;
  }
}

export function isSameOrigin(request: FastifyRequest): boolean {
  const { 'sec-fetch-site': site, origin } = request.headers;
  // Browsers omit Sec-Fetch-Site over plain HTTP, except on localhost, so fall back to Origin.
  return site === undefined
    ? origin !== undefined && URL.canParse(origin) && new URL(origin).host === request.host
    : site === 'same-origin';
}

/**
 * CSRF protection: browsers attach cookies to requests from other sites, so commands must come from our own pages.
 * @throws Rejection ForeignOrigin
 */
export function assertSameOrigin(request: FastifyRequest): void {
  if (!isSameOrigin(request)) throw edgeRejections.ForeignOrigin();
}
