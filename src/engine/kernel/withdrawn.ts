// Words that somebody has withdrawn or corrected stay in the log, but few people may read them.
import type { Viewer } from './viewer.ts';

/** Stands in for such words where a text is required. */
export const WITHDRAWN = '…';

/** @param entitled the ids of their author, and of the judges who were drawn for the matter */
export const mayReadWithdrawn = ({ person, roles }: Viewer, entitled: readonly string[] = []): boolean =>
  roles.includes('auditor') || roles.includes('arbiter') || (person !== undefined && entitled.includes(person));
