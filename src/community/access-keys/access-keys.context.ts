// Loads what the decisions about access keys need.
import { SIGN_IN_KEY, type Act } from '#kernel';
import type { Load } from '#runtime';
import { loadActorMembership } from '../people/people.context.ts';
import { deriveAccessKeySecret, type KeyContext } from './access-key.ts';

export const loadKeyContext = (load: Load, act: Act): KeyContext => ({
  membership: loadActorMembership(load, act),
  secretOf: (accessKey) => deriveAccessKeySecret(load.key(SIGN_IN_KEY), accessKey),
});
