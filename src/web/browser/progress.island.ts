// Updates a progress page in place until the work is done, and then loads the result. The live feed is no help here,
// because views catch up without producing new events.
import { backOff } from './back-off.ts';
import { fetchPage, isUpgraded } from './fetch-page.ts';
import { patch, tryReload } from './update-in-place.ts';

const PAUSE_MS = 3_000;

async function refresh(): Promise<void> {
  const began = Date.now();
  const { responseXML: page } = await fetchPage(location.href);
  const [shown, fresh] = [document, page].map((one) => one?.querySelector('[data-waiting]'));
  if (page && shown && fresh && !isUpgraded(page)) patch(shown, fresh);
  // The result may be a download, which leaves this page open. So stop asking.
  else if (tryReload()) return;
  setTimeout(() => void refresh(), backOff(PAUSE_MS, { tookMs: Date.now() - began }));
}

setTimeout(() => void refresh(), backOff(PAUSE_MS));
