// Web Push: delivery (RFC 8030), encryption (RFC 8291) and the service's signature (VAPID, RFC 8292).
import { createECDH, type ECDH } from 'node:crypto';
import type { Agent } from 'node:https';
import { defined, systemClock } from '#kernel';
import { isPublicHttps, isRefusedAddress, createPublicOnlyAgent } from '#outbound';
import { isSuccess, sendHttpPost, type Attempt, type PostResponse } from './http-post.ts';

/** The name of the service-wide secret that is used as the private VAPID key. */
export const PUSH_KEY = 'push';

/** A decrypted subscription. */
export interface PushTarget {
  readonly endpoint: string;
  readonly p256dh: string;
  readonly auth: string;
}

export interface PushMessage {
  /** The data that the browser's service worker receives. */
  readonly payload: object;
  readonly isUrgent: boolean;
  /** How long the push service keeps the message for an offline phone. */
  readonly seconds: number;
  /** At the push service, the message replaces a waiting one with the same topic. At most 32 characters. */
  readonly topic?: string | undefined;
}

/** Builds the P-256 key pair for a private key, or generates a new pair if none is given. */
export function createPushKeyPair(privateKey?: Uint8Array): ECDH {
  const pair = createECDH('prime256v1');
  if (privateKey) pair.setPrivateKey(privateKey);
  else pair.generateKeys();
  return pair;
}

/** The public key that browsers subscribe with, in base64url. */
export const publicPushKey = (key: Uint8Array): string => createPushKeyPair(key).getPublicKey('base64url');

/**
 * Encrypts a push message (RFC 8291) with a new key pair and salt. Only tests pass `privateKey` and `salt`, to
 * reproduce the RFC's example.
 */
export async function encryptPushPayload(
  text: string,
  { p256dh, auth }: Omit<PushTarget, 'endpoint'>,
  privateKey = createPushKeyPair(),
  salt?: string,
): Promise<Buffer> {
  const { encrypt } = await import('http_ece');
  return encrypt(Buffer.from(text), { version: 'aes128gcm', dh: p256dh, authSecret: auth, privateKey, salt });
}

function toAttempt(answer: PostResponse | Error): Attempt {
  if (!('status' in answer)) return { cause: isRefusedAddress(answer) ? 'NotPublic' : 'Unavailable' };
  const { status } = answer;
  if (isSuccess(status)) return {};
  if (status === 404 || status === 410) return { cause: 'Gone', status };
  return { cause: status === 408 || status === 429 || status >= 500 ? 'Unavailable' : 'Refused', ...answer };
}

/**
 * How long a VAPID token is reused, in seconds. The token is valid for twice as long, which is within the one day that
 * RFC 8292 allows.
 */
const TOKEN_USE = 6 * 3_600;

export class WebPush {
  private readonly key: Uint8Array;
  private readonly site: { readonly url: string };
  private agent: Promise<Agent> | undefined;
  private tokens = { expiry: 0, byOrigin: new Map<string, Promise<string>>() };

  constructor(key: Uint8Array, site: { readonly url: string }, agent?: Promise<Agent>) {
    this.key = key;
    this.site = site;
    this.agent = agent;
  }

  async send(target: PushTarget, { payload, isUrgent, seconds, topic }: PushMessage): Promise<Attempt> {
    if (!isPublicHttps(target.endpoint)) return { cause: 'NotPublic' };
    const { href, origin } = new URL(target.endpoint);
    const [agent, authorization, body] = await Promise.all([
      (this.agent ??= createPublicOnlyAgent()),
      this.getAuthorizationHeader(origin),
      encryptPushPayload(JSON.stringify(payload), target),
    ]);
    const headers = {
      authorization,
      'content-encoding': 'aes128gcm',
      'content-type': 'application/octet-stream',
      ttl: String(seconds),
      urgency: isUrgent ? 'high' : 'normal',
      ...defined({ topic }),
    };
    return toAttempt(await sendHttpPost({ url: href, headers, body, agent }));
  }

  async close(): Promise<void> {
    (await this.agent)?.destroy();
  }

  /**
   * Returns the VAPID Authorization header for a push service, from a cache if possible. It uses the real time even if
   * our clock is simulated, because the push service checks the token's expiry.
   */
  private getAuthorizationHeader(origin: string): Promise<string> {
    const now = Math.floor(systemClock.now() / 1000);
    if (this.tokens.expiry - now < TOKEN_USE) this.tokens = { expiry: now + 2 * TOKEN_USE, byOrigin: new Map() };
    const { expiry, byOrigin } = this.tokens;
    const token = byOrigin.get(origin) ?? this.signVapidToken(origin, expiry);
    byOrigin.set(origin, token);
    return token;
  }

  private async signVapidToken(aud: string, exp: number): Promise<string> {
    const { SignJWT } = await import('jose');
    const point = createPushKeyPair(this.key).getPublicKey();
    const encode = (bytes: Uint8Array) => Buffer.from(bytes).toString('base64url');
    const x = encode(point.subarray(1, 33));
    const y = encode(point.subarray(33));
    const d = encode(this.key);
    // The subject tells the push service whom to contact, and must be an https or mailto URL.
    const contact = this.site.url.startsWith('https:') ? { sub: this.site.url } : {};
    const token = await new SignJWT({ aud, exp, ...contact })
      .setProtectedHeader({ typ: 'JWT', alg: 'ES256' })
      .sign({ kty: 'EC', crv: 'P-256', x, y, d });
    return `vapid t=${token}, k=${point.toString('base64url')}`;
  }
}
