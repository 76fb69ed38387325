import type { Registered } from '#runtime';
import { accessKeyEvents } from './access-key.ts';
import { endAccessKeysProcess } from './access-keys.process.ts';
import { accessKeysView } from './access-keys.view.ts';

export {
  ACCESS_KEYS_STREAM,
  accessKeysDecider,
  toKeyCreatedEvent,
  type AccessKeyCreated,
  type AccessKeyRevoked,
  type HeldKey,
  type HeldKeyEvent,
  type KeyContext,
} from './access-key.ts';
export { loadKeyContext, loadLeaversKeys } from './access-keys.context.ts';
export { listAccessKeys, type ListedAccessKey } from './access-keys.queries.ts';
export { accessKeysView };

export const accessKeysRegistry: Registered = {
  events: [accessKeyEvents],
  views: [accessKeysView],
  processes: [endAccessKeysProcess],
};
