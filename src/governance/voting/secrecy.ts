// Encrypts secret ballots for the log. The service uses a separate key for each vote, and pads all choices to the same
// length.
import { createCipheriv, createDecipheriv, createHmac, hkdfSync } from 'node:crypto';
import { ABSTAIN, STATUS_QUO } from '../proposal-state/choice.ts';
import type { ChooseOne } from '../proposal-state/measure.ts';
import { privacyRejections } from '../proposal-state/privacy.ts';

const PREFIX = 'secret.';
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** The name of the service key from which each vote's key is derived. */
export const BALLOTS_KEY = 'ballots';

/** The length of the longest possible choice in a vote: a ranking of all options, or "abstain". */
export function maxChoiceLength(election: ChooseOne | undefined): number {
  const codes = election ? [...election.options.map(({ option }) => option), STATUS_QUO] : [];
  return Math.max(
    ABSTAIN.length,
    codes.reduce((length, code) => length + code.length + 1, -1),
  );
}

/** Whether the service has encrypted a stored choice, which its voter sent in the clear. */
export const isSecretChoice = (choice: string): boolean => choice.startsWith(PREFIX);

/** Whether a stored choice is encrypted, as a secret or sealed ballot. */
export const isConcealed = (choice: string): boolean => isSecretChoice(choice) || choice.startsWith('sealed.');

const deriveVoteKey = (service: Uint8Array, vote: string): Uint8Array =>
  new Uint8Array(hkdfSync('sha256', service, '', `secret ballots ${vote}`, 32));

/**
 * Encrypts a choice, padded to `length` characters. The nonce is derived from the key, the choice and `once` (the
 * command's id). So different commands never give the same ciphertext, but a retried command does.
 */
export function concealChoice(
  service: Uint8Array,
  vote: string,
  choice: string,
  { length, once }: { readonly length: number; readonly once: string },
): string {
  const key = deriveVoteKey(service, vote);
  const nonce = createHmac('sha256', key).update(`${once} ${choice}`).digest().subarray(0, NONCE_BYTES);
  const cipher = createCipheriv('aes-256-gcm', key, nonce);
  return (
    PREFIX +
    Buffer.concat([nonce, cipher.update(choice.padEnd(length), 'utf8'), cipher.final(), cipher.getAuthTag()]).toString(
      'base64url',
    )
  );
}

/**
 * Returns a function that decrypts one vote's concealed choices.
 * @throws Rejection BallotsKeyNeeded if a choice was altered, or encrypted with another key
 */
export function choiceRevealerFor(service: Uint8Array, vote: string): (concealed: string) => string {
  const key = deriveVoteKey(service, vote);
  return (concealed) => {
    const bytes = Buffer.from(concealed.slice(PREFIX.length), 'base64url');
    const decipher = createDecipheriv('aes-256-gcm', key, bytes.subarray(0, NONCE_BYTES)).setAuthTag(
      bytes.subarray(-TAG_BYTES),
    );
    try {
      return (
        decipher.update(bytes.subarray(NONCE_BYTES, -TAG_BYTES), undefined, 'utf8') + decipher.final('utf8')
      ).trimEnd();
    } catch {
      throw privacyRejections.BallotsKeyNeeded({ why: 'the ballots are under another key' });
    }
  };
}
