// The result of a dry run: what a command would do if it were sent now.
import type { Audience, Event, Rejection } from '#kernel';

export interface Rehearsal {
  /** The log position at which the command was decided. */
  readonly position: number;
  /** Set only if the command would be refused. */
  readonly rejection?: Rejection;
  /** The events that would be appended, each with its audience. Includes the record of a refusal. */
  readonly events: readonly (Event & { readonly audience: readonly Audience[] })[];
  /** Set if a command with this id is already in the log, at this position. Sending it again would add nothing. */
  readonly doneAt?: number;
}
