// Pages read no more rows as history grows, and do no work for what they do not show. Nothing here is timed.
import { StatementSync } from 'node:sqlite';
import { afterAll, afterEach, beforeAll, expect, jest, test } from '@jest/globals';
import { Commands } from '#http';
import { OfferedTabs } from '#web/site/frame/offered-tabs.ts';
import type { Somebody } from '../../support/person.ts';
import { browserOf } from '../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../support/town-builders.ts';

let town: TownWithYard;

beforeAll(async () => {
  // The index of an ordered column tells times apart only until 2106.
  town = await openTownWithYard({ begins: '2100-03-01T09:00:00.000Z' });
});
afterEach(() => void jest.restoreAllMocks());
afterAll(() => town.close());

/** How often one of a view's tables is asked for a row. */
async function countRowsRead(table: string, act: () => Promise<unknown>): Promise<number> {
  await town.passes({});
  // The first time also fills what is remembered between requests.
  await act();
  const get = jest.spyOn(StatementSync.prototype, 'get');
  await act();
  const statements = get.mock.contexts as StatementSync[];
  get.mockRestore();
  return statements.filter(({ sourceSQL }) => sourceSQL.includes(`FROM "${table}" `)).length;
}

async function opens({ id }: Somebody, path: string): Promise<string> {
  await town.passes({});
  const { status, text } = await (await browserOf(town.service, id)).open(path);
  expect(status).toBe(200);
  return text;
}

async function repeat(times: number, act: () => Promise<unknown>): Promise<void> {
  for (let n = 0; n < times; n += 1) await act();
}

test('a party’s page reads neither other parties’ handovers nor its own lots', async () => {
  const { kim, rana, zara, meridian, makes, does } = town;
  const material = await town.material();
  const unused = await town.party('external', 'Unused');
  await repeat(8, async () => {
    const offer = { to: meridian, passes: 'ownership-and-custody' };
    const offers = `POST /lots/${await town.lot(material, 10)}/offers`;
    await does(rana, `${offers}/${await makes(kim, offers, offer)}/acceptance`);
  });
  expect(await countRowsRead('transfer', () => opens(zara, `/parties/${unused}`))).toBe(0);
  expect(await countRowsRead('transfer', () => opens(zara, `/parties/${unused}/retirement`))).toBe(0);
  expect(await countRowsRead('lot', () => opens(rana, `/parties/${meridian}`))).toBe(1);
  expect(await opens(rana, `/parties/${meridian}`)).toContain('Meridian holds 80 kg');
});

test('the totals count blocked offers without reading them', async () => {
  const { kim, meridian, reads } = town;
  const material = await town.material();
  const lot = await town.lot(material, 10);
  await town.enacts('ours', [{ kind: 'untouchable', id: 'stays', materials: [material], parties: 'all-external' }]);
  const offers = () =>
    town.refuses('DeniedByProtocol', kim, `POST /lots/${lot}/offers`, { to: meridian, passes: 'custody' });
  await offers();
  const earlier = await town.passes({ days: 40 });
  await repeat(2, offers);
  expect(await countRowsRead('deniedOffer', () => reads(kim, '/series?measure=blockedOffers'))).toBe(0);
  expect(await reads(kim, '/dashboard')).toMatchObject({ blockedOffers: { count: 3 } });
  expect(await reads(kim, `/dashboard?asOf=${earlier}`)).toMatchObject({ blockedOffers: { count: 1 } });
});

test('old holds are not read, nor are the lots that were moved under them', async () => {
  const { kim, community, makes, does, reads } = town;
  const material = await town.material();
  async function holdAndRescue(name: string) {
    const place = await makes(kim, 'POST /places', { name, party: community });
    const lot = await town.lot(material, 10, { location: name });
    const incident = await makes(kim, 'POST /incidents', { site: place, kind: 'break-in' });
    const hold = await makes(kim, `POST /incidents/${incident}/holds`, { hours: 72 });
    await does(kim, `POST /lots/${lot}/moves`, { place: town.place });
    return { hold, lot };
  }
  for (const name of ['North shed', 'South shed']) await holdAndRescue(name);
  await town.passes({ days: 31 });
  const { hold, lot } = await holdAndRescue('East shed');
  const further = await makes(kim, 'POST /places', { name: 'Cellar', party: community });
  await does(kim, `POST /lots/${lot}/moves`, { place: further });
  for (const path of ['/lots', '/defence']) expect(await countRowsRead('hold', () => opens(kim, path))).toBe(1);
  expect(await countRowsRead('moved', () => reads(kim, `/holds/${hold}`))).toBe(1);
  expect(JSON.stringify(await reads(kim, `/holds/${hold}`))).toContain(lot);
});

test('Today reads only the last comment of a discussion that is over', async () => {
  const { oren, iva, makes, does } = town;
  const text = { title: 'A roof for the shed', prose: 'In May.', measure: { kind: 'resolution' } };
  const at = `/proposals/${await makes(oren, 'POST /proposals', text)}`;
  await does(oren, `POST ${at}/submission`);
  await does(town.zara, `POST ${at}/admission`);
  const comments = () => does(iva, `POST ${at}/comments`, { text: 'Who pays?' });
  await repeat(6, comments);
  await town.passes({ days: 4 });
  expect(await countRowsRead('comment', () => opens(oren, '/'))).toBe(1);
  await repeat(2, comments);
  expect(await opens(oren, '/')).toContain('2 recent comments on your proposal');
});

test('tabs are worked out once for a page, and not for a redirect or a spreadsheet', async () => {
  const browser = await browserOf(town.service, town.zara.id);
  const party = await town.party('external', 'Glasworks');
  const list = jest.spyOn(OfferedTabs.prototype, 'list');
  expect((await browser.send(`/parties/${party}/name`, { name: 'Glassworks' })).status).toBe(303);
  expect((await browser.open('/parties.csv')).html).toContain('Glassworks');
  expect(list).toHaveBeenCalledTimes(0);
  await browser.open('/parties');
  expect(list).toHaveBeenCalledTimes(1);
});

test('once somebody else has voted, the proposer’s page does not try to take the vote back', async () => {
  const at = `/proposals/${await town.proposal('roof', [])}`;
  await town.passes({ days: 3 });
  const ballot = { choice: 'yes' };
  await town.does(town.oren, `PUT ${at}/ballot`, ballot);
  expect(await opens(town.oren, at)).toContain('Take the vote back');
  await town.does(town.iva, `PUT ${at}/ballot`, ballot);
  const dryRun = jest.spyOn(Commands.prototype, 'previewRejection');
  expect(await opens(town.oren, at)).not.toContain('Take the vote back');
  expect(dryRun).toHaveBeenCalledTimes(0);
});
