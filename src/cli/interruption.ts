// Handles Ctrl-C. The first one asks the command to stop, and the second one exits at once.

let controller: AbortController | undefined;

/** Returns a signal that aborts at the first SIGINT or SIGTERM. */
export function getInterruptSignal(): AbortSignal {
  if (controller) return controller.signal;
  const first = new AbortController();
  controller = first;
  const abort = (): void => {
    if (first.signal.aborted) process.exit(130);
    first.abort();
  };
  process.on('SIGINT', abort);
  process.on('SIGTERM', abort);
  return first.signal;
}
