// What one capability of custody adds to the service's registry. Nothing behind it may be decorated.
import type { Inquiry, Process, View } from '../runtime/index.ts';

export interface Registered {
  readonly events: readonly object[];
  readonly views: readonly View[];
  readonly processes: readonly Process[];
  readonly inquiries: readonly Inquiry[];
}
