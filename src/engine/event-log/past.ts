// Reads everything that a stream's fold needs: its own events and those that touch it, in log order.
import type { LogReader, ReadStreamOptions, StoredEvent } from './event-log.ts';

const PAGE = 4096;

/** Reads in pages, so that no statement stays open. Includes the stream's own void events. */
export function* readStreamHistory(
  log: Pick<LogReader, 'readStream'>,
  stream: string,
  options: Omit<ReadStreamOptions, 'limit'> = {},
): Generator<StoredEvent> {
  let { from = 0, touchedAfter = 0 } = options;
  for (;;) {
    const events = log.readStream(stream, { ...options, from, touchedAfter, limit: PAGE });
    for (const event of events) {
      if (event.stream === stream) from = event.revision + 1;
      else touchedAfter = event.position;
      yield event;
    }
    if (events.length < PAGE) return;
  }
}
