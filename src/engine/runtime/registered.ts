// What one capability adds to the service's registry. Nothing behind it may be decorated.
import type { Inquiry } from './inquiries/index.ts';
import type { Process } from './process.ts';
import type { View } from './view.ts';

export interface Registered {
  readonly events: readonly object[];
  readonly views: readonly View[];
  readonly processes: readonly Process[];
  readonly inquiries: readonly Inquiry[];
}
