// A subscription that resumes after a failure, until it is closed.
import type { EventLog, Subscription } from './event-log.ts';
import type { EventHandler } from './tail.ts';

/** The delay before resuming, in ms, so that an unreadable log is not retried in a tight loop. */
const RESUME_AFTER = 1_000;

export interface Following {
  close(): void;
}

/** Like EventLog.subscribe, but if the handler throws, calls `onFailure` and delivers the batch again. */
export function followWithRetry(
  log: Pick<EventLog, 'subscribe'>,
  after: number,
  handler: EventHandler,
  onFailure: (error: Error) => void = () => {},
): Following {
  let subscription: Subscription | undefined;
  let timer: NodeJS.Timeout | undefined;
  let closed = false;
  const follow = (from: number): void => {
    const current = log.subscribe(from, handler);
    subscription = current;
    void current.failed.then((error) => {
      if (closed) return;
      onFailure(error);
      timer = setTimeout(() => follow(current.position), RESUME_AFTER).unref();
    });
  };
  follow(after);
  return {
    close() {
      closed = true;
      clearTimeout(timer);
      subscription?.close();
    },
  };
}
