// Converts a stored event to the form that folds, processes and views use.
import type { StoredEvent } from '#event-log';
import type { EventCatalogue, Event, Recorded } from '#kernel';

/** Returns undefined for void events and for event types that this version does not know. */
export function toRecordedEvent(catalogue: EventCatalogue, stored: StoredEvent): Recorded<Event> | undefined {
  if (stored.void) return undefined;
  const event = catalogue.decode(stored.type, stored.data);
  if (!event) return undefined;
  const { position, stream, revision, time, commandId, metadata } = stored;
  const recorded = {
    type: event.type,
    data: event.data,
    position,
    stream,
    revision,
    time,
    commandId,
    actor: metadata.actor,
  };
  return metadata.onBehalfOf === undefined ? recorded : { ...recorded, onBehalfOf: metadata.onBehalfOf };
}
