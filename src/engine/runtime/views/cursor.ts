// Pagination cursors. A cursor is opaque, and is valid only for the list that it came from.
import { defineRejections } from '#kernel';
import { hash53 } from './columns.ts';

export const cursorRejections = defineRejections({
  InvalidCursor: [
    400,
    'this link to the next page does not match the list',
    'A cursor only works with the filter and order it came from. Start again from the first page.',
  ],
});

/** Identifies the view being listed, and the log that it was built from. */
export interface ListSource {
  readonly name: string;
  readonly version: number;
  /** The log's chain hash at a position, or undefined beyond the log's head. */
  readonly chainAt: (position: number) => string | undefined;
}

/** A cursor is valid only while all of these stay the same. */
export interface CursorScope {
  readonly source: ListSource;
  readonly table: string;
  /** The list's name and its filter values. */
  readonly list: string;
  readonly order: string;
}

function computeChecksum({ source, table, list, order }: CursorScope, position: number, id: number): string {
  const { name, version, chainAt } = source;
  return hash53(JSON.stringify([name, version, table, list, order, position, chainAt(position) ?? '', id])).toString(
    36,
  );
}

/**
 * Builds the cursor for the page after row `id`. `position` is the log position at which the page was read. The
 * checksum covers the chain hash at that position, so restoring an older backup invalidates the cursor.
 */
export const encodeCursor = (scope: CursorScope, position: number, id: number): string =>
  Buffer.from(`${id.toString(36)}.${position.toString(36)}.${computeChecksum(scope, position, id)}`).toString(
    'base64url',
  );

const CURSOR = /^([0-9a-z]{1,11})\.([0-9a-z]{1,11})\.([0-9a-z]{1,11})$/;

/** Returns the id of the previous page's last row. @throws InvalidCursor */
export function decodeCursor(scope: CursorScope, cursor: string): number {
  const [, ...parts] = CURSOR.exec(Buffer.from(cursor, 'base64url').toString('latin1')) ?? [];
  const [id = Number.NaN, position = Number.NaN] = parts.map((digits) => Number.parseInt(digits, 36));
  if (!Number.isSafeInteger(id) || !Number.isSafeInteger(position) || encodeCursor(scope, position, id) !== cursor)
    throw cursorRejections.InvalidCursor();
  return id;
}
