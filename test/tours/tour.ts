// A tour calls every route of one capability with success, and causes every type of event that it has.
import type { TownWithYard } from '../support/town-builders.ts';

export interface Tour {
  /** By type of event: the fields that name who may see it besides members. */
  readonly sight: Readonly<Record<string, readonly string[]>>;
  /** Events that need the clock, or have another audience. The capability's own tests check who sees them. */
  readonly checkedElsewhere?: readonly string[];
  /** All tours share one yard: use materials and places of your own, and leave its clock alone. */
  walk(town: TownWithYard): Promise<void>;
}
