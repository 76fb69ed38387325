// URLs for serving a medium's file and for withdrawing it.
import { INVITATION_KEY } from '#community';
import { isSameCode, computeSignedCode } from '#kernel';
import type { Secrets } from '#runtime';

type Keys = Pick<Secrets, 'key'>;

export const mediumPath = (medium: string): string => `/media/${medium}/file`;

const EXTENSIONS: Readonly<Record<string, string>> = {
  'image/jpeg': 'jpg',
  'image/webp': 'webp',
  'audio/mpeg': 'mp3',
  'audio/mp4': 'm4a',
  'audio/ogg': 'ogg',
  'audio/wav': 'wav',
  'audio/webm': 'webm',
  'video/mp4': 'mp4',
  'video/quicktime': 'mov',
  'video/webm': 'webm',
};

export const mediaExtensionOf = (mediaType: string): string => EXTENSIONS[mediaType] ?? 'bin';

/**
 * The secret code in a medium's withdrawal link: 96 bits, in hex. It is signed with a service key, so it cannot be
 * derived from the log.
 */
export const withdrawalCode = (keys: Keys, medium: string): string =>
  Buffer.from(computeSignedCode(keys.key(INVITATION_KEY), 'withdraw-medium', medium), 'base64url').toString(
    'hex',
    0,
    12,
  );

export const isWithdrawalCode = (keys: Keys, medium: string, code: string): boolean =>
  isSameCode(code, withdrawalCode(keys, medium));

export const withdrawalPath = (keys: Keys, medium: string): string =>
  `/media/${medium}/withdrawal/${withdrawalCode(keys, medium)}`;
