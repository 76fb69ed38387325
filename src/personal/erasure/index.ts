// What other modules may use of erasing a person’s name and personal texts.
export { erasureRegistry } from './erasure.registry.ts';
export { erasuresView } from './erasures.view.ts';
export { removeLetters } from './letters.ts';
