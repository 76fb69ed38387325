// Updates a progress page in place until the work is done, and then loads the result. The live feed is no help here,
// because views catch up without producing new events.
import { backOff } from './back-off.ts';
import { fetchPage, isUpgraded } from './fetch-page.ts';
import { keepFoldsOpen, patch, tryReload } from './update-in-place.ts';

const PAUSE_MS = 3_000;
/** A request that fails only after this long was given up on, perhaps because the result is slow to make. */
const SLOW_RESULT_MS = 10_000;

async function refresh(): Promise<void> {
  const began = Date.now();
  const { status, responseXML: page } = await fetchPage(location.href);
  const tookMs = Date.now() - began;
  // A reload would then replace the page, and an alarm's advice, with an error.
  const isUnreachable = status === 502 || (status === 0 && tookMs < SLOW_RESULT_MS);
  const [shown, fresh] = [document, page].map((one) => one?.querySelector('[data-waiting]'));
  if (page && shown && fresh && !isUpgraded(page)) {
    keepFoldsOpen(shown, fresh);
    patch(shown, fresh);
  }
  // The result may be a download, which leaves this page open. So stop asking.
  else if (!isUnreachable && tryReload()) return;
  setTimeout(() => void refresh(), backOff(PAUSE_MS, { tookMs }));
}

setTimeout(() => void refresh(), backOff(PAUSE_MS));
