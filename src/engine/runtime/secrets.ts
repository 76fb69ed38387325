// Secrets (port): keys kept apart from the log. Destroying a person's key erases what was sealed under it; no proof breaks.

/**
 * Ciphertext of a personal text under its person's key: `sealed.1.<personId>.<base64url(nonce ‖ ciphertext ‖ tag)>`. Where the key is one of a pack:
 * `sealed.2.<personId>.<pack>-<place in it>.<…>`.
 */
export type Sealed = string;

export interface PersonalText {
  readonly person: string;
  readonly text: string;
}

/** All of them are made at startup, so that the first backup has every one. They name files, and must not change. */
export const KEY_PURPOSES = [
  'ballots',
  'body-hash',
  'calendar',
  'contact',
  'errand',
  'invitation',
  'issuer',
  'lot',
  'push',
  'receipt',
  'register',
  'roll',
  'sign-in',
] as const;
export type KeyPurpose = (typeof KEY_PURPOSES)[number];

export interface Secrets {
  /** Seals a text under the person's key (made on first use), with a random nonce. AES-256-GCM. */
  seal(person: string, text: string): Sealed;
  /**
   * Seals texts of many persons at once, each under a new key of the person's, which `destroy` destroys like every other. undefined for whom the
   * key was destroyed: nothing more is kept of that person.
   */
  sealAll(texts: readonly PersonalText[]): (Sealed | undefined)[];
  /**
   * Keyed hash of a text under the person's key: tells equal texts from others as long as the key exists, and nothing to anybody
   * once it is destroyed. 43 base64url characters.
   */
  mark(person: string, text: string): string;
  /** undefined when the key was destroyed. @throws Error for a text that is no sealed text or was altered. */
  open(sealed: Sealed): string | undefined;
  /** Destroys the person's key, for good. */
  destroy(person: string): void;
  /** A service-wide key, the same for all replicas. It is made if it is missing. */
  key(purpose: KeyPurpose): Uint8Array;
}
