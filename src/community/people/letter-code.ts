// Codes for printed letters. They are short enough to type, and avoid letters that look like digits.
import { createHmac } from 'node:crypto';

/** Crockford's alphabet: no I, L, O, U. */
const ALPHABET = '0123456789ABCDEFGHJKMNPQRSTVWXYZ';
/** 16 characters hold 80 bits, too many to guess online or to crack from the hash. */
const LENGTH = 16;

/** The code as it is printed: `K7QF-2MXR-9TPA-H3WD`. `key` is the service's invitation key. */
export function deriveLetterCode(key: Uint8Array, relinking: string): string {
  const bytes = createHmac('sha256', key).update(`letter ${relinking}`).digest().subarray(0, LENGTH);
  const signs = [...bytes].map((byte) => ALPHABET[byte % ALPHABET.length]).join('');
  return signs.replace(/.{4}(?=.)/g, '$&-');
}

/** Normalises a code that somebody has typed in, so that case, separators and lookalike letters do not matter. */
export const normaliseLetterCode = (text: string): string =>
  text
    .toUpperCase()
    .replace(/[^0-9A-Z]/g, '')
    .replaceAll('O', '0')
    .replace(/[IL]/g, '1');
