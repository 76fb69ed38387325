// `/lots.csv` and `/lots.xlsx` are `/lots` as a spreadsheet, `/receipts/6070.json` a receipt as data: a link cannot say in a header what it accepts.
import type { IncomingMessage } from 'node:http';
import { wantsPage } from './representation.ts';

export const XLSX = 'application/vnd.openxmlformats-officedocument.spreadsheetml.sheet';
const TYPES: Readonly<Record<string, string>> = { csv: 'text/csv', json: 'application/json', xlsx: XLSX };

/** Files that are called so. */
const OWN = /^\/(openapi\.json|assets\/|docs\/)/;

const downloads = new WeakSet<object>();

/** Whether a browser followed a link to a workbook: if that is refused, a person reads the answer. */
export const isBrowserDownload = (request: IncomingMessage): boolean => downloads.has(request);

/** Address without the ending, which goes into the headers. */
export function withoutExtension(request: Pick<IncomingMessage, 'url' | 'headers'>): string {
  const { url = '/' } = request;
  const [, path, extension = '', query = ''] = /^([^?]+)\.(csv|json|xlsx)(\?.*)?$/.exec(url) ?? [];
  if (path === undefined || OWN.test(url)) return url;
  if (extension === 'xlsx' && wantsPage(request.headers.accept)) downloads.add(request);
  request.headers.accept = TYPES[extension] as string;
  return path + query;
}
