// The secret codes in a call's link and in a pledge's receipt. Both are signed with a service key, so they cannot be
// derived from ids or events.
import { INVITATION_KEY } from '#community';
import { isSameCode, computeSignedCode } from '#kernel';
import type { Secrets } from '#runtime';

export type Keys = Pick<Secrets, 'key'>;

/** A 96-bit code. It is in hex so that chat apps do not break the link. */
const signHexCode = (keys: Keys, ...parts: readonly string[]): string =>
  Buffer.from(computeSignedCode(keys.key(INVITATION_KEY), ...parts), 'base64url').toString('hex', 0, 12);

export const callLinkCode = (keys: Keys, call: string): string => signHexCode(keys, 'call-for-help', call);

export const isCallCode = (keys: Keys, call: string, code: string): boolean =>
  isSameCode(code, callLinkCode(keys, call));

export const callLinkPath = (keys: Keys, call: string): string => `/help/${call}/${callLinkCode(keys, call)}`;

export const createPledgeReceipt = (keys: Keys, pledge: string): string =>
  `${pledge}.${signHexCode(keys, 'pledge', pledge)}`;

/** Returns the pledge's id if the receipt is genuine, otherwise undefined. */
export function pledgeIdFromReceipt(keys: Keys, receipt: string): string | undefined {
  const pledge = /^([0-9a-f-]+)\.[0-9a-f]+$/.exec(receipt)?.[1];
  return pledge !== undefined && isSameCode(receipt, createPledgeReceipt(keys, pledge)) ? pledge : undefined;
}
