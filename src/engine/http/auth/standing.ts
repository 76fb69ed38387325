// Abstract classes for what the HTTP layer needs to know about callers, such as their roles and sign-ins. The community
// module implements them.
import type { Instant, Viewer } from '#kernel';
import type { Identity } from './caller.ts';

export interface SignedInDevice {
  readonly signIn: string;
  readonly identity: string;
  readonly since: Instant;
  readonly renewedAt?: Instant;
  readonly expiresAt: Instant;
  readonly shared?: { readonly phone: string } | undefined;
  readonly sharingEndedAt?: number;
}

export abstract class CallerStanding {
  abstract catchUp(): Promise<void>;
  abstract requireCurrentIdentity(identity: Identity): Identity;
  abstract isEndedToken(identity: Identity): boolean;
  abstract personBehind(identity: Pick<Identity, 'id'>): string | undefined;
  abstract devicesOf(person: string): readonly SignedInDevice[];
  abstract wasErased(identity: Pick<Identity, 'id'>): boolean;
  abstract isLinked(person: string): boolean;
  abstract viewerOf(person: string | undefined): Viewer;
  abstract represents(person: string, party: string): boolean;
}

/** Records that an officer has read confidential parts of the log, once a day. */
export abstract class LogDisclosures {
  abstract today(): string;
  abstract record(viewer: Viewer, matter: 'log'): Promise<void>;
}

/** Renews a browser's sign-in, so that it lasts for its full lifetime again. */
export abstract class Renewals {
  /** @param expiresAt the sign-in's current expiry time, in ms */
  abstract renew(person: string, signIn: string, expiresAt: number): Promise<void>;
}
