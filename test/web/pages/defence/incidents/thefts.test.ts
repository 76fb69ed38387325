// A theft belongs to its incident, whose amounts follow the books.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import type { Somebody } from '../../../../support/person.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

let town: TownWithYard;
let kim: Browser, mara: Browser;
let material: string;

beforeAll(async () => {
  town = await openTownWithYard();
  const signIn = ({ id }: Somebody) => browserOf(town.service, id);
  [kim, mara] = [await signIn(town.kim), await signIn(town.mara)];
  material = await town.material('Compost');
});
afterAll(() => town.close());

async function breakIn(name: string) {
  const site = await town.makes(town.kim, 'POST /places', { name, party: town.community });
  const incident = await town.makes(town.mara, 'POST /incidents', { site, kind: 'break-in' });
  return { incident, path: `/incidents/${incident}` };
}

/** Books a theft through the API, and returns the stolen lot with the position of its booking. */
async function steal(from: string, amount: number) {
  const body = { cause: 'taken', quantity: kg(amount), reason: 'Gone.' };
  const { id = from, position } = (await town.tries(town.kim, `POST /lots/${from}/write-offs`, body)).body;
  return { lot: String(id), entry: position };
}

const recover = (lot: string, amount: number) =>
  town.tries(town.kim, `POST /lots/${lot}/recoveries`, { quantity: kg(amount) });
const refusalOf = async (...request: Parameters<TownWithYard['tries']>) => (await town.tries(...request)).body['name'];

/** How much of each theft was taken, and how much is missing. */
async function lossesOf(path: string) {
  const { thefts } = await town.reads<{ thefts: Record<'taken' | 'missing', { amount: string }>[] }>(town.mara, path);
  return thefts.map(({ taken, missing }) => [Number(taken.amount), Number(missing.amount)]);
}

test('a keeper books a theft from its incident, once even after a double tap, and closing shows it', async () => {
  const { incident, path } = await breakIn('Shed');
  const lot = await town.lot(material, 500);
  expect((await kim.open(`/thefts/new?incident=${incident}`)).html).toContain(
    `/thefts/new/${lot}?incident=${incident}`,
  );
  const filled = { amount: '200', reason: 'Ten sacks are gone.', incident, 'idempotency-key': crypto.randomUUID() };
  expect((await kim.send(`/thefts/new/${lot}`, { ...filled, amount: '600' })).html).toContain('Ten sacks are gone.');
  for (const _ of [1, 2]) expect((await kim.send(`/thefts/new/${lot}`, filled)).location).toBe(`${path}#losses`);
  expect(await lossesOf(path)).toEqual([[200, 200]]);
  expect((await kim.open(`${path}/closure`)).text).toMatch(/Do not book them again\. Still missing: 200 kg of compost/);
  await kim.send(`${path}/closure`, { cause: 'A cut lock.', lost: 'Ten sacks.' });
  expect((await kim.open(path)).text).not.toContain('write them off');
});

test('other members are led to a report, and outsiders learn nothing', async () => {
  const { incident } = await breakIn('Barn');
  expect((await mara.open('/defence')).html).toContain('href="/thefts/new"');
  expect((await mara.open('/thefts/new')).location).toBe('/sabotage/new?stolen');
  const { location } = await mara.open(`/thefts/new?incident=${incident}`);
  expect((await mara.open(location ?? '')).text).toMatch(
    /Break-in at Barn.*A keeper can then book the theft.*nobody is alerted/,
  );
  const rana = await browserOf(town.service, town.rana.id);
  for (const page of [`/thefts/new?incident=${incident}`, location ?? ''])
    expect((await rana.open(page)).text).not.toContain('Barn');
});

test('a theft is added and removed also after closing, and belongs to one incident at a time', async () => {
  const [wrong, right] = [await breakIn('Loft'), await breakIn('Cellar')];
  await town.does(town.kim, `POST ${right.path}/closure`, { cause: 'A cut lock.' });
  const heap = await town.lot(material, 500);
  const { lot } = await steal(heap, 70);
  expect(await refusalOf(town.kim, `POST ${wrong.path}/thefts`, { lot: heap })).toBe('NothingStolen');
  expect(await refusalOf(town.mara, `POST ${wrong.path}/thefts`, { lot })).toBe('MayNotLinkThefts');
  await town.does(town.zara, `POST ${wrong.path}/thefts`, { lot });
  expect(await refusalOf(town.kim, `POST ${right.path}/thefts`, { lot })).toBe('TheftLinkedAlready');
  expect(await refusalOf(town.kim, `DELETE ${right.path}/thefts/${lot}`)).toBe('TheftNotLinked');
  await kim.send(`${wrong.path}/thefts/${lot}/removal`);
  expect((await kim.open(`/thefts/new?incident=${right.incident}`)).text).toContain('booked already? 70 kg of compost');
  await kim.send(`${right.path}/thefts/${lot}/addition`);
  expect([await lossesOf(wrong.path), await lossesOf(right.path)]).toEqual([[], [[70, 70]]]);
});

test('the amounts follow corrections and recoveries, and a theft that is struck out is gone', async () => {
  const { path } = await breakIn('Silo');
  const { lot, entry } = await steal(await town.lot(material, 500), 200);
  await town.does(town.kim, `POST ${path}/thefts`, { lot });
  const correct = (body: object) =>
    town.does(town.kim, `POST /lots/${lot}/corrections`, { reason: 'Miscounted.', ...body });
  await correct({ entry, quantity: kg(180) });
  const { position } = (await recover(lot, 100)).body;
  expect(await lossesOf(path)).toEqual([[180, 80]]);
  await correct({ entry: position, quantity: kg(90) });
  expect((await mara.open(path)).text).toContain('Still missing: 90 kg of compost Stolen: 180 kg. Recovered: 90 kg.');
  await correct({ entry: position });
  await correct({ entry });
  expect(await lossesOf(path)).toEqual([]);
});

test('what came back and is stolen again counts for the second incident alone', async () => {
  const [first, second] = [await breakIn('Gate'), await breakIn('Dock')];
  const { lot } = await steal(await town.lot(material, 500), 200);
  await town.does(town.kim, `POST ${first.path}/thefts`, { lot });
  await recover(lot, 100);
  expect((await steal(lot, 100)).lot).toBe(lot);
  await town.does(town.kim, `POST ${second.path}/thefts`, { lot });
  expect([await lossesOf(first.path), await lossesOf(second.path)]).toEqual([[[200, 100]], [[100, 100]]]);
  await recover(lot, 130);
  expect([await lossesOf(first.path), await lossesOf(second.path)]).toEqual([[[200, 70]], [[100, 0]]]);
});

test('the incidents agree with the books if a theft is corrected to less than had come back', async () => {
  const { path } = await breakIn('Quay');
  const { lot, entry } = await steal(await town.lot(material, 500), 200);
  await recover(lot, 200);
  await steal(lot, 200);
  for (const _ of ['second', 'first']) await town.does(town.kim, `POST ${path}/thefts`, { lot });
  const correction = await town.makes(town.kim, `POST /lots/${lot}/corrections`, { entry, quantity: kg(150) });
  await town.does(town.lee, `POST /corrections/${correction}/confirmation`);
  expect(await lossesOf(path)).toEqual([
    [200, 150],
    [150, 0],
  ]);
  await town.does(town.kim, `DELETE ${path}/thefts/${lot}`);
  expect(await lossesOf(path)).toEqual([]);
});
