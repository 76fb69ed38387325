// Reads all that a town serves: every route and page with the ids of its log, their links, downloads and searches.
import { strFromU8, unzipSync } from 'fflate';
import { listRoutes } from '#engine/http/openapi/api-routes.ts';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { kindOf, linksIn } from '../../support/crawler.ts';
import type { Somebody } from '../../support/person.ts';
import { addSentinel, exportedTo, readUpTo } from '../../support/published.ts';
import { quickRequest } from '../../support/quick-request.ts';
import { bearer, listen } from '../../support/sse.ts';
import type { TestTown } from '../../support/town.ts';
import { PREFIX } from './marks.ts';

export interface Reading {
  readonly where: string;
  readonly text: string;
}

/** A page and a route of the API can have the same path. */
interface Address {
  readonly path: string;
  readonly isPage: boolean;
}

/** The same for every town, or a stream that is read separately. */
const SKIPPED = /^\/(docs|openapi|assets|feed|sign-in\?)|[?&](language|lang)=/;
/** Calendars and charts link to the next period for ever. */
const MOST_LINKS_OF_A_KIND = 20;

/** Values that belong together, by the name of the path parameter. */
function listParameters({ service }: TestTown): Record<string, unknown>[] {
  const events = service.service.stores.log.readAll(0).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);
  return events.flatMap(({ data, position }) => {
    // A word in an address would be echoed.
    const values = Object.fromEntries(
      Object.entries(data as object).filter(([, one]) => !String(one).includes(PREFIX)),
    );
    const { proposal, lot, transfer, attempt, session, incident, case: dispute, evidence } = values;
    const caseFiles = { vote: proposal, lot, handover: transfer, refusal: attempt, case: dispute, meeting: session };
    return [
      values,
      { proposal, revision: 1 },
      { session, itemId: (data as { agenda?: { id: string }[] }).agenda?.at(-1)?.id },
      { incident, note: incident && position },
      { case: dispute, key: dispute && position, hash: [evidence].flat()[0] },
      JSON.stringify(data).includes(PREFIX) ? { position } : {},
      ...Object.entries(caseFiles).map(([kind, id]) => ({ kind, id })),
    ];
  });
}

/** Each route that reads, with all the paths that the log's events can fill in. */
export function fillRoutes(town: TestTown) {
  const parameters = listParameters(town);
  return listRoutes(town.service.service.edge.app)
    .filter(({ method, path }) => method === 'get' && !SKIPPED.test(path))
    .map(({ path: route, metadata }) => {
      const names = route.match(/(?<=\{)\w+/g) ?? [];
      const paths = parameters
        .filter((values) => names.every((name) => ['string', 'number'].includes(typeof values[name])))
        .map((values) => route.replaceAll(/\{(\w+)\}/g, (_, name) => encodeURIComponent(String(values[name]))));
      return { route, paths: [...new Set(paths)], isPage: metadata.forBrowsers === true };
    });
}

async function read(url: string, headers: Record<string, string>) {
  const { status, text, headers: got } = await quickRequest(url, { method: 'GET', headers });
  if (status >= 500) throw new Error(`${url} failed: ${text}`);
  const isZip = text.startsWith('PK\u0003\u0004');
  const files = isZip ? Object.entries(unzipSync(await (await fetch(url, { headers })).bytes())) : [];
  // A calendar folds its long lines.
  const body = isZip ? files.map(([name, file]) => name + strFromU8(file)).join('\n') : text.replaceAll('\r\n ', '');
  return { isShown: status === 200, text: `${[...got].join('\n')}\n${body}`, location: got.get('location') };
}

/** @param asOf a position at which everything that is shown is read again */
export async function* readEverything(town: TestTown, reader: Somebody, asOf?: number): AsyncGenerator<Reading> {
  const end = await addSentinel(town);
  await town.passes({});
  const routes = fillRoutes(town).toSorted((a, b) => Number(a.isPage) - Number(b.isPage));
  const queue = new Map<string, Address>();
  const add = (path: string, isPage: boolean) => queue.set(isPage ? path : `${path} (API)`, { path, isPage });
  const links = new Map<string, number>();
  function follow(link: string): void {
    const followed = links.get(kindOf(link)) ?? 0;
    if (queue.has(link) || SKIPPED.test(link) || followed === MOST_LINKS_OF_A_KIND) return;
    links.set(kindOf(link), followed + 1);
    add(link, true);
  }

  yield { where: '/events', text: (await exportedTo(town, reader)).text };
  const feed = await listen(`${town.url}/feed?after=0`, bearer(reader));
  yield { where: '/feed', text: JSON.stringify(await readUpTo(feed, end).finally(feed.close)) };

  for (const { paths, isPage } of routes) for (const path of paths) add(path, isPage);
  add(`/search?q=${PREFIX}`, true);
  add(`/proposals?search=${PREFIX}`, false);
  for (const [where, { path, isPage }] of queue) {
    const headers = { ...bearer(reader), accept: isPage ? 'text/html' : '*/*', 'accept-language': 'en' };
    const { isShown, text, location } = await read(town.url + path, headers);
    yield { where, text };
    if (location?.startsWith('/')) follow(location);
    if (!isShown || path.includes('asOf=')) continue;
    linksIn(text).forEach(follow);
    if (asOf !== undefined) add(`${path}${path.includes('?') ? '&' : '?'}asOf=${asOf}`, isPage);
    const [, cursor] = /"next":"([^"]+)"/.exec(text) ?? [];
    if (cursor && !isPage) add(`${path.split('?')[0]}?cursor=${cursor}`, false);
    if (text.includes('"rows":[{') && !path.includes('?'))
      for (const type of ['csv', 'xlsx']) add(`${path}.${type}`, false);
  }
}

/** A search gives a word away by finding anything for it, even if it does not show the word. */
export async function isFoundBySearch({ url }: TestTown, word: string): Promise<boolean> {
  const { text } = await read(`${url}/search?q=${word}`, { accept: 'text/html', 'accept-language': 'en' });
  return !text.includes('Nothing was found');
}
