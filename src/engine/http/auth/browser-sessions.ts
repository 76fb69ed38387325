// Browsers that are signed in: a cookie in place of a bearer token. Its sign-in is in the log, so it holds on every replica and ends at once.
import { hash } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { isSameCode, isUuid, msOf, SIGN_IN_KEY, signedCode, type Clock } from '#kernel';
import type { Secrets } from '#runtime';
import type { Identity } from './caller.ts';
import { cookieHeader, cookieIn } from './cookies.ts';
import { edgeRejections } from '../problems/rejections.ts';
import type { CallerStanding } from './standing.ts';

export interface SignedInBrowser {
  readonly person: string;
  readonly signIn: string;
}

const COOKIE_MAX_AGE = 400 * 86_400;

/** A sign-in is renewed once this share of its term has passed: by default, one event every nine days. */
const RENEWED_AFTER = 0.1;

/** Valid or not, and for any community on this host. */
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

  /** Header that signs a browser in. */
  cookie(request: FastifyRequest, { person, signIn }: SignedInBrowser): string {
    return cookieHeader(
      request,
      this.own.name,
      `${person}.${signIn}.${signedCode(this.own.key, 'cookie', person, signIn)}`,
      COOKIE_MAX_AGE,
    );
  }

  /** Header that takes the cookie back. */
  ending(request: FastifyRequest): string {
    return cookieHeader(request, this.own.name, '', 0);
  }

  /** The sign-in that a request's cookie proves by its signature, ended or not. */
  proven(request: FastifyRequest): SignedInBrowser | undefined {
    if (request.headers.cookie === undefined) return undefined;
    const { key, name } = this.own;
    const [person, signIn, code] = cookieIn(request, name)?.split('.') ?? [];
    if (
      !isUuid(person) ||
      !isUuid(signIn) ||
      code === undefined ||
      !isSameCode(code, signedCode(key, 'cookie', person, signIn))
    )
      return undefined;
    return { person, signIn };
  }

  /** Who is signed in; undefined for a visitor, and for whose sign-in has ended. */
  identify(request: FastifyRequest): Identity | undefined | Promise<Identity | undefined> {
    const browser = this.proven(request);
    if (!browser) return undefined;
    // Another replica may have acknowledged it a moment ago.
    return (
      this.identityOf(browser) ??
      this.standing.catchUp().then(
        () => this.identityOf(browser),
        () => undefined,
      )
    );
  }

  private identityOf({ person, signIn }: SignedInBrowser): Identity | undefined {
    const device = this.standing.devicesOf(person).find((one) => one.signIn === signIn);
    if (!device) return undefined;
    const [now, from, expiresAt] = [this.clock.now(), msOf(device.renewedAt ?? device.since), msOf(device.expiresAt)];
    const identity: Identity = {
      issuer: 'browser',
      subject: signIn,
      id: device.identity,
      person,
      expiresAt,
      isDue: now - from >= (expiresAt - from) * RENEWED_AFTER,
    };
    const behind = this.standing.personBehind(identity);
    // Somebody who has signed in by a letter, and was recognised since.
    const isOwn = behind === person || (behind !== undefined && identity.id === person);
    return expiresAt > now && isOwn ? { ...identity, person: behind } : undefined;
  }

  /** Cookies do not tell ports apart: two communities on one machine have cookies of different names. */
  private get own(): { readonly key: Uint8Array; readonly name: string } {
    if (!this.known) {
      const key = this.secrets.key(SIGN_IN_KEY);
      this.known = { key, name: `biolithic-${hash('sha256', key).slice(0, 6)}` };
    }
    return this.known;
  }
}

/**
 * A browser sends its cookie with whatever another site has it send: commands are taken from our own pages only. @throws Rejection ForeignOrigin
 */
export function assertSameOrigin(request: FastifyRequest): void {
  const { 'sec-fetch-site': site, origin } = request.headers;
  // Browsers leave Sec-Fetch-Site out on plain HTTP under any name but localhost.
  const isOwn =
    site === undefined
      ? origin !== undefined && URL.canParse(origin) && new URL(origin).host === request.host
      : site === 'same-origin';
  if (!isOwn) throw edgeRejections.ForeignOrigin();
}
