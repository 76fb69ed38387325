// Follows the links of a site as one reader, and looks at one page of each kind in a browser.
// BIOLITHIC_TEST_SCREENSHOTS names a directory for pictures of those pages.
import { join } from 'node:path';
import type { Page } from 'playwright-core';
import { readable } from '#web/words/general.ts';
import { faultsInLayout, faultsInText } from './page-faults.ts';

const WIDTHS = [390, 1280];
const ID = /[\da-f]{8}(-[\da-f]{4}){3}-[\da-f]{12}[^/]*|(?<=\/)([\da-f]{32,}|\d+(?=\/|$))/g;
/** Things that are addressed by a code or a name. */
const CODED = /^\/(materials|protocols|places|help|pledges|charter\/rules)\/(?!new\b)[^/]+/;
const FILE = /\.[a-z]+(\?|$)/;
/** Parameters whose value chooses another page. */
const CHOOSING = new Set(['show', 'kind', 'start']);

/** `/lots/4f…?cursor=x` is of the kind `/lots/:?cursor`. */
function kindOf(address: string): string {
  const { pathname, searchParams } = new URL(address, 'http://town');
  const query = [...searchParams].map(([name, value]) => (CHOOSING.has(name) ? `${name}=${value}` : name));
  const path = pathname
    .replace(ID, ':')
    .replace(CODED, '/$1/:')
    .replace(/clauses\/[^/]+/, 'clauses/:');
  return query.length === 0 || FILE.test(pathname) ? path : `${path}?${[...new Set(query)].toSorted().join('&')}`;
}

/** Pages of one address can differ, such as an open vote and a decided one. The styles that they use tell them apart. */
const shapeOf = (kind: string, html: string): string =>
  [
    kind,
    ...new Set(
      html
        .slice(html.indexOf('<main'))
        .match(/(?<=<(?!rect|path|g |text|circle|line)\w+ [^>]*class=")[^"]+/g)
        ?.toSorted(),
    ),
  ].join(' ');

const linksIn = (html: string): string[] =>
  [...html.matchAll(/<a [^>]*href="(\/[^"#]*)/g)].map(([, href]) => href.replaceAll('&amp;', '&'));

/** What a phone shows without a tap on a fold or on the menu. */
const unfolded = (html: string): string =>
  html.replace(
    /<details(?![^>]* open).*?<\/details>|<div class="menu".*?<\/div>|<a class="(me|in-menu)".*?<\/a>/gs,
    '',
  );

export interface Crawl {
  /** Each as `kind: fault`. */
  readonly faults: string[];
  /** The fewest taps from Today on a phone, by kind of page. */
  readonly taps: Map<string, number>;
}

export class Crawler {
  /** What looks the same to two readers is looked at once. */
  private readonly lookedAt = new Set<string>();

  async crawl(page: Page, reader: string): Promise<Crawl> {
    const { origin } = new URL(page.url());
    const cookie = (await page.context().cookies()).map(({ name, value }) => `${name}=${value}`).join('; ');
    const queue = [{ address: '/', from: '', taps: 0 }];
    const [followed, shapes] = [new Set<string>(), new Set<string>()];
    const found: Crawl = { faults: [], taps: new Map() };
    for (let link; (link = queue.sort((a, b) => a.taps - b.taps).shift());) {
      const { address, from, taps } = link;
      const kind = kindOf(address);
      if (!found.taps.has(kind)) found.taps.set(kind, taps);
      const response = await fetch(origin + address, {
        headers: { cookie, accept: 'text/html', 'accept-language': 'en' },
      });
      const html = await response.text();
      const isDownload = response.headers.has('content-disposition') || FILE.test(address);
      const isSentAway = new URL(response.url).pathname === '/sign-in' && !address.startsWith('/sign-in');
      const report = (faults: string[]) =>
        found.faults.push(...faults.map((fault) => `${kind}: ${fault} (${address}, from ${from})`));
      if (!response.ok || isSentAway) report([`refused with ${isSentAway ? 401 : response.status}`]);
      else if (html.includes(readable.api) || (/json/.test(response.headers.get('content-type')) && !isDownload))
        report(['raw data']);
      const shape = shapeOf(kind, html);
      const isPage = response.ok && html.includes('<main id="main"') && !isDownload;
      if (!isPage || shapes.has(shape)) continue;
      shapes.add(shape);
      if (!this.lookedAt.has(shape)) report(await this.lookAt(page, origin + address, `${kind} ${reader}`));
      this.lookedAt.add(shape);
      // Every page exists at every moment, so the crawl stays in the present.
      if (kind.includes('asOf')) continue;
      const inSight = new Set(linksIn(unfolded(html)));
      // The frame's links are on every page, and are followed once.
      const inFrame = new Set(linksIn(html.slice(0, html.indexOf('<main'))));
      for (const next of linksIn(html)) {
        const step = inFrame.has(next)
          ? kindOf(next).replace(/.*asOf.*/, 'earlier')
          : `${kind.split('?')[0]} ${kindOf(next)}`;
        if (!followed.has(step)) queue.push({ address: next, from: kind, taps: taps + (inSight.has(next) ? 1 : 2) });
        followed.add(step);
      }
    }
    return found;
  }

  private async lookAt(page: Page, url: string, name: string): Promise<string[]> {
    await page.goto(url);
    const faults = await faultsInText(page);
    const directory = process.env['BIOLITHIC_TEST_SCREENSHOTS'];
    // Starting with the width that the last page ended on saves a layout.
    for (const width of page.viewportSize()?.width === WIDTHS[0] ? WIDTHS : WIDTHS.toReversed()) {
      await page.setViewportSize({ width, height: 800 });
      faults.push(...(await faultsInLayout(page)).map((fault) => `at ${width} px ${fault}`));
      const file = `${width}${name.replace(/\W+/g, '-')}-${this.lookedAt.size}.png`;
      if (directory) await page.screenshot({ path: join(directory, file), fullPage: true });
    }
    return faults;
  }
}
