// `npm run pictures`: takes the manual's pictures in a new example town, and writes them to docs/pictures.
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Browser, Locator } from 'playwright-core';
import sharp from 'sharp';
import { findChromium, startChromium } from '../support/chromium.ts';
import { becomeInExample, startExample } from '../support/example.ts';
import { PATIENCE } from '../support/patience.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import type { Example } from './room-vote.ts';
import { PICTURES, type Picture } from './pictures.ts';

/** Above and below the part that matters, in CSS pixels. */
const MARGIN = 14;
/** Enough for smooth letters, and few enough for small files. */
const COLOURS = 36;

async function edgesOf(part: Locator): Promise<{ readonly top: number; readonly bottom: number }> {
  const box = await part.first().boundingBox();
  if (!box) throw new Error(`${part} is hidden`);
  return { top: box.y, bottom: box.y + box.height };
}

async function take(browser: Browser, example: Example, picture: Picture): Promise<Buffer> {
  const { as, screen, path, prepare, shows, from, to } = picture;
  await using page = await browser.newPage({
    baseURL: example.url,
    viewport: { width: screen.width, height: screen.height },
    deviceScaleFactor: screen.scale,
    locale: 'en-GB',
    reducedMotion: 'reduce',
  });
  page.setDefaultTimeout(PATIENCE);
  await page.goto('/');
  await becomeInExample(page, as);
  await page.goto(path);
  await prepare?.(page, example);
  await page.waitForLoadState();
  // Otherwise whatever is under the pointer lights up.
  await page.mouse.move(0, 0);
  await page.evaluate('document.fonts.ready');

  const exampleBar = page.getByRole('form', { name: 'Example' });
  const start = from ? (await edgesOf(page.locator(from))).top - MARGIN : (await edgesOf(exampleBar)).bottom;
  const top = Math.max(0, Math.ceil(start));
  const bottom = (await edgesOf(page.locator(to))).bottom + MARGIN;
  for (const words of shows) {
    const edges = await edgesOf(page.getByRole('main').getByText(words).filter({ visible: true }));
    if (edges.top < top || edges.bottom > bottom) throw new Error(`“${words}” is outside the picture`);
  }
  const png = await page.screenshot({ clip: { x: 0, y: top, width: screen.width, height: bottom - top } });
  return sharp(png).png({ colours: COLOURS, dither: 0, compressionLevel: 9 }).toBuffer();
}

const chromium = findChromium();
if (!chromium) throw new Error('The pictures need Chromium. Install it, or name it in BIOLITHIC_CHROMIUM.');

console.error('Making the example, which takes a minute or two …');
const files = temporaryDirectory();
const data = join(files.path, 'example');
const running = startExample(data);
// Also after Ctrl-C.
process.once('SIGINT', running.interrupt).once('exit', files.remove);
try {
  const [, url = ''] = await running.seen(/^Open (http:\S+)\/ /);
  await using browser = await startChromium(chromium);
  for (const [name, picture] of Object.entries(PICTURES)) {
    const file = `docs/pictures/${name}.png`;
    const png = await take(browser, { url, data }, picture).catch((cause: unknown) => {
      throw new Error(`${file} could not be taken`, { cause });
    });
    writeFileSync(new URL(`../../${file}`, import.meta.url), png);
    console.log(`${file}  ${Math.round(png.length / 1000)} KB`);
  }
} finally {
  running.interrupt();
  await running.ended;
}
