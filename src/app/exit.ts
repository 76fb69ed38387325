// Ends a process whose work is done.

const LINGER_MS = 1_000;

/** While no node answers, the EventStoreDB client goes on looking for one for minutes, and cannot be told to stop. */
export function exitSoon(): void {
  // The empty write waits for a slow reader of the output.
  setTimeout(() => process.stdout.write('', () => process.exit()), LINGER_MS).unref();
}
