// Reads the amounts off "What changed?" for the stock, as somebody would who adds them up.
import type { Browser } from '../../support/plain-browser.ts';
import { toBillionths } from './figures-model.ts';

type Amount = readonly [unit: string, billionths: bigint];

const unitIn = (text: string): string => (text.includes('kg') ? 'KGM' : text.includes('litre') ? 'LTR' : 'H87');
const numberIn = (html: string): bigint => toBillionths(html.replace('−', '-').replace(/<[^>]*>|[^\d.-]/g, ''));
const findAll = (html: string, pattern: RegExp): string[] => [...html.matchAll(pattern)].map(([, found = '']) => found);

/** Follows the link to earlier entries until there is none. */
async function readEntries(reader: Browser, html: string): Promise<Amount[]> {
  const entries = findAll(html, /<div class="n"><b>(.*?)<\/b>/g).map((one): Amount => [unitIn(one), numberIn(one)]);
  const [next] = findAll(html, /href="([^"#]+)#between"/g);
  if (next === undefined) return entries;
  return [...entries, ...(await readEntries(reader, (await reader.open(next.replaceAll('&amp;', '&'))).html))];
}

export async function readStockChanges(reader: Browser, path: string) {
  const { html } = await reader.open(path);
  const rows = findAll(html, /<th scope="row">(.*?)<\/tr>/g);
  const column = (index: number) =>
    rows.map((row): Amount => [
      unitIn(findAll(row, /\((.*?)\)/g).join()),
      numberIn(findAll(row, /<td [^>]*>(.*?)<\/td>/g).at(index) ?? ''),
    ]);
  return {
    days: findAll(html, /type="date" value="(.*?)"/g),
    before: column(0),
    entries: await readEntries(reader, html),
    after: column(-1),
  };
}
