// Reads all that one reader can reach: pages and their downloads by their links, and routes by the API's description.
import { kindOf, linksIn } from '../../support/crawler.ts';
import { browserOf, decodeEntities, textOf } from '../../support/plain-browser.ts';
import type { TestTown } from '../../support/town.ts';
import { linesOf, sheetsOf } from '../../support/workbook.ts';
import type { Reader } from './scene.ts';

export interface Reading {
  readonly where: string;
  readonly text: string;
}

/** These show every version on purpose. */
const HISTORIES = /^\/(record|history|events|feed)\b|[?&](asOf|at)=/;
const NOT_ABOUT_THE_TOWN = /^\/(docs|openapi|assets|sign-|clock|metrics|charter\/rules)|[?&](language|lang)=/;
const ID = /[\da-f]{8}-[\da-f]{4}-/;
/** Calendars and charts link to the next period for ever. */
const MOST_OF_A_KIND = 40;

/** Addresses that differ only in a period or an order are read once. */
function nameOf(address: string): string {
  const { pathname, searchParams } = new URL(address, 'http://town');
  const things = [...searchParams].filter(([name, value]) => ID.test(value) || /^(q|state|material)$/.test(name));
  return [pathname, kindOf(address), ...things].join(' ');
}

async function read(url: string, headers: Record<string, string>): Promise<{ text: string; links: string[] }> {
  const response = await fetch(url, { headers: { ...headers, 'accept-language': 'en' } });
  const type = response.headers.get('content-type') ?? '';
  if (response.status >= 500) throw new Error(`${url} failed: ${await response.text()}`);
  if (!response.ok || /image|video|zip|event-stream/.test(type)) {
    await response.body?.cancel();
    return { text: '', links: [] };
  }
  if (type.includes('spreadsheet'))
    return {
      text: Object.values(await sheetsOf(response))
        .flatMap(linesOf)
        .join('\n'),
      links: [],
    };
  const body = await response.text();
  if (!type.includes('html')) return { text: body, links: [] };
  // A page's title, and the message that it offers to share, are told too.
  const hidden = [...body.matchAll(/<title>([^<]*)|data-text="([^"]*)/g)].map(([, title, shared]) => title ?? shared);
  return { text: [textOf(body), ...hidden.map((one = '') => decodeEntities(one))].join('\n'), links: linksIn(body) };
}

/** The routes that read. A parameter gets each value that a page's address had in its place. */
async function listRoutes({ url }: TestTown, pages: readonly string[]): Promise<string[]> {
  const { paths } = (await (await fetch(`${url}/openapi.json`)).json()) as { paths: Record<string, { get?: object }> };
  return Object.keys(paths).flatMap((path) => {
    if (!paths[path]?.get) return [];
    const [, head, tail] = /^(.*\})(.*)$/.exec(path) ?? [];
    if (head === undefined) return path;
    const pattern = new RegExp(`^${head.replaceAll(/\{\w+\}/g, '[^/?.]+')}`);
    return [...new Set(pages.flatMap((page) => pattern.exec(page) ?? []))].map((filled) => filled + tail);
  });
}

/** @param starts addresses that no link leads to, such as a search */
export async function* readEverything(
  town: TestTown,
  reader: Reader | undefined,
  starts: readonly string[],
): AsyncGenerator<Reading> {
  const isWanted = (address: string) => !HISTORIES.test(address) && !NOT_ABOUT_THE_TOWN.test(address);
  const cookie = reader?.id ? (await browserOf(town.service, reader.id)).cookie : '';
  const pages = new Map(['/', ...starts].map((address) => [nameOf(address), address]));
  const kinds = new Map<string, number>();
  for (const address of pages.values()) {
    const { text, links } = await read(town.url + address, { cookie, accept: 'text/html' });
    yield { where: address, text };
    for (const link of links.filter(isWanted)) {
      const seen = kinds.get(kindOf(link)) ?? 0;
      if (pages.has(nameOf(link)) || seen === MOST_OF_A_KIND) continue;
      kinds.set(kindOf(link), seen + 1);
      pages.set(nameOf(link), link);
    }
  }
  const known = [...pages.values()];
  const headers = reader ? { authorization: `Bearer ${reader.token}` } : {};
  for (const route of (await listRoutes(town, known)).filter(isWanted)) {
    const { text } = await read(town.url + route, headers);
    yield { where: `${route} (API)`, text };
    if (!text.includes('"rows":[{')) continue;
    for (const file of [`${route}.csv`, `${route}.xlsx`].filter((one) => !known.includes(one)))
      yield { where: `${file} (API)`, text: (await read(town.url + file, headers)).text };
  }
}
