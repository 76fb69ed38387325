// What other features may use of suspended clauses.
import type { Registered } from '#runtime';
import { suspensionEndProcess } from './suspension.ts';

export * from './suspension.ts';

export const suspensionsRegistry: Registered = { processes: [suspensionEndProcess] };
