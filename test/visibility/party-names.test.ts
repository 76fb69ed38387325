// A neighbour is entered as a buyer, and her name is corrected. Visitors and other buyers look for it everywhere.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../support/journey.ts';
import type { Somebody } from '../support/person.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { bearer } from '../support/sse.ts';
import { kg, openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

journey();

const FORMER = 'Quispe';
const PRESENT = 'Corner Shop';
const publicity = { totals: true, outflows: true, pictures: false };

let town: TownWithYard;
let party: string, lot: string, tin: string, story: string, ally: string;
/** A position at which the party had its former name. */
let earlier: number;

beforeAll(async () => {
  town = await openTownWithYard({ rules: { privateDecisions: false, publicity: { ...publicity, names: false } } });
  const { zara, kim, does, makes } = town;
  tin = await town.material('Tin');
  await town.enacts('tin-stays', [{ kind: 'untouchable', id: 'c', materials: [tin], parties: 'all-external' }]);
  party = await town.party('external', `Rosa ${FORMER}`);
  lot = await town.lot(await town.material(), 10);
  await does(kim, 'POST /sales', { to: party, lines: [{ lot }] });
  const rosa = await town.representative(party, 'Rosa');
  await town.tries(rosa, 'POST /requests', { party, material: tin, quantity: kg(5), purpose: 'Cans' });
  const { rows } = await town.reads<{ rows: [{ key: string }] }>(rosa, '/refused-requests');
  earlier = await town.head();
  const quote = { kind: 'refusal', subject: rows[0].key, position: earlier };
  story = `/stories/${await makes(zara, 'POST /stories', { title: 'Our tin', text: 'It stays.', quote })}`;
  await does(zara, `POST ${story}/publication`);
  await does(zara, `PUT /parties/${party}/name`, { name: PRESENT });
  ally = await town.callsVote({ title: 'An ally', measure: { kind: 'ally-party', party } });
  await town.passes({ days: 3 });
  for (const founder of town.founders) await does(founder, `PUT /proposals/${ally}/ballot`, { choice: 'yes' });
  await town.passes({ days: 7 });
});
afterAll(() => town.close());

/** The paths at which the reader finds the words, as a program or on a page, now or in the past. */
async function listPathsWith(words: string, reader: Somebody): Promise<string[]> {
  await town.passes({});
  const paths = [
    '/parties',
    '/parties.csv',
    `/parties/${party}`,
    '/parties?search=Rosa',
    '/search?q=Rosa',
    '/search?q=corner',
    '/events',
    '/record',
    `/record?about=${party}`,
    `/lots/${lot}`,
    '/lots',
    '/dashboard',
    '/stories.atom',
    story,
    `/proposals/${ally}`,
    `/case-files/vote/${ally}`,
    '/protocols/tin-stays',
    '/proposals/new?kind=expel-party',
  ];
  const found = new Set<string>();
  for (const path of paths)
    for (const address of [path, `${path}${path.includes('?') ? '&' : '?'}asOf=${earlier}`])
      for (const accept of ['*/*', 'text/html']) {
        const response = await fetch(town.url + address, { headers: { ...bearer(reader), accept } });
        expect([address, response.status < 500]).toEqual([address, true]);
        if ((await response.text()).replaceAll(/<\/?(mark|b)>/g, '').includes(words)) found.add(path);
      }
  return [...found];
}

test('with names unpublished, neither a visitor nor another buyer finds either name, and a member finds both', async () => {
  for (const name of [FORMER, PRESENT]) {
    for (const reader of [town.anybody, town.rana]) expect(await listPathsWith(name, reader)).toEqual([]);
    expect(await listPathsWith(name, town.mara)).toEqual(expect.arrayContaining(['/parties', '/events', '/record']));
  }
});

test('pages call it an outside party, and do not claim that there is none', async () => {
  const visitor = new Browser(town.url);
  expect((await visitor.open('/record')).text).toContain('An outside party became an ally.');
  expect((await visitor.open('/parties')).text).toMatch(/^(?!.*deals with us).*Only members can see everybody/);
  const { text } = await (await browserOf(town.service, town.rana.id)).open('/parties');
  expect(text).toMatch(/Meridian.*Our facilities Loom/);
});

test('somebody who is invited to act for it reads its name before she has an account', async () => {
  const terms = { scope: ['transfers'], until: town.in({ days: 30 }) };
  const { body } = await town.zara.posts(`/parties/${party}/invitations`, terms);
  await town.passes({});
  expect((await new Browser(town.url).open(`/join/${body.invitation}`)).text).toContain(PRESENT);
});

test('once names are published, a visitor finds the present name and never the former one', async () => {
  await town.decides({ kind: 'change-rules', rules: { publicity: { ...publicity, names: true } } });
  expect(await listPathsWith(PRESENT, town.anybody)).toEqual(
    expect.arrayContaining(['/parties', '/parties.csv', `/parties/${party}`, '/search?q=corner', '/record', story]),
  );
  expect(await listPathsWith(FORMER, town.anybody)).toEqual([]);
  expect((await new Browser(town.url).open('/search?q=Rosa')).html).not.toContain(party);
});
