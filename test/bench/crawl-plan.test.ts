import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { copyExample } from '../support/example.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { planCrawl, UNREACHABLE } from './crawl-plan.ts';
import { makeUnlistedThings, Site } from './crawl-site.ts';
import { repeatExample } from './repeated.ts';

const directory = temporaryDirectory();
let site: Site;

beforeAll(async () => {
  await copyExample(directory.path);
  site = await Site.start(await repeatExample(join(directory.path, 'example'), 3));
});

afterAll(async () => {
  await site.service.stop();
  directory.remove();
});

test.each([
  ['/incidents?state=closed', 3],
  ['/incidents?state=open', 1],
  ['/sessions?state=convened', 2],
  ['/holds', 3],
  ['/polls', 3 + 1],
])('the history repeats what has ended, and not what is open: %s has %d rows', async (address, count) => {
  expect(await site.read(address)).toHaveProperty('rows.length', count);
});

test('the crawl reaches every GET route of the description, but for those that it names', async () => {
  const { unreached } = await planCrawl(site, await makeUnlistedThings(site), []);
  expect(unreached.toSorted()).toEqual(Object.keys(UNREACHABLE));
});
