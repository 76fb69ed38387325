// Strict encodings for bytes and numbers in proofs. Each value has exactly one encoding, so altered text cannot pass as
// the original.
import { HASH_BYTES } from '#kernel';
import { NotProven } from './not-proven.ts';

export const encodeBase64 = (bytes: Uint8Array): string => Buffer.from(bytes).toString('base64');

/**
 * Decodes standard base64 with padding. Returns undefined for anything else, whereas `Buffer.from` would skip invalid
 * characters.
 */
export function decodeBase64(text: unknown): Buffer | undefined {
  if (typeof text !== 'string') return undefined;
  const bytes = Buffer.from(text, 'base64');
  return bytes.toString('base64') === text ? bytes : undefined;
}

/** @throws NotProven */
export function parseHash(text: unknown): Buffer {
  const bytes = decodeBase64(text);
  if (bytes?.length !== HASH_BYTES) throw new NotProven('malformed', 'a hash is not 32 bytes in base64');
  return bytes;
}

/** A decimal number without leading zeros. @throws NotProven */
export function parseCount(text: string | undefined): number {
  if (!/^(0|[1-9]\d{0,14})$/.test(text ?? '')) throw new NotProven('malformed', 'a size or index is not a number');
  return Number(text);
}
