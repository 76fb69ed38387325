// What secret ballots say, as the log holds it: encrypted by the service under a key of the vote's own, every one as long as every other.
import { createCipheriv, createDecipheriv, createHmac, hkdfSync } from 'node:crypto';
import { ABSTAIN, STATUS_QUO } from '../voting/choice.ts';
import type { ChooseOne } from '../proposals/measure.ts';
import { privacyRejections } from './privacy.ts';

const PREFIX = 'secret.';
const NONCE_BYTES = 12;
const TAG_BYTES = 16;

/** The service's key, by purpose, under which the keys of votes are made. */
export const BALLOTS_KEY = 'ballots';

/** Most characters that a choice in a vote can have: a ranking of everything, or the longest word. */
export function longestChoice(election: ChooseOne | undefined): number {
  const codes = election ? [...election.options.map(({ option }) => option), STATUS_QUO] : [];
  return Math.max(
    ABSTAIN.length,
    codes.reduce((length, code) => length + code.length + 1, -1),
  );
}

/** Whether a choice on record is one that cannot be read as it stands. */
export const isConcealed = (choice: string): boolean => choice.startsWith(PREFIX) || choice.startsWith('sealed.');

const keyOf = (service: Uint8Array, vote: string): Uint8Array =>
  new Uint8Array(hkdfSync('sha256', service, '', `secret ballots ${vote}`, 32));

/**
 * A choice as it goes on record, padded to `length` characters. The nonce is derived from key, choice and `once`, the id of the command: no two
 * commands give the same text, whatever they say, and a command that is decided again gives its own.
 */
export function conceal(
  service: Uint8Array,
  vote: string,
  choice: string,
  { length, once }: { readonly length: number; readonly once: string },
): string {
  const key = keyOf(service, vote);
  const nonce = createHmac('sha256', key).update(`${once} ${choice}`).digest().subarray(0, NONCE_BYTES);
  const cipher = createCipheriv('aes-256-gcm', key, nonce);
  return (
    PREFIX +
    Buffer.concat([nonce, cipher.update(choice.padEnd(length), 'utf8'), cipher.final(), cipher.getAuthTag()]).toString(
      'base64url',
    )
  );
}

/** Reads concealed choices of one vote. @throws Rejection BallotsKeyNeeded a text that was altered, or concealed under another key */
export function revealing(service: Uint8Array, vote: string): (concealed: string) => string {
  const key = keyOf(service, vote);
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
