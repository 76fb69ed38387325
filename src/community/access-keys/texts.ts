// Texts for Show elsewhere.
import { accessKeysEvents } from './event.texts.ts';

export const accessKeys = {
  ...accessKeysEvents,
};
