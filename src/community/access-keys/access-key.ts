// Screen links, read keys and devices' keys. A steward makes one, and any steward can revoke it. Its maker knows the
// secret, so a key that reads ends soon after her membership, unless another steward takes it over.
import {
  accept,
  ACCESS_KEY_PREFIX,
  after,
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
  type Instant,
  type Recorded,
} from '#kernel';
import { communityRejections } from '../directory/rejections.ts';
import { holdsRole, isMemberOrSuspended, type Membership } from '../directory/membership.ts';
import { hashSecretCode } from '../people/invitation.ts';
import type {
  CreateAccessKey,
  EndAccessKey,
  NoteAccessKeyUse,
  RevokeAccessKey,
  ScheduleAccessKeyEnd,
  TakeOverAccessKey,
} from './access-key.commands.ts';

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

/** A key that has not been revoked. */
export interface HeldKey extends AccessKey {
  /** The steward who made it, or who last took it over. */
  readonly holder: string;
  /** Set once its holder's membership has ended. */
  readonly endsAt?: Instant | undefined;
}

type NamedKey = Pick<AccessKey, 'accessKey' | 'kind' | 'name'>;

export type AccessKeyCreated = Event<'AccessKeyCreated', AccessKey>;
export type AccessKeyRevoked = Event<
  'AccessKeyRevoked',
  NamedKey & {
    /** Set if no steward revoked it: its holder had left, and nobody took it over. */
    readonly because?: 'holder-left';
  }
>;
/** The steward who made a key, or last took it over, is no longer a member. The key ends unless it is taken over. */
type AccessKeyEndScheduled = Event<
  'AccessKeyEndScheduled',
  NamedKey & {
    /** Id of the former member. */
    readonly holder: string;
    /** When the key stops working. */
    readonly endsAt: Instant;
  }
>;
/** A steward has taken over a former member's key. It keeps its secret, and no longer ends. */
type AccessKeyTakenOver = Event<'AccessKeyTakenOver', NamedKey>;
export type HeldKeyEvent = AccessKeyCreated | AccessKeyRevoked | AccessKeyEndScheduled | AccessKeyTakenOver;
type AccessKeyUsed = Event<'AccessKeyUsed', { readonly accessKey: string; readonly day: Day }>;
export type AccessKeyEvent = HeldKeyEvent | AccessKeyUsed;

export const accessKeyEvents = describeEvents<AccessKeyEvent>({
  AccessKeyCreated: { wire: 'community.access-key-created.v1', visibility: 'community' },
  AccessKeyRevoked: { wire: 'community.access-key-revoked.v1', visibility: 'community' },
  AccessKeyEndScheduled: { wire: 'community.access-key-end-scheduled.v1', visibility: 'community' },
  AccessKeyTakenOver: { wire: 'community.access-key-taken-over.v1', visibility: 'community' },
  AccessKeyUsed: { wire: 'community.access-key-used.v1', isBookkeeping: true, visibility: 'community' },
});

/** They must fit on one page, where members can look them over. */
const MAX_KEYS = 100;

const TIME_TO_TAKE_OVER = { days: 30 };

export const accessKeyRejections = defineRejections({
  TooManyAccessKeys: [
    409,
    'the community has reached the limit of 100 screen links and read keys',
    'Revoke one that is no longer used.',
  ],
  OnlyReadKeysReadCustody: [422, 'a screen link cannot read who holds the stock', 'Create a read key for that.'],
  OnlyReadKeysReadDefence: [422, 'a screen link cannot list incidents and sabotage', 'Create a read key for that.'],
  AccessKeyNotEnding: [
    409,
    'this screen link or key does not need to be taken over',
    'Another steward may have done that already. Reload to see where things stand.',
  ],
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

export const hasEnded = ({ endsAt }: HeldKey, now: Instant): boolean => endsAt !== undefined && endsAt <= now;

/**
 * The ids of former members' keys that have no end yet. A device's key never ends: it reads nothing, and a sensor must
 * not fall silent because somebody left.
 */
export const listLeaversKeys = (keys: readonly HeldKey[], membershipOf: (person: string) => Membership): string[] =>
  keys
    .filter(({ kind, endsAt }) => kind !== 'device' && endsAt === undefined)
    .filter(({ holder }) => !isMemberOrSuspended(membershipOf(holder)))
    .map(({ accessKey }) => accessKey);

function evolve(keys: readonly HeldKey[], { type, data, actor }: Recorded<HeldKeyEvent>): readonly HeldKey[] {
  const change = (to: (key: HeldKey) => HeldKey) =>
    keys.map((key) => (key.accessKey === data.accessKey ? to(key) : key));
  switch (type) {
    case 'AccessKeyCreated':
      return [...keys, { ...data, holder: actor }];
    case 'AccessKeyEndScheduled':
      return change((key) => ({ ...key, endsAt: data.endsAt }));
    case 'AccessKeyTakenOver':
      return change((key) => ({ ...key, holder: actor, endsAt: undefined }));
    case 'AccessKeyRevoked':
      return keys.filter(({ accessKey }) => accessKey !== data.accessKey);
    default:
      return ignoreUnknown(keys, type);
  }
}

/** @throws Rejection NoSuchAccessKey */
function requireKey(keys: readonly HeldKey[], accessKey: string): HeldKey {
  const key = keys.find((one) => one.accessKey === accessKey);
  if (!key) throw accessKeyRejections.NoSuchAccessKey();
  return key;
}

const named = ({ accessKey, kind, name }: AccessKey): NamedKey => ({ accessKey, kind, name });

export const accessKeysDecider = decider<HeldKeyEvent, readonly HeldKey[]>()({
  name: 'access-keys',
  initial: [],
  evolve,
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
      return accept({ type: 'AccessKeyRevoked', data: named(requireKey(keys, accessKey)) });
    },

    TakeOverAccessKey({ accessKey }: TakeOverAccessKey, keys, { membership }: KeyContext & Act) {
      if (!holdsRole(membership, 'steward')) return refuse(communityRejections.StewardRequired());
      const key = requireKey(keys, accessKey);
      if (key.endsAt === undefined) return refuse(accessKeyRejections.AccessKeyNotEnding());
      return accept({ type: 'AccessKeyTakenOver', data: named(key) });
    },

    /** The time counts from now, so that stewards have all of it even for somebody who left under an earlier release. */
    ScheduleAccessKeyEnd({ accessKey }: ScheduleAccessKeyEnd, keys, { now }: Act) {
      const key = requireKey(keys, accessKey);
      if (key.endsAt !== undefined) return accept();
      const data = { ...named(key), holder: key.holder, endsAt: after(now, TIME_TO_TAKE_OVER) };
      return accept({ type: 'AccessKeyEndScheduled', data });
    },

    EndAccessKey({ accessKey }: EndAccessKey, keys, { now }: Act) {
      const key = requireKey(keys, accessKey);
      if (!hasEnded(key, now)) return accept();
      return accept({ type: 'AccessKeyRevoked', data: { ...named(key), because: 'holder-left' } });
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
