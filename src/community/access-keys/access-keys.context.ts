// Loads what the decisions about access keys need.
import { SIGN_IN_KEY, type Act, type LoadNow } from '#kernel';
import type { Load } from '#runtime';
import { membership, memberStream } from '../directory/membership.ts';
import { loadActorMembership } from '../people/people.context.ts';
import {
  ACCESS_KEYS_STREAM,
  accessKeysDecider,
  deriveAccessKeySecret,
  listLeaversKeys,
  type KeyContext,
} from './access-key.ts';

export const loadKeyContext = (load: Load, act: Act): KeyContext => ({
  membership: loadActorMembership(load, act),
  secretOf: (accessKey) => deriveAccessKeySecret(load.key(SIGN_IN_KEY), accessKey),
});

export const loadLeaversKeys = (load: LoadNow): string[] =>
  listLeaversKeys(load(accessKeysDecider, ACCESS_KEYS_STREAM), (person) => load(membership, memberStream(person)));
