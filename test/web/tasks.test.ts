// Today and the JSON of My page list the same tasks.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Task } from '#personal/my-page';
import { browserOf } from '../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
beforeAll(async () => {
  town = await openTownWithYard();
});
afterAll(() => town.close());

test('a vote and a count in the yard are on both lists, the vote first, once and with its deadline', async () => {
  const glass = await town.material();
  const proposal = await town.proposal('lamps-out', []);
  await town.passes({ days: 3 });
  const lot = await town.lot(glass, 50_000);
  const count = await town.makes(town.kim, 'POST /counts', { place: town.place, lots: [{ lot, quantity: kg(1) }] });
  const { lee } = town;
  const head = await town.head();

  const tasks: Task[] = (await lee.reads('/my-page', head)).body.tasks;
  expect(tasks).toMatchObject([
    { kind: 'ballots', urgency: 'high', href: `/proposals/${proposal}`, deadline: town.in({ days: 7 }) },
    { kind: 'counts', urgency: 'normal', href: `/counts/${count}` },
  ]);
  const { html, text } = await (await browserOf(town.service, lee.id)).open('/');
  for (const { title, href } of tasks) {
    expect(text).toContain(title);
    expect(html).toContain(`href="${href}"`);
  }
  const belowHeadline = html.slice(html.indexOf('</h1>')).replace(/<p class="says.*?<\/p>/, '');
  expect(belowHeadline.split('lamps-out')).toHaveLength(2);
  expect((await lee.reads(`/my-page?asOf=${head}`)).body.tasks).toEqual(tasks);
});
