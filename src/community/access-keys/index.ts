import type { Registered } from '#runtime';
import { accessKeyEvents } from './access-key.ts';
import { accessKeysView } from './access-keys.view.ts';

export {
  ACCESS_KEYS_STREAM,
  accessKeysDecider,
  toKeyCreatedEvent,
  type AccessKey,
  type AccessKeyCreated,
  type AccessKeyRevoked,
  type KeyContext,
} from './access-key.ts';
export { loadKeyContext } from './access-keys.context.ts';
export { listAccessKeys, type ListedAccessKey } from './access-keys.queries.ts';
export { accessKeysView };

export const accessKeysRegistry: Registered = { events: [accessKeyEvents], views: [accessKeysView] };
