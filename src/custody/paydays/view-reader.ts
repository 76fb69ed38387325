// A payday reads views at several log positions.
import type { Load, ReaderOf, Tables, View } from '#runtime';

export type ReadView = <T extends Tables>(view: View<T>, position: number) => Promise<ReaderOf<T>>;

/** Lets a command's loader work out a payday. */
export const readerOf =
  (load: Load): ReadView =>
  (view, position) =>
    load.closedSet(view, position, (tables) => tables);
