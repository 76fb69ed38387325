// Loads a page of progress again until the work is done. The feed would not do: views catch up without new events.
const PAUSE_MS = 2_000;

setTimeout(() => location.reload(), PAUSE_MS);

export {};
