// Caches the yard page for offline use.
import { cacheOfflinePage } from '#web/browser/copy.ts';
import { QR_READER } from '#web/browser/scanner.ts';

export const cacheYardPage = (reader: string, html: string, headers: Headers): Promise<void> =>
  cacheOfflinePage('yard', reader, { html, headers }, [QR_READER]);
