// How far the log is, as the service tells it.

/** The wait before connecting anew doubles from the first to the longest, ms. */
const [FIRST_WAIT, LONGEST_WAIT] = [1_000, 15_000];

/** Every new connection starts with the present position, so nothing is missed in between. @returns what ends it */
export function follow(tell: (head: number) => void): () => void {
  let wait = FIRST_WAIT;
  let feed: EventSource;
  let timer: ReturnType<typeof setTimeout> | undefined;
  const open = (): void => {
    feed = new EventSource('/feed?positions=true');
    feed.onmessage = ({ lastEventId }) => {
      wait = FIRST_WAIT;
      tell(Number(lastEventId));
    };
    // Browsers go on by themselves after a lost connection, but give up when a proxy answers for a service that restarts.
    feed.onerror = () => {
      if (feed.readyState !== EventSource.CLOSED) return;
      timer = setTimeout(open, wait);
      wait = Math.min(2 * wait, LONGEST_WAIT);
    };
  };
  open();
  return () => {
    clearTimeout(timer);
    feed.close();
  };
}
