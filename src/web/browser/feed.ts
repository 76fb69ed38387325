// Follows the event log's latest position through server-sent events.
import { backOff } from './back-off.ts';

/** The first delay before reconnecting, in ms. */
const FIRST_WAIT = 1_000;
/** Further failures do not lengthen it, so that a page soon notices that the service is back. */
const MAX_FAILURES = 4;

/**
 * Calls `onPosition` whenever the log advances. Each connection starts with the current position, so a reconnection
 * misses nothing.
 * @param quietAfter if set, only news after this position counts, and not other people's ballots and check-ins
 * @returns a function that closes the feed
 */
export function followLogPosition(onPosition: (head: number) => void, quietAfter?: number): () => void {
  let failures = 0;
  let feed: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const connect = (): void => {
    feed = new EventSource(quietAfter === undefined ? '/feed?positions=true' : `/feed?quiet=true&after=${quietAfter}`);
    feed.onopen = () => (failures = 0);
    feed.onmessage = ({ lastEventId }) => onPosition(Number(lastEventId));
    // Browsers reconnect by themselves, but give up when a proxy returns an error while the service restarts.
    feed.onerror = () => {
      if (feed.readyState !== EventSource.CLOSED) return;
      timer = setTimeout(connect, backOff(FIRST_WAIT, { failures }));
      failures = Math.min(failures + 1, MAX_FAILURES);
    };
  };
  connect();
  return () => {
    clearTimeout(timer);
    feed.close();
  };
}
