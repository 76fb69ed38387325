// Converts a stored event to the form that folds, processes and views use.
import { type StoredEvent, FORMAT_NOTICES, type FormatNotice } from '#event-log';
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

/** The log's notice of its format. Only a view that names it gets it, so that a new rule can leave the past as it was. */
export type FormatNoticed = Event<typeof FORMAT_NOTICED, FormatNotice>;
export const FORMAT_NOTICED = 'FormatNoticed';

export function toProjectedEvent(catalogue: EventCatalogue, stored: StoredEvent): Recorded<Event> | undefined {
  if (stored.void || !FORMAT_NOTICES.includes(stored.type)) return toRecordedEvent(catalogue, stored);
  const { data, position, stream, revision, time, commandId, metadata } = stored;
  return { type: FORMAT_NOTICED, data, position, stream, revision, time, commandId, actor: metadata.actor };
}
