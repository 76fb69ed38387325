// A rehearsal: what a command would come to if it were sent now.
import type { Audience, Event, Rejection } from '#kernel';

export interface Rehearsal {
  /** Position of the log that it was decided on. */
  readonly position: number;
  /** Why it would be refused; absent: it would be accepted. */
  readonly rejection?: Rejection;
  /** What would be appended, the record of a refusal included, with whom each would be shown to. */
  readonly events: readonly (Event & { readonly audience: readonly Audience[] })[];
  /** Position at which this very command was done already, under the same id: nothing would be added to that. */
  readonly doneAt?: number;
}
