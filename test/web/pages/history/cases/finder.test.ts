// Disputes are found by their subject, only by those who may see them, and never by their statements.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Somebody } from '../../../../support/person.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
let lot: string, ofSale: string, ofLot: string, ofVote: string, title: string;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { contest: { ordinary: { days: 2 } } } });
  const { kim, rana, iva, makes } = town;
  const sold = await town.lot(await town.material('Copper'), 100);
  const transfer = await makes(kim, `POST /lots/${sold}/offers`, {
    to: town.meridian,
    passes: 'ownership-and-custody',
  });
  await town.does(rana, `POST /lots/${sold}/offers/${transfer}/acceptance`);
  ofSale = `/cases/${await makes(rana, 'POST /cases', { lot: sold, transfer, statement: 'A zeppelin.' })}`;
  lot = await town.lot(await town.material('Slate'), 100);
  ofLot = `/cases/${await makes(kim, 'POST /cases', { lot, statement: 'A zeppelin.' })}`;
  const { page } = await town.decides({ kind: 'resolution' }, ['yes', 'yes', 'no']);
  const complaint = { irregularity: 'miscount', affected: 1, remedy: 'recount', reasons: 'A zeppelin.' };
  ofVote = `/proposals/${page.key}/disputes/${await makes(iva, `POST /proposals/${page.key}/disputes`, complaint)}`;
  title = page.title;
  await town.passes({});
});
afterAll(() => town.close());

async function found(reader: Somebody | undefined, words: string): Promise<string[]> {
  const browser = reader ? await browserOf(town.service, reader.id) : new Browser(town.url);
  const { html } = await browser.open(`/search?q=${encodeURIComponent(words)}`);
  return [...html.matchAll(/<li><div><a href="([^"]+)"/g)].map(([, href = '']) => href);
}

test('a member finds a dispute by its material, its buyer, its lot’s number or the title of its vote', async () => {
  expect(await found(town.mara, 'copper')).toContain(ofSale);
  expect(await found(town.mara, 'meridian')).toContain(ofSale);
  expect(await found(town.mara, `Lot ${lot.slice(0, 4)} ${lot.slice(4, 8)}`)).toEqual([`/lots/${lot}`, ofLot]);
  expect(await found(town.mara, title)).toContain(ofVote);
});

test('a search that includes the word “dispute” ranks the dispute first', async () => {
  expect((await found(town.mara, 'the dispute about the copper'))[0]).toBe(ofSale);
});

test('an outside party finds only its own dispute, and a visitor none', async () => {
  const disputesFor = async (reader?: Somebody) =>
    [...(await found(reader, 'copper')), ...(await found(reader, 'slate')), ...(await found(reader, title))].filter(
      (href) => [ofSale, ofLot, ofVote].includes(href),
    );
  expect(await disputesFor(town.rana)).toEqual([ofSale]);
  expect(await disputesFor()).toEqual([]);
});

test('a complaint’s text is not searched, not even for its author', async () => {
  for (const reader of [town.rana, town.kim, town.iva]) expect(await found(reader, 'zeppelin')).toEqual([]);
});
