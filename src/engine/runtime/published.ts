// An event as programs get it: on the feed, and in an operator's own projection.
import { type EventCatalogue, type Instant, instantOf, type Recorded, type Viewer } from '#kernel';

/** Personal texts stay encrypted. */
export interface PublishedEvent extends Omit<Recorded, 'time'> {
  readonly time: Instant;
}

export function toPublishedEvent(catalogue: EventCatalogue, event: Recorded, viewer?: Viewer): PublishedEvent {
  const { position, type, stream, revision, time, actor, onBehalfOf, commandId } = event;
  return {
    position,
    type: catalogue.publishedNameOf(type),
    stream,
    revision,
    time: instantOf(time),
    actor,
    ...(onBehalfOf === undefined ? {} : { onBehalfOf }),
    commandId,
    data: catalogue.visibleDataOf(event, viewer),
  };
}
