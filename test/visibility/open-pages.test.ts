// Tries every page of the router in the example town, as a visitor and as an outsider. Pages check their readers
// themselves, so one that forgets to would be open to everybody.
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { listRoutes } from '#engine/http/openapi/api-routes.ts';
import { openExample } from '../support/open-example.ts';
import { Browser } from '../support/plain-browser.ts';
import { exportedTo } from '../support/published.ts';
import { startTestService } from '../support/service.ts';

const LISTED = new URL('./open-pages.json', import.meta.url);

let example: Awaited<ReturnType<typeof openExample>>;
/** Some addresses of each page. */
let pages: (readonly [path: string, addresses: string[]])[];

beforeAll(async () => {
  const empty = await startTestService();
  const routes = listRoutes(empty.service.edge.app).filter((one) => one.method === 'get' && one.metadata.forBrowsers);
  await empty.close();
  example = await openExample();
  const { events } = await exportedTo(example, { token: example.tokens['steward']! });
  const all: Record<string, unknown>[] = events.map(({ data, position }) => ({ ...data, position }));
  const fill = (path: string): string[] => {
    const names = path.match(/(?<=\{)\w+/g) ?? [];
    const fitting = all.filter((data) => names.every((name) => ['string', 'number'].includes(typeof data[name])));
    const filled = [...new Set(fitting.map((data) => path.replace(/\{(\w+)\}/g, (_, name) => String(data[name]))))];
    const some = [...new Set([...filled.slice(0, 2), ...filled.slice(-1)])];
    return some.length > 0 ? some : [path.replace(/\{\w+\}/g, randomUUID())];
  };
  pages = routes.map(({ path }) => [path, fill(path)] as const).toSorted(([a], [b]) => (a < b ? -1 : 1));
}, 900_000);
afterAll(() => example.close());

async function sweep(reader: Browser) {
  const seen = [];
  for (const [path, addresses] of pages)
    for (const address of addresses) {
      const { status, location } = await reader.open(address);
      seen.push({ path, address, status, location });
    }
  return seen;
}

test('visitors and outsiders open only the listed pages, and a visitor is never just refused', async () => {
  const visitor = await sweep(new Browser(example.url));
  const outsider = await sweep(new Browser(example.url, { authorization: `Bearer ${example.tokens['outsider']}` }));
  const openTo = (seen: typeof visitor) => [
    ...new Set(seen.filter((one) => one.status === 200).map((one) => one.path)),
  ];
  // A new page that the example has nothing for would otherwise count as closed.
  const isUnreached = (path: string) => outsider.every((one) => one.path !== path || [400, 404].includes(one.status));
  const open = {
    notFoundByOutsider: pages.map(([path]) => path).filter(isUnreached),
    visitor: openTo(visitor),
    outsiderToo: openTo(outsider).filter((one) => !openTo(visitor).includes(one)),
  };
  if (process.env['BIOLITHIC_TEST_RECORD']) writeFileSync(LISTED, `${JSON.stringify(open, undefined, 2)}\n`);
  // If a new page is meant for them, add it to the list. If it was not found, check by hand who can open it.
  expect(open).toEqual(JSON.parse(readFileSync(LISTED, 'utf8')));
  expect(visitor.filter(({ status }) => [401, 403, 429].includes(status) || status >= 500)).toEqual([]);
  expect(outsider.filter(({ status }) => status === 429 || status >= 500)).toEqual([]);
}, 600_000);

test('a visitor is sent to sign in with the whole address to come back to', async () => {
  const address = '/defence?asOf=2147-09-16';
  expect((await new Browser(example.url).open(address)).location).toBe(`/sign-in?to=${encodeURIComponent(address)}`);
});

test('a form, a download and a request with a token are refused, and not sent on', async () => {
  const visitor = new Browser(example.url);
  const program = new Browser(example.url, { authorization: 'Bearer wrong' });
  const replies = [
    await visitor.send('/polls', { question: 'Which lock?' }),
    await visitor.open('/members.csv'),
    await program.open('/defence'),
  ];
  expect(replies.map(({ status }) => status)).toEqual([401, 401, 401]);
});
