// Reloads a progress page until the work is done. The live feed is no help here, because views catch up without
// producing new events.
const PAUSE_MS = 2_000;

setTimeout(() => location.reload(), PAUSE_MS);

export {};
