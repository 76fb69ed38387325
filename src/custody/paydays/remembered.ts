// What one payday's working-out keeps for the next, in the memo of the view of paydays.
import { memoOf } from '#runtime';
import type { Checkpoint } from './checkpoints.ts';
import type { FirstParts } from './first-edition.ts';
import type { PaydayTables } from './paydays.view.ts';
import { STOCK_VIEWS } from './steps.ts';

/** If its shape changes, raise the version of the view of paydays. */
export interface Remembered {
  /** The log position that was worked out. */
  readonly position: number;
  readonly checkpoints: readonly Checkpoint[];
  /** With the `until` of the last payday of the first edition. */
  readonly first?: { readonly until: number; readonly parts: FirstParts } | undefined;
}

const STAMP = STOCK_VIEWS.map(({ name, version }) => `${name} ${version}`).join();

export const recall = async (tables: PaydayTables): Promise<Remembered> =>
  (await memoOf(tables).recall<Remembered>(STAMP)) ?? { position: 0, checkpoints: [] };

/** The same books always give the same checkpoint for a time. */
const describe = ({ checkpoints, first }: Remembered): string =>
  [first?.until, ...checkpoints.map(({ time, books }) => `${time} ${books.payday}`)].join();

/** A look into the past replaces nothing. */
export async function remember(tables: PaydayTables, was: Remembered, is: Remembered): Promise<void> {
  if (is.position >= was.position && describe(is) !== describe(was)) await memoOf(tables).keep(STAMP, is);
}
