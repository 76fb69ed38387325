import type { ReadView } from '#custody/paydays/view-reader.ts';
import type { Visit } from '#web/visit.ts';

/** Lets a page work out a payday. */
export const readerOf =
  (visit: Visit): ReadView =>
  (view, position) =>
    visit.atPosition(position).read(view);
