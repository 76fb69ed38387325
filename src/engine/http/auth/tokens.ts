// Verifies bearer tokens against fixed algorithms, one issuer and one audience. Valid tokens are cached until they
// expire.
import { hash } from 'node:crypto';
import {
  createRemoteJWKSet,
  decodeJwt,
  errors,
  jwtVerify,
  type JWTPayload,
  type JWTVerifyGetKey,
  type JWTVerifyOptions,
} from 'jose';
import { LRUCache } from 'lru-cache';
import { isUuid, OPERATOR, personIdOf, Rejection, type Clock } from '#kernel';
import { ClockWatch } from '#runtime';
import type { Identity } from './caller.ts';
import type { SigningIssuer } from './local-issuer.ts';
import { edgeRejections } from '../problems/rejections.ts';

/** The most tokens cached, at about 300 bytes each. Beyond that, the oldest are evicted. */
const MAX_CACHED_TOKENS = 65_536;

/** No reasonable issuer makes longer tokens. */
const MAX_TOKEN_LENGTH = 8_192;

const CLOCK_TOLERANCE_SECONDS = 5;

/** Asymmetric algorithms only. With HS256 the public key could sign tokens, and `none` needs no key at all. */
const EXTERNAL_ALGORITHMS = [
  'EdDSA',
  'Ed25519',
  'ES256',
  'ES384',
  'ES512',
  'PS256',
  'PS384',
  'PS512',
  'RS256',
  'RS384',
  'RS512',
];

type Verify = (token: string, now: Date) => Promise<Identity>;

export class TokenVerifier {
  private readonly verified = new LRUCache<string, Identity>({ max: MAX_CACHED_TOKENS });
  private readonly verify: Verify;
  private readonly clock: Clock;

  private constructor(verify: Verify, clock: Clock) {
    this.verify = verify;
    this.clock = clock;
  }

  static local(issuer: SigningIssuer, audience: string, clock: Clock): TokenVerifier {
    const options: JWTVerifyOptions = { algorithms: ['EdDSA', 'Ed25519'], issuer: issuer.issuer, audience, ...CHECKS };
    return new TokenVerifier(async (token, currentDate) => {
      const { payload } = await jwtVerify(token, issuer.publicKey, { ...options, currentDate });
      // The local issuer uses the person's id as the subject.
      if (payload.sub !== OPERATOR && !isUuid(payload.sub))
        throw new errors.JWTClaimValidationFailed('sub', payload, 'sub');
      const { pos } = payload;
      return {
        ...toIdentity(payload, (_issuer, subject) => subject),
        mintedAt: typeof pos === 'number' ? pos : 0,
        tokenId: payload.jti,
      };
    }, clock);
  }

  /**
   * @param jwks the URL of the issuer's keys, or a function that discovers it
   * @param operator the subject that identifies the operator, if any
   */
  static external(
    jwks: URL | (() => Promise<URL>),
    issuer: string,
    audience: string,
    clock: Clock,
    operator?: string,
  ): TokenVerifier {
    let known: JWTVerifyGetKey | undefined;
    const keys: JWTVerifyGetKey = async (...asked) => {
      known ??= createRemoteJWKSet(jwks instanceof URL ? jwks : await jwks(), {
        timeoutDuration: 5_000,
        cooldownDuration: 10_000,
      });
      return known(...asked);
    };
    const options: JWTVerifyOptions = { algorithms: EXTERNAL_ALGORITHMS, issuer, audience, ...CHECKS };
    return new TokenVerifier(async (token, currentDate) => {
      const { payload } = await jwtVerify(token, keys, { ...options, currentDate });
      return toIdentity(payload, (iss, subject) => (subject === operator ? OPERATOR : personIdOf(iss, subject)));
    }, clock);
  }

  /**
   * Returns synchronously for a cached token. Otherwise calls `mayVerify`, which may throw, and then verifies the
   * token.
   * @throws Rejection InvalidToken (401), IssuerUnavailable (503)
   */
  identify(token: string, mayVerify?: () => void): Identity | Promise<Identity> {
    if (token.length > MAX_TOKEN_LENGTH) throw edgeRejections.InvalidToken({ why: 'too long' });
    const key = hash('sha256', token, 'base64');
    const known = this.verified.get(key);
    if (known === undefined) {
      mayVerify?.();
      return this.verifyAndCache(token, key);
    }
    if (known.expiresAt > this.clock.now()) return known;
    this.verified.delete(key);
    throw edgeRejections.InvalidToken({ why: 'expired' });
  }

  private async verifyAndCache(token: string, key: string): Promise<Identity> {
    try {
      if (this.isClockUnsure()) return await this.verifyAtEarliest(token);
      const identity = await this.verify(token, new Date(this.clock.now()));
      this.verified.set(key, identity);
      return identity;
    } catch (error) {
      throw toTokenRejection(error);
    }
  }

  private isClockUnsure(): boolean {
    return this.clock instanceof ClockWatch && !this.clock.trusted();
  }

  /** The service then counts on from its last run, and a token may have been issued since. The result is not cached. */
  private verifyAtEarliest(token: string): Promise<Identity> {
    const { nbf } = decodeJwt(token);
    return this.verify(token, new Date(Math.max(this.clock.now(), typeof nbf === 'number' ? nbf * 1000 : 0)));
  }
}

const CHECKS = { requiredClaims: ['exp', 'sub'], clockTolerance: CLOCK_TOLERANCE_SECONDS };

function toIdentity(payload: JWTPayload, person: (issuer: string, subject: string) => string): Identity {
  const { iss, sub, exp } = payload as { iss: string; sub: string; exp: number };
  if (sub === '' || sub.length > 512) throw new errors.JWTClaimValidationFailed('sub', payload, 'sub');
  const id = person(iss, sub);
  return { issuer: iss, subject: sub, id, person: id, expiresAt: (exp + CLOCK_TOLERANCE_SECONDS) * 1000 };
}

/** A bad token is the client's error (401). A key set that cannot be fetched is ours (503). */
function toTokenRejection(error: unknown): Error {
  if (error instanceof Rejection) return error;
  if (error instanceof errors.JWTExpired) return edgeRejections.InvalidToken({ why: 'expired' });
  if (error instanceof errors.JWTClaimValidationFailed)
    return edgeRejections.InvalidToken({ why: `claim ${error.claim}` });
  if (error instanceof errors.JOSEAlgNotAllowed) return edgeRejections.InvalidToken({ why: 'algorithm' });
  if (error instanceof errors.JWKSTimeout || error instanceof errors.JWKSInvalid)
    return edgeRejections.IssuerUnavailable();
  if (error instanceof errors.JOSEError && error.code !== 'ERR_JOSE_GENERIC')
    return edgeRejections.InvalidToken({ why: 'signature or form' });
  // The request for the key set failed, or its status was not 200.
  if (error instanceof errors.JOSEError || (error instanceof TypeError && error.message === 'fetch failed'))
    return edgeRejections.IssuerUnavailable();
  return edgeRejections.InvalidToken({ why: 'signature or form' });
}
