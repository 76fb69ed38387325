// Follows the links of a site as one reader, and looks at one page of each kind in a browser.
// BIOLITHIC_TEST_SCREENSHOTS names a directory for pictures of those pages.
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { readable } from '#web/words/general.ts';
import { faultsInLayout, faultsInText } from './page-faults.ts';
import { THOROUGH } from './thorough.ts';

const WIDTHS = [390, 1280];
const ID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}[^/]*|(?<=\/)([\da-f]{32,}|\d+(?=\/|$))/g;
/** Things that are addressed by a code or a name. */
const CODED = /^\/(materials|protocols|places|help|pledges|charter\/rules)\/(?!new\b)[^/]+/;
const FILE = /\.[a-z]+(\?|$)/;
/** Parameters whose value chooses another page. */
const CHOOSING = new Set(['show', 'kind', 'start']);

/** `/lots/4f…?cursor=x` is of the kind `/lots/:?cursor`. */
export function kindOf(address: string): string {
  const { pathname, searchParams } = new URL(address, 'http://town');
  const query = [...searchParams].map(([name, value]) => (CHOOSING.has(name) ? `${name}=${value}` : name));
  const path = pathname
    .replace(ID, ':')
    .replace(CODED, '/$1/:')
    .replace(/clauses\/[^/]+/, 'clauses/:');
  return query.length === 0 || FILE.test(pathname) ? path : `${path}?${[...new Set(query)].toSorted().join('&')}`;
}

/** Pages of one address can differ, such as an open vote and a decided one. The styles that they use tell them apart. */
export const shapeOf = (kind: string, html: string): string =>
  [
    kind,
    ...new Set(
      html
        .slice(html.indexOf('<main'))
        .match(/(?<=<(?!rect|path|g |text|circle|line)\w+ [^>]*class=")[^"]+/g)
        ?.toSorted(),
    ),
  ].join(' ');

export const linksIn = (html: string): string[] =>
  // The browser saves a long event as a file, although `/events` does not call it one.
  [...html.matchAll(/<a [^>]*href="(?!\/events\?[^"]*" download)(\/[^"#]*)/g)].map(([, href = '']) =>
    href.replaceAll('&amp;', '&'),
  );

/** The HTML that a phone shows before any section, the tabs or the menu are opened. */
const unfolded = (html: string): string =>
  html.replace(
    /<nav class="tabs"[^>]*><details.*?<\/nav>|<details(?![^>]* open).*?<\/details>|<div class="menu".*?<\/div>|<a class="(me|in-menu)".*?<\/a>/gs,
    '',
  );

/** Whether a link is offered often depends on the state of the page that it is on, so actions are tried from each shape. */
const ACTION = /\/new\b|:\/[^?]/;

/** Of the links that have the same name, a reader follows one. */
function nameOfLink(address: string, from: Seen, isInFrame: boolean): string {
  const kind = kindOf(address);
  if (isInFrame || FILE.test(address)) return kind.replace(/.*asOf.*/, 'an earlier moment');
  return `${ACTION.test(kind) ? from.shape : from.kind.split('?')[0]} ${kind}`;
}

interface Seen {
  readonly kind: string;
  readonly shape: string;
  readonly html: string;
  readonly is: 'page' | 'document' | 'other';
  readonly fault: string | undefined;
}

async function open(url: URL, cookie: string): Promise<Seen> {
  const response = await fetch(url, { headers: { cookie, accept: 'text/html', 'accept-language': 'en' } });
  const html = await response.text();
  const type = response.headers.get('content-type') ?? '';
  const kind = kindOf(url.href);
  const isDownload = response.headers.has('content-disposition') || FILE.test(url.pathname);
  const isSentAway = new URL(response.url).pathname === '/sign-in' && url.pathname !== '/sign-in';
  const isRaw = html.includes(readable.api) || (type.includes('json') && !isDownload);
  const fault =
    !response.ok || isSentAway ? `refused with ${isSentAway ? 401 : response.status}` : isRaw ? 'raw data' : undefined;
  const isHtml = fault === undefined && type.startsWith('text/html');
  const is = isHtml && isDownload ? 'document' : isHtml && html.includes('<main id="main"') ? 'page' : 'other';
  return { kind, shape: shapeOf(kind, html), html, is, fault };
}

