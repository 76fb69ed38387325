import type { Registered } from '#runtime';
import { accessKeyEvents } from './access-key.ts';
import { accessKeysView } from './access-keys.view.ts';

export { accessKeyEvents } from './access-key.ts';

export const accessKeysRegistry: Registered = { events: [accessKeyEvents], views: [accessKeysView] };
