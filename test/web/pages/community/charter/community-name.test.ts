// A charter vote changes the community's name.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { verifyCaseFile } from '#history/case-files';
import { catalogue } from '#registry.ts';
import { keyShownTo } from '../../../../support/case-file.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { openTown } from '../../../../support/town-builders.ts';
import type { TestTown } from '../../../../support/town.ts';

let town: TestTown;
let zara: Browser;
beforeAll(async () => {
  town = await openTown();
  zara = await browserOf(town.service, town.zara.id);
});
afterAll(() => town.close());

const renaming = (name: string) => ({ kind: 'rename-community', name });
const nameNow = async () => (await town.reads(town.anybody, '/community'))['name'];

test('the charter’s page leads to a form that starts with the name, and refuses to keep it', async () => {
  const path = '/proposals/new?kind=rename-community';
  expect((await zara.open('/charter')).html).toContain(`href="${path}"`);
  expect((await zara.open(path)).html).toMatch(/name="name"[^>]* value="Rivermouth"/);
  const prose = 'We moved.';
  expect((await zara.send('/proposals', { ...renaming('Rivermouth'), prose })).text).toContain('already its name');
  const { location } = await zara.send('/proposals', { ...renaming('Hilltop'), prose });
  expect((await zara.open(location!)).text).toMatch(/Change our name to “Hilltop”.*will be called “Hilltop”/);
});

test('it is a charter vote: earlier minutes get the new heading, and what was signed still verifies', async () => {
  const meeting = { title: 'First', heldOn: '2020-01-01', agreements: [{ text: 'Soup on Fridays' }] };
  const minutes = `/sessions/${await town.makes(town.zara, 'POST /sessions/past', meeting)}/minutes`;
  const earlier = (await town.decides({ kind: 'resolution' })).page.key;
  const { html: file } = await zara.open(`/case-files/vote/${earlier}`);

  const { page } = await town.decides(renaming('Rivermouth Commons'));
  expect([page.decisionClass, await nameNow()]).toEqual(['charter', 'Rivermouth Commons']);
  expect((await town.zara.reads(minutes, await town.head())).text).toContain('Rivermouth Commons');
  expect((await zara.open('/record')).text).toContain('changed the community’s name to “Rivermouth Commons”');
  const key = await keyShownTo(zara);
  const { html: again } = await zara.open(`/case-files/vote/${earlier}`);
  for (const one of [file, again])
    expect(verifyCaseFile(Buffer.from(one), key, catalogue).summary.findings.votes).toHaveLength(1);
});
