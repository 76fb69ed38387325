// Lets a URL's extension choose the format, because a link cannot set an Accept header: `/lots.csv`, `/lots.xlsx`,
// `/receipts/6070.json`.
import type { IncomingMessage } from 'node:http';
import { wantsPage } from './representation.ts';

export const XLSX = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';
const TYPES: Readonly<Record<string, string>> = { csv: 'text/csv', json: 'application/json', xlsx: XLSX };

/** Paths whose extension is part of their real name, and so must not be stripped. */
const OWN = /^\/(openapi(-core)?\.json|assets\/|docs[./])/;

/** The requests whose URL ended in .csv or .xlsx. */
const sheets = new WeakMap<object, { readonly fromBrowser: boolean }>();

export const hasSheetExtension = (request: IncomingMessage): boolean => sheets.has(request);

/** Whether a browser is following a link to a spreadsheet. If it is refused, the error should be shown as a page. */
export const isBrowserDownload = (request: IncomingMessage): boolean => sheets.get(request)?.fromBrowser === true;

const WITH_EXTENSION = /^([^?]+)\.(csv|json|xlsx)(\?.*)?$/;

export const pathBeforeExtension = ({ url = '/' }: IncomingMessage): string | undefined =>
  WITH_EXTENSION.exec(url)?.[1];

/** Strips the extension from the URL, and sets the matching Accept header instead. */
export function moveExtensionToAcceptHeader(request: Pick<IncomingMessage, 'url' | 'headers'>): string {
  const { url = '/' } = request;
  const [, path, extension = '', query = ''] = WITH_EXTENSION.exec(url) ?? [];
  if (path === undefined || OWN.test(url)) return url;
  if (extension !== 'json') sheets.set(request, { fromBrowser: wantsPage(request.headers.accept) });
  request.headers.accept = TYPES[extension] as string;
  return path + query;
}
