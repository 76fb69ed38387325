// Who may read a stored event today. It is fewer people than when it was written if it has been withdrawn since.
import type { LogReader } from '#event-log';
import type { Audience, EventCatalogue, Recorded } from '#kernel';
import { toRecordedEvent } from './recorded.ts';

type Placed = Pick<Recorded, 'type' | 'data' | 'stream' | 'revision' | 'position'>;

/** Reads the rest of the event's stream if its type can be withdrawn, and otherwise nothing. */
export function currentAudienceOf(
  catalogue: EventCatalogue,
  log: Pick<LogReader, 'readStream'>,
  event: Placed,
): readonly Audience[] {
  const { isWithdrawnBy } = catalogue.describe(event.type);
  if (!isWithdrawnBy) return catalogue.audienceOf(event);
  for (let from = event.revision + 1; ;) {
    const stored = log.readStream(event.stream, { from });
    const last = stored.at(-1);
    if (!last) return catalogue.audienceOf(event);
    const later = stored.flatMap((one) => toRecordedEvent(catalogue, one) ?? []);
    if (later.some((one) => isWithdrawnBy(one, event.position))) return ['community'];
    from = last.revision + 1;
  }
}
