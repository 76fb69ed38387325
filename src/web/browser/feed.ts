// Follows the event log's latest position through server-sent events.

/** The delay before reconnecting, in ms. It doubles after each failure, up to MAX_WAIT. */
const FIRST_WAIT = 1_000;
const MAX_WAIT = 15_000;

/**
 * Calls `onPosition` whenever the log advances. Each connection starts with the current position, so a reconnection
 * misses nothing.
 * @returns a function that closes the feed
 */
export function followLogPosition(onPosition: (head: number) => void): () => void {
  let wait = FIRST_WAIT;
  let feed: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const connect = (): void => {
    feed = new EventSource('/feed?positions=true');
    feed.onmessage = ({ lastEventId }) => {
      wait = FIRST_WAIT;
      onPosition(Number(lastEventId));
    };
    // Browsers reconnect by themselves, but give up when a proxy returns an error while the service restarts.
    feed.onerror = () => {
      if (feed.readyState !== EventSource.CLOSED) return;
      timer = setTimeout(connect, wait);
      wait = Math.min(2 * wait, MAX_WAIT);
    };
  };
  connect();
  return () => {
    clearTimeout(timer);
    feed.close();
  };
}
