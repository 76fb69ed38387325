// Errands: what a browser keeps while its reader is away at the issuer, in a cookie that only the service can read. So any replica can go on with it.
import { hash } from 'node:crypto';
import type { FastifyRequest } from 'fastify';
import { EncryptJWT, errors, jwtDecrypt } from 'jose';
import type { Secrets } from '../runtime/index.ts';
import { cookieHeader, cookieIn } from './cookies.ts';

/** What the issuer's answer is held against. */
export interface Challenge {
  readonly state: string;
  readonly nonce: string;
  readonly verifier: string;
}

export interface Errand {
  /** The page to go on with. */
  readonly to: string;
  /** The browser has opened the link that lets its reader found the community. */
  readonly founds?: boolean;
  /** Absent until the reader leaves for the issuer. */
  readonly challenge?: Challenge;
}

/** Purpose of the service-wide key that errands are sealed with. */
const ERRAND_KEY = 'errand';

/** Seconds. Whoever founds has as long as with the link itself. */
const HOLDS = 600;
const HOLDS_FOR_FOUNDERS = 86_400;

export class Errands {
  private readonly secrets: Pick<Secrets, 'key'>;

  constructor(secrets: Pick<Secrets, 'key'>) {
    this.secrets = secrets;
  }

  /** Header that has the browser keep an errand in the place of the one before. */
  async keep(request: FastifyRequest, errand: Errand): Promise<string> {
    const seconds = errand.founds ? HOLDS_FOR_FOUNDERS : HOLDS;
    const sealed = await new EncryptJWT({ ...errand }).setProtectedHeader({ alg: 'dir', enc: 'A256GCM' }).setExpirationTime(`${seconds}s`).encrypt(this.key);
    return cookieHeader(request, this.name, sealed, seconds);
  }

  /** The errand that a browser has kept; undefined for none, and for one that is too old. */
  async of(request: FastifyRequest): Promise<Errand | undefined> {
    const sealed = cookieIn(request, this.name);
    if (sealed === undefined) return undefined;
    try {
      return (await jwtDecrypt<Errand>(sealed, this.key, { keyManagementAlgorithms: ['dir'] })).payload;
    } catch (error) {
      if (error instanceof errors.JOSEError) return undefined;
      throw error;
    }
  }

  private get key(): Uint8Array {
    return this.secrets.key(ERRAND_KEY);
  }

  /** Cookies do not tell ports apart. */
  private get name(): string {
    return `biolithic-errand-${hash('sha256', this.key).slice(0, 6)}`;
  }
}
