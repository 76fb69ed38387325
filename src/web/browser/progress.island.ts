// Reloads a progress page until the work is done. The feed cannot signal this: views catch up without new events.
const PAUSE_MS = 2_000;

setTimeout(() => location.reload(), PAUSE_MS);

export {};
