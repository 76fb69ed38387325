import type { Registered } from '#runtime';
import { erasuresView } from './erasures.view.ts';

export { erasuresView } from './erasures.view.ts';
export { deleteEmailFiles } from './letters.ts';

export const erasureRegistry: Registered = { views: [erasuresView] };
