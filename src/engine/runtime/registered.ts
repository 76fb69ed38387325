// A feature's entry in the registry. Workers load it, so nothing that it imports may use decorators.
import type { Inquiry } from './inquiries/index.ts';
import type { Process } from './process.ts';
import type { View } from './view.ts';

export interface Registered {
  readonly events?: readonly object[];
  readonly views?: readonly View[];
  readonly processes?: readonly Process[];
  readonly inquiries?: readonly Inquiry[];
}
