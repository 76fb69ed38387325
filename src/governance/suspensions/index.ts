import type { Registered } from '#runtime';
import { suspensionEndProcess } from './suspension.ts';

export const suspensionsRegistry: Registered = { processes: [suspensionEndProcess] };
