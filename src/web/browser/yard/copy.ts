// The copy of the yard that opens without a network.
import { keepCopy } from '../copy.ts';

/** The one script that the page does not name: the camera loads it. */
export const QR_READER = 'qr-reader.island.js';

export const keepYard = (reader: string, html: string, headers: Headers): Promise<void> =>
  keepCopy('yard', reader, { html, headers }, [QR_READER]);
