// Reloads a progress page until the work is done. The live feed is no help here, because views catch up without
// producing new events.
import { backOffFromReload } from './back-off.ts';

const PAUSE_MS = 3_000;

setTimeout(() => location.reload(), backOffFromReload(PAUSE_MS));