/** Opens one link of each name, starting from Today. `substitute` can choose a cheaper address. */
export async function* followLinks(origin: string, cookie: string, substitute: (url: URL) => URL) {
  const queue = [{ address: '/', from: '', taps: 0 }];
  const followed = new Set<string>();
  const opened = new Set<string>();
  const shapes = new Set<string>();
  for (let link; (link = queue.sort((a, b) => a.taps - b.taps).shift());) {
    const { address, taps } = link;
    if (opened.has(address)) continue;
    opened.add(address);
    const url = substitute(new URL(address, origin));
    const seen = await open(url, cookie);
    yield { ...link, url, seen };
    const { kind, shape, html } = seen;
    // Every page exists at every moment, so the crawl stays in the present.
    if (seen.is !== 'page' || shapes.has(shape) || kind.includes('asOf')) continue;
    shapes.add(shape);
    const inSight = new Set(linksIn(unfolded(html)));
    const inFrame = new Set(linksIn(html.slice(0, html.indexOf('<main'))));
    for (const next of linksIn(html)) {
      const name = nameOfLink(next, seen, inFrame.has(next));
      if (!followed.has(name)) queue.push({ address: next, from: kind, taps: taps + (inSight.has(next) ? 1 : 2) });
      followed.add(name);
    }
  }
}

export interface Crawl {
  /** Each as `kind: fault`. */
  readonly faults: string[];
  /** The fewest taps from Today on a phone, by kind of page. */
  readonly taps: Map<string, number>;
}

export class Crawler {
  /** Kinds of pages, and the styles that each path has shown. A page is looked at if it adds to them. */
  private readonly lookedAt = new Set<string>();
  private readonly workbooks = new Set<string>();

  /** Starts from Today, as whoever is signed in on the page. */
  async crawl(page: Page, reader: string): Promise<Crawl> {
    const { origin } = new URL(page.url());
    const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
    const found: Crawl = { faults: [], taps: new Map() };
    for await (const { address, from, taps, url, seen } of followLinks(origin, cookie, (one) => this.cheapest(one))) {
      const { kind } = seen;
      if (!found.taps.has(kind)) found.taps.set(kind, taps);
      const faults = seen.fault ?? (await this.lookAt(page, url, seen, reader));
      found.faults.push(...[faults].flat().map((fault) => `${kind}: ${fault} (${address}, from ${from})`));
    }
    return found;
  }

  /** Downloads each kind of workbook once. After that, the cheaper CSV shows whether another reader is refused. */
  private cheapest(url: URL): URL {
    if (THOROUGH || !url.pathname.endsWith('.xlsx')) return url;
    const kind = kindOf(url.href);
    if (this.workbooks.has(kind)) url.pathname = url.pathname.replace(/xlsx$/, 'csv');
    this.workbooks.add(kind);
    return url;
  }

  private async lookAt(page: Page, url: URL, { kind, shape, html, is }: Seen, reader: string): Promise<string[]> {
    const [, ...styles] = shape.split(' ');
    const traits = THOROUGH ? [shape] : [kind, ...styles.map((style) => `${kind.split('?')[0]} ${style}`)];
    if (is === 'other' || traits.every((trait) => this.lookedAt.has(trait))) return [];
    for (const trait of traits) this.lookedAt.add(trait);
    // A saved document is opened without the service, and without its security policy.
    await page.goto(is === 'page' ? url.href : 'about:blank');
    if (is === 'document') await page.setContent(html);
    const faults = await faultsInText(page);
    const directory = process.env['BIOLITHIC_TEST_SCREENSHOTS'];
    // Starting with the width that the last page ended on saves a layout.
    for (const width of page.viewportSize()?.width === WIDTHS[0] ? WIDTHS : WIDTHS.toReversed()) {
      await page.setViewportSize({ width, height: 800 });
      faults.push(...(await faultsInLayout(page)).map((fault) => `at ${width} px ${fault}`));
      const file = `${width}${`${kind} ${reader}`.replace(/\W+/g, '-')}-${this.lookedAt.size}.png`;
      if (directory) await page.screenshot({ path: join(directory, file), fullPage: true });
    }
    return faults;
  }
}
