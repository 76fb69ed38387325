// A sign-in that is under way, such as at the OpenID issuer. It is kept in an encrypted cookie, so any replica can finish it.
import { hash } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { EncryptJWT, errors, jwtDecrypt } from 'jose';
import type { Secrets } from '#runtime';
import { cookieHeader, readCookie } from './cookies.ts';

/** The values that the issuer's response is checked against. */
export interface Challenge {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export interface PendingSignIn {
  /** The page to return to after signing in. */
  readonly to: string;
  /** Whether this browser has opened the link for founding the community. */
  readonly founds?: boolean;
  /** Set once the browser is redirected to the issuer. */
  readonly challenge?: Challenge;
}

/** The name of the key that encrypts the cookie. It cannot change, because existing keys are stored under this name. */
const KEY_PURPOSE = 'errand';

/** How long a pending sign-in lasts, in seconds. */
const LIFETIME_SECONDS = 600;
const FOUNDER_LIFETIME_SECONDS = 86_400;

export class PendingSignIns {
  private readonly secrets: Pick<Secrets, 'key'>;

  constructor(secrets: Pick<Secrets, 'key'>) {
    this.secrets = secrets;
  }

  /** The Set-Cookie header that stores a pending sign-in, replacing any earlier one. */
  async toCookieHeader(request: FastifyRequest, pending: PendingSignIn): Promise<string> {
    const seconds = pending.founds ? FOUNDER_LIFETIME_SECONDS : LIFETIME_SECONDS;
    const sealed = await new EncryptJWT({ ...pending })
      .setProtectedHeader({ alg: 'dir', enc: 'A256GCM' })
      .setExpirationTime(`${seconds}s`)
      .encrypt(this.encryptionKey);
    return cookieHeader(request, this.cookieName, sealed, seconds);
  }

  /** The browser's pending sign-in; undefined if it has none, or it has expired. */
  async readFromCookie(request: FastifyRequest): Promise<PendingSignIn | undefined> {
    const sealed = readCookie(request, this.cookieName);
    if (sealed === undefined) return undefined;
    try {
      return (await jwtDecrypt<PendingSignIn>(sealed, this.encryptionKey, { keyManagementAlgorithms: ['dir'] }))
        .payload;
    } catch (error) {
      if (error instanceof errors.JOSEError) return undefined;
      throw error;
    }
  }

  private get encryptionKey(): Uint8Array {
    return this.secrets.key(KEY_PURPOSE);
  }

  /** Cookies ignore ports, so each community on a machine needs its own cookie name. */
  private get cookieName(): string {
    return `biolithic-errand-${hash('sha256', this.encryptionKey).slice(0, 6)}`;
  }
}
