import type { Registered } from '#runtime';
import { concludeShowOfHandsProcess } from './show-of-hands.ts';

export const showOfHandsRegistry: Registered = { processes: [concludeShowOfHandsProcess] };
