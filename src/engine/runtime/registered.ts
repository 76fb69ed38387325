// A feature's entry in the registry. Workers load it, so nothing that it imports may use decorators.
import type { Inquiry } from './inquiries/index.ts';
import type { Process } from './process.ts';
import type { ReaderOf, Tables, View } from './view.ts';

/** Something in an older log that stays wrong until the log reaches `format`. If it is needed, a start sees to that. */
export interface Upgrade {
  readonly format: number;
  readonly isNeeded: (read: <T extends Tables>(view: View<T>) => Promise<ReaderOf<T>>) => Promise<boolean>;
}

export interface Registered {
  readonly events?: readonly object[];
  readonly views?: readonly View[];
  readonly processes?: readonly Process[];
  readonly inquiries?: readonly Inquiry[];
  readonly upgrades?: readonly Upgrade[];
}
