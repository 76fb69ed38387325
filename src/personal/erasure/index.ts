// Public exports of the erasure module.
export { erasureRegistry } from './erasure.registry.ts';
export { erasuresView } from './erasures.view.ts';
export { removeLetters } from './letters.ts';
