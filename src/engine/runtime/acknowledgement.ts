// The response to an accepted command. A resent command gets the same response, rebuilt from the log.
import type { CommandTrace, StoredEvent } from '#event-log';
import { instantOf, Rejection, type EventCatalogue, type Instant, type RejectionJson } from '#kernel';

export interface AcknowledgedEvent {
  /** The event's name in code, not its name in the log. */
  readonly type: string;
  /** The event's full data, not yet filtered for the viewer. */
  readonly data: unknown;
  readonly position: number;
}

export interface Acknowledgement {
  readonly commandId: string;
  readonly stream: string;
  /** Stream revision of the command's last event. */
  readonly revision: number;
  /** Log position of the command's last event. */
  readonly position: number;
  /** Log time of the last event. */
  readonly time: Instant;
  /** The events that the command recorded. There is always at least one. */
  readonly events: readonly AcknowledgedEvent[];
}

/** Whether a command is already in the log, and if so, its events. */
export type PriorOutcome =
  /** The command is new, or all its attempts were void. `attempt` is the number to use next. */
  | { readonly inEffect: false; readonly attempt: number }
  | { readonly inEffect: true; readonly events: readonly [StoredEvent, ...StoredEvent[]] };

export function priorOutcomeOf(trace: CommandTrace | undefined): PriorOutcome {
  if (trace === undefined) return { inEffect: false, attempt: 0 };
  const [first, ...rest] = trace.events.filter((event) => !event.void);
  if (first) return { inEffect: true, events: [first, ...rest] };
  return { inEffect: false, attempt: Math.max(-1, ...trace.events.map(({ attempt }) => attempt)) + 1 };
}

/**
 * Rebuilds a command's original response from its stored events.
 * @throws Rejection the original rejection, if the events record a refusal
 */
export function replayAcknowledgement(
  catalogue: EventCatalogue,
  events: readonly [StoredEvent, ...StoredEvent[]],
): Acknowledgement {
  const { refusal } = events[0].metadata;
  const last = events.at(-1) ?? events[0];
  if (refusal !== undefined) throw Rejection.fromJSON(refusal as RejectionJson).withRecordedPosition(last.position);
  return {
    commandId: last.commandId,
    stream: last.stream,
    revision: last.revision,
    position: last.position,
    time: instantOf(last.time),
    events: events.map(({ type, data, position }) => {
      const event = catalogue.decode(type, data);
      if (!event) throw new Error(`event type ${type} at position ${position} is not known to this version`);
      return { type: event.type, data: event.data, position };
    }),
  };
}
