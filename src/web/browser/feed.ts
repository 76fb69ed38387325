// Follows the event log's latest position, and its outages, through server-sent events.
import { backOff } from './back-off.ts';

/** The first delay before reconnecting, in ms. */
const FIRST_WAIT = 1_000;
/** Further failures do not lengthen it, so that a page soon notices that the service is back. */
const MAX_FAILURES = 4;

/** The log's position, or since when it has been unavailable. */
export type LogNews = { readonly position: number } | { readonly staleSince: string | null };

/**
 * Calls `onNews` whenever the log advances, fails or recovers. Each connection starts with the current state, so a
 * reconnection misses nothing.
 * @param quietAfter if set, only news after this position counts, and not other people's ballots and check-ins
 * @returns a function that closes the feed
 */
export function followLog(onNews: (news: LogNews) => void, quietAfter?: number): () => void {
  let failures = 0;
  let feed: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const connect = (): void => {
    const query = quietAfter === undefined ? 'positions=true' : `quiet=true&after=${quietAfter}`;
    feed = new EventSource(`/feed?${query}&staleness=true`);
    feed.onopen = () => (failures = 0);
    feed.onmessage = ({ lastEventId }) => onNews({ position: Number(lastEventId) });
    feed.addEventListener('staleness', ({ data }: MessageEvent<string>) =>
      onNews({ staleSince: data === 'none' ? null : data }),
    );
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
