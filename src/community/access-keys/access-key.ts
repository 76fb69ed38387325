// Screen links, read keys and devices' keys. A steward makes one, but it belongs to the community, and works until a steward revokes it.
import {
  accept,
  ACCESS_KEY_PREFIX,
  computeSignedCode,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  SYSTEM_ACTOR,
  type AccessKeyKind,
  type Act,
  type Day,
  type Event,
} from '#kernel';
import { communityRejections } from '../directory/rejections.ts';
import { holdsRole, type Membership } from '../directory/membership.ts';
import { hashSecretCode } from '../people/invitation.ts';
import type { CreateAccessKey, NoteAccessKeyUse, RevokeAccessKey } from './access-key.commands.ts';

/** All keys share a stream, so that a secret alone finds its key. */
export const ACCESS_KEYS_STREAM = 'access-keys';

/** Uses have their own streams, so that looking up a key does not get slower over the years. */
export const accessKeyUseStream = ({ accessKey, day }: NoteAccessKeyUse): string => `key-use-${accessKey}-${day}`;

export interface AccessKey {
  readonly accessKey: string;
  readonly kind: AccessKeyKind;
  readonly name: string;
  readonly secretHash: string;
  /** Set if a read key may also read who holds our stock, and the siphon attempts. */
  readonly readsCustody?: true;
  /** Set if a read key may also read incidents and sabotage reports, without people, places or statements. */
  readonly readsDefence?: true;
  /** For a device's key: the id of the place or facility where it raises the alarm. */
  readonly site?: string;
}

export type AccessKeyCreated = Event<'AccessKeyCreated', AccessKey>;
export type AccessKeyRevoked = Event<'AccessKeyRevoked', Pick<AccessKey, 'accessKey' | 'kind' | 'name'>>;
type AccessKeyUsed = Event<'AccessKeyUsed', { readonly accessKey: string; readonly day: Day }>;
export type AccessKeyEvent = AccessKeyCreated | AccessKeyRevoked | AccessKeyUsed;

export const accessKeyEvents = describeEvents<AccessKeyEvent>({
  AccessKeyCreated: { wire: 'community.access-key-created.v1', visibility: 'community' },
  AccessKeyRevoked: { wire: 'community.access-key-revoked.v1', visibility: 'community' },
  AccessKeyUsed: { wire: 'community.access-key-used.v1', isBookkeeping: true, visibility: 'community' },
});

/** They must fit on one page, where members can look them over. */
const MAX_KEYS = 100;

export const accessKeyRejections = defineRejections({
  TooManyAccessKeys: [
    409,
    'the community has reached the limit of 100 screen links and read keys',
    'Revoke one that is no longer used.',
  ],
  OnlyReadKeysReadCustody: [422, 'a screen link cannot read who holds the stock', 'Create a read key for that.'],
  OnlyReadKeysReadDefence: [422, 'a screen link cannot list incidents and sabotage', 'Create a read key for that.'],
  NoSuchAccessKey: [
    404,
    'this screen link or read key does not exist, or has already been revoked',
    'Reload to see where things stand.',
  ],
});

/**
 * Derives a key's secret from its id, so that a resent command gets the same one. Its 128 bits are written in
 * hexadecimal, which can be typed with a television's remote control.
 */
export function deriveAccessKeySecret(signingKey: Uint8Array, accessKey: string): string {
  const code = Buffer.from(computeSignedCode(signingKey, 'access key', accessKey), 'base64url');
  return ACCESS_KEY_PREFIX + code.toString('hex', 0, 16);
}

/** The kinds that `CreateAccessKey` makes. A device's key is made by `defence/incidents`, which knows its place. */
export const READING_KINDS = ['screen', 'read'] as const;
export type ReadingKind = (typeof READING_KINDS)[number];

export const screenLinkPath = (secret: string): string => `/?wall&key=${secret}`;

export interface KeyContext {
  readonly membership: Membership;
  readonly secretOf: (accessKey: string) => string;
}

export function toKeyCreatedEvent(
  key: Omit<AccessKey, 'accessKey' | 'secretHash'>,
  { newId, secretOf }: KeyContext & Act,
): AccessKeyCreated {
  const accessKey = newId();
  return { type: 'AccessKeyCreated', data: { accessKey, ...key, secretHash: hashSecretCode(secretOf(accessKey)) } };
}

/** Its state is the keys that have not been revoked. */
export const accessKeysDecider = decider<AccessKeyCreated | AccessKeyRevoked, readonly AccessKey[]>()({
  name: 'access-keys',
  initial: [],
  evolve(keys, { type, data }) {
    if (type === 'AccessKeyRevoked') return keys.filter(({ accessKey }) => accessKey !== data.accessKey);
    return type === 'AccessKeyCreated' ? [...keys, data] : ignoreUnknown(keys, type);
  },
  decide: {
    CreateAccessKey({ kind, name, readsCustody, readsDefence }: CreateAccessKey, keys, context: KeyContext & Act) {
      if (!holdsRole(context.membership, 'steward')) return refuse(communityRejections.StewardRequired());
      if (readsCustody && kind !== 'read') return refuse(accessKeyRejections.OnlyReadKeysReadCustody());
      if (readsDefence && kind !== 'read') return refuse(accessKeyRejections.OnlyReadKeysReadDefence());
      if (keys.filter((key) => key.kind !== 'device').length >= MAX_KEYS)
        return refuse(accessKeyRejections.TooManyAccessKeys());
      const rights = { ...(readsCustody && { readsCustody }), ...(readsDefence && { readsDefence }) };
      return accept(toKeyCreatedEvent({ kind, name, ...rights }, context));
    },

    RevokeAccessKey({ accessKey }: RevokeAccessKey, keys, { membership, actor }: KeyContext & Act) {
      // The service repeats a revocation that a restore has lost.
      if (actor !== SYSTEM_ACTOR && !holdsRole(membership, 'steward'))
        return refuse(communityRejections.StewardRequired());
      const key = keys.find((one) => one.accessKey === accessKey);
      if (!key) return refuse(accessKeyRejections.NoSuchAccessKey());
      return accept({ type: 'AccessKeyRevoked', data: { accessKey, kind: key.kind, name: key.name } });
    },
  },
});

/** Its state is whether the day's use is on record. */
export const accessKeyUseDecider = decider<AccessKeyUsed, boolean>()({
  name: 'access-key-use',
  initial: false,
  evolve: (isUsed, { type }) => (type === 'AccessKeyUsed' ? true : ignoreUnknown(isUsed, type)),
  decide: {
    NoteAccessKeyUse: ({ accessKey, day }: NoteAccessKeyUse, isNoted) =>
      isNoted ? accept() : accept({ type: 'AccessKeyUsed', data: { accessKey, day } }),
  },
});
