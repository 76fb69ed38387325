// The interface for keys, which are stored apart from the log. Destroying a person's key erases their encrypted texts
// without breaking any proof.

/**
 * A personal text, encrypted with that person's key:
 * `sealed.1.<personId>.<base64url(nonce ‖ ciphertext ‖ tag)>`
 * or, if the key is in a pack:
 * `sealed.2.<personId>.<pack>-<index>.<…>`
 */
export type Encrypted = string;

export interface PersonalText {
  readonly person: string;
  readonly text: string;
}

/**
 * The names of the service-wide keys. All are created at startup, so that the first backup has them. The names are also
 * file names, so they must not change.
 */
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
  /** Encrypts a text with the person's key, which is created on first use. Uses AES-256-GCM and a random nonce. */
  seal(person: string, text: string): Encrypted;
  /**
   * Encrypts many people's texts at once, each with a new key that `destroy` also destroys. The result is undefined for
   * a person who was erased.
   */
  sealAll(texts: readonly PersonalText[]): (Encrypted | undefined)[];
  /**
   * Hashes a text with the person's key, giving 43 base64url characters. The hash identifies equal texts, and reveals
   * nothing once the key is destroyed.
   */
  mark(person: string, text: string): string;
  /**
   * Decrypts a text. Returns undefined if the key was destroyed.
   * @throws Error if the text is malformed or was altered
   */
  open(sealed: Encrypted): string | undefined;
  /** Destroys the person's key, for good. */
  destroy(person: string): void;
  /** A service-wide key, shared by all replicas. @throws KeyMissing, unless the store may create it */
  key(purpose: KeyPurpose): Uint8Array;
}
