// Caches the yard page for offline use.
import { cacheOfflinePage } from '../copy.ts';

/** The only script that the page's HTML does not list. The camera loads it on demand. */
export const QR_READER = 'qr-reader.island.js';

export const cacheYardPage = (reader: string, html: string, headers: Headers): Promise<void> =>
  cacheOfflinePage('yard', reader, { html, headers }, [QR_READER]);
