import type { Load } from '#runtime';
import type { ReadView } from './next-payday.ts';

/** Lets a command's loader work out a payday. */
export const readerOf =
  (load: Load): ReadView =>
  (view, position) =>
    load.closedSet(view, position, (tables) => tables);
