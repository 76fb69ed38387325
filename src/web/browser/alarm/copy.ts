// Caches the alarm page for offline use. The page holds every site's plan, so one copy serves all labels.
import { forgetCopiesExcept, cacheOfflinePage } from '../copy.ts';
import { showStaleness, STALE_HEADER } from '../staleness.ts';
import { workerAddress } from '../worker-address.ts';
import { isSharedPhone, REFRESH, sentBy } from '../phone/requests.ts';
import { noteServerDate } from './slow-clock.ts';

const registerWorker = () => navigator.serviceWorker.register(workerAddress('alarm'), { scope: '/alarm' });

/** Locking deletes the reader's own copy. This one shows nothing personal, and stays. */
async function refreshLockedCopy(): Promise<void> {
  const answer = await fetch('/alarm', { headers: { ...REFRESH, ...sentBy('nobody') } });
  const html = await answer.text();
  if (!answer.ok || !html.includes('data-reader="nobody"')) return;
  await cacheOfflinePage('locked-alarm', 'nobody', { html, headers: answer.headers });
  await registerWorker();
}

async function refreshAlarmCopy(): Promise<void> {
  if (isSharedPhone()) await refreshLockedCopy();
  const answer = await fetch('/alarm', { headers: REFRESH });
  noteServerDate(answer);
  const html = await answer.text();
  const reader = /data-reader="([^"]+)"/.exec(html)?.[1];
  if (!answer.ok || reader === undefined) return;
  // The page that is shown may be a copy from before an outage, or from during one.
  showStaleness(answer.headers.get(STALE_HEADER));
  await forgetCopiesExcept(reader);
  // During a rebuild the page lacks its sites, and must not replace a copy that has them.
  if (reader === 'nobody' || /<div[^>]* data-incomplete/.test(html)) return;
  await cacheOfflinePage('alarm', reader, { html, headers: answer.headers });
  await registerWorker();
}

export async function cacheAlarmPage(): Promise<void> {
  if (!('serviceWorker' in navigator)) return;
  await refreshAlarmCopy().catch((error: unknown) => console.info('The copy of the alarm was not updated.', error));
}
