// Link codes for calls and receipts for pledges. Both are signed with a service key, so they cannot be derived from ids
// or events.
import { INVITATION_KEY } from '#community';
import { isSameCode, signedCode } from '#kernel';
import type { Secrets } from '#runtime';

export type Keys = Pick<Secrets, 'key'>;

/** A 96-bit code. It is in hex so that chat apps do not break the link. */
const codeOf = (keys: Keys, ...parts: readonly string[]): string =>
  Buffer.from(signedCode(keys.key(INVITATION_KEY), ...parts), 'base64url').toString('hex', 0, 12);

export const callCode = (keys: Keys, call: string): string => codeOf(keys, 'call-for-help', call);

export const isCallCode = (keys: Keys, call: string, code: string): boolean =>
  /^[0-9a-f]+$/.test(code) && isSameCode(code, callCode(keys, call));

export const linkPath = (keys: Keys, call: string): string => `/help/${call}/${callCode(keys, call)}`;

export const receiptOf = (keys: Keys, pledge: string): string => `${pledge}.${codeOf(keys, 'pledge', pledge)}`;

/** Returns the pledge's id if the receipt is genuine, otherwise undefined. */
export function pledgeIdFromReceipt(keys: Keys, receipt: string): string | undefined {
  const pledge = /^([0-9a-f-]+)\.[0-9a-f]+$/.exec(receipt)?.[1];
  return pledge !== undefined && isSameCode(receipt, receiptOf(keys, pledge)) ? pledge : undefined;
}
