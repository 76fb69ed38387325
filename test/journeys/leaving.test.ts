// What the pages say once somebody has left in the middle of things.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Townsperson } from '../support/person.ts';
import { browserOf, type Browser } from '../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

let town: TownWithYard;
let kim: Browser;
let nils: Townsperson;
let vote = '';
let poll = '';
let lent = '';

const textAt = async (path: string) => (await kim.open(path)).text;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { earlyClose: true, privateDecisions: true, reading: {} } });
  const { does, makes, place } = town;
  [kim, nils] = [await browserOf(town.service, town.kim.id), await town.member('Nils')];
  await does(town.kim, `POST /incidents/plans/${place}`, { contacts: [nils.id, town.mara.id] });
  await town.lot(await town.material('Slate'), 9);
  lent = await town.lot(await town.material('Ladders'), 9);
  const transfer = await makes(town.kim, `POST /lots/${lent}/offers`, { to: nils.id, passes: 'custody', loan: {} });
  await does(nils, `POST /lots/${lent}/offers/${transfer}/acceptance`);
  poll = await makes(town.mara, 'POST /polls', {
    question: 'When?',
    dates: [town.in({ days: 20 }), town.in({ days: 21 })],
  });
  await does(nils, `PUT /polls/${poll}/reply`, { ticked: [0] });
  const lamps = await town.proposal('lamps', []);
  await town.passes({});
  await does(nils, `PUT /proposals/${lamps}/ballot`, { choice: 'no' });
  vote = await town.proposal('benches', []);
  await does(nils, 'POST /membership/resignation');
  await town.passes({ minutes: 1 });
});
afterAll(() => town.close());

test('the count sheet leaves out what they have borrowed, until it is back', async () => {
  const sheet = () => textAt(`/counts/new?place=${town.place}`);
  expect((await sheet()).match(/slate|ladders/gi)).toEqual(['slate']);
  await town.does(town.kim, `POST /loans/${lent}/return`);
  expect(await sheet()).toContain('ladders');
});

test('their own data still says how they voted', async () => {
  const { entries } = await town.reads<{ entries: { type: string }[] }>(nils, '/my-page/data');
  expect(entries.filter(({ type }) => type === 'BallotCast')).toMatchObject([{ data: { choice: 'no' } }]);
});

test('an alarm plan no longer says that they are alerted', async () => {
  expect((await textAt(`/incidents/plans?site=${town.place}`)).match(/Mara|Nils/g)).toEqual(['Mara']);
});

test('their answer to a poll is marked', async () => {
  expect(await textAt(`/polls/${poll}`)).toContain('Nils (no longer a member)');
});

test('a vote that lacks their ballot does not promise to close early', async () => {
  const text = await textAt(`/proposals/${vote}`);
  expect(text).toContain('Somebody left the community without voting');
  expect(text).not.toContain('Once everybody has');
});
