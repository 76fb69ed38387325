// A protocol has one start on every page, through renewals and amendments.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { browserOf } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

const PROTOCOL = '/protocols/metals';

let town: TownWithYard;
let copper: string, tin: string, copperLot: string, tinLot: string;
let start: string, amended: string;

/** Only a lot that has changed hands shows a timeline. */
async function lotHandedOver(material: string): Promise<string> {
  const lot = `/lots/${await town.lot(material, 1)}`;
  const offer = await town.makes(town.kim, `POST ${lot}/offers`, { to: town.lee.id, passes: 'ownership-and-custody' });
  await town.does(town.lee, `POST ${lot}/offers/${offer}/acceptance`, {});
  return lot;
}

beforeAll(async () => {
  town = await openTownWithYard({ rules: { token: { days: 365 } } });
  [copper, tin] = [await town.material('Copper'), await town.material('Tin')];
  copperLot = await lotHandedOver(copper);
});
afterAll(() => town.close());

const textOf = async (path: string) => (await (await browserOf(town.service, town.mara.id)).open(path)).text;

/** Returns the day on which the text came into force. */
async function enact(...materials: readonly string[]): Promise<string> {
  await town.enacts('metals', [{ kind: 'untouchable', id: 'stay', parties: 'all-external', materials }]);
  const { enactedAt } = (await town.mara.reads(PROTOCOL)).body;
  return new Date(enactedAt).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });
}

async function renew(): Promise<void> {
  const { zara, oren, founders } = town;
  const { id } = (await oren.posts(`${PROTOCOL}/renewal`, { until: town.in({ days: 90 }) })).body;
  await oren.posts(`/proposals/${id}/submission`);
  for (const step of ['admission', 'freeze']) await zara.posts(`/proposals/${id}/${step}`);
  await town.passes({ days: 3 });
  for (const founder of founders) await founder.puts(`/proposals/${id}/ballot`, { choice: 'yes' });
  await town.passes({ days: 7 });
  expect((await town.mara.reads(PROTOCOL)).body.proposal).toBe(id);
}

async function expectEverywhere(said: string): Promise<void> {
  for (const path of ['/search?q=metals', '/?wall', copperLot])
    expect([path, await textOf(path)]).toEqual([path, expect.stringMatching(`since ${said}[. ]`)]);
}

test('a renewal neither moves the start nor counts as an amendment', async () => {
  start = await enact(copper);
  await renew();
  await expectEverywhere(start);
  expect(await textOf(PROTOCOL)).toContain(`In force since ${start}. The members adopted it by 3 to 0 . It ends on`);
  expect(await textOf(PROTOCOL)).toContain('Renewed by the members · in force');
  expect(await textOf('/protocols')).toContain(`Adopted by the members, ${start} 2147, 3 to 0 · Renewed `);
});

test('an amendment is named after the start, also once it has been renewed', async () => {
  tinLot = await lotHandedOver(tin);
  amended = await enact(copper, tin);
  await expectEverywhere(`${start}, amended ${amended}`);
  await renew();
  await expectEverywhere(`${start}, amended ${amended}`);
  expect(await textOf(PROTOCOL)).toMatch(
    new RegExp(`In force since ${start}\\. .* amended it once .* What it says Since ${amended}`),
  );
  expect(await textOf('/protocols')).toContain(`${start} 2147, 3 to 0 · Amended ${amended} · Renewed `);
});

test('a handover was under the protocol only if it covered the material then', async () => {
  expect(await textOf(tinLot)).not.toContain('allowed under');
  expect(await textOf(await lotHandedOver(tin))).toMatch(/allowed under .+metals.+ \(in force from /);
});

test('after a repeal, it starts anew', async () => {
  await town.decides({ kind: 'repeal-protocol', protocol: 'metals' });
  expect(await textOf(PROTOCOL)).toContain(
    `The members adopted it on ${start} by 3 to 0 , and amended it once . Repealed on`,
  );
  const again = await enact(copper);
  await expectEverywhere(again);
  expect(await textOf(PROTOCOL)).toContain(`In force since ${again}.`);
});
