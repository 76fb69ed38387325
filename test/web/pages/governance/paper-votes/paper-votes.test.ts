// A paper vote by pages alone: two stewards open a station, and two officers mark voters and count.
import { createHash, randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';

journey();

let town: TestTown;
let people: Record<'asta' | 'bela' | 'joao' | 'late', Person>;
let at: Record<'zara' | 'oren' | 'asta' | 'bela' | 'joao', Browser>;
/** The addresses of a yes/no vote and of a secret vote between options. */
let ferry: string;
let site: string;
let pia: string;

const read = async (who: Browser, path: string) => (await who.open(path)).text;
const hall = (vote: string) => `${vote}/stations/town-hall`;
const hashOf = (scan: string) => createHash('sha256').update(scan).digest('hex');

async function post({ cookie }: Browser, path: string, body: FormData | URLSearchParams) {
  const headers = { cookie, accept: 'text/html', 'sec-fetch-site': 'same-origin' };
  const response = await fetch(town.zara.url + path, { method: 'POST', redirect: 'manual', headers, body });
  return { status: response.status, html: await response.text() };
}

/** As a browser sends a count: the file comes last, and is empty if none was chosen. */
function counts(who: Browser, path: string, fields: Record<string, string>, scan = '') {
  const body = new FormData();
  for (const [name, value] of Object.entries({ 'idempotency-key': randomUUID(), ...fields })) body.set(name, value);
  body.append('scan', new Blob([scan], { type: 'image/png' }), 'papers.png');
  return post(who, path, body);
}

const hiddenFields = (html: string) =>
  new URLSearchParams(
    [...html.matchAll(/type="hidden" name="(.+?)" value="(.*?)"/g)].map(
      ([, name = '', value = '']): [string, string] => [name, value],
    ),
  );

async function bothMark(vote: string, voter: string) {
  for (const officer of [at.asta, at.bela])
    expect((await officer.send(`${hall(vote)}/voters/${voter}`)).status).toBe(303);
}

async function frozen(draft: object, terms: object = {}): Promise<string> {
  const { body } = await town.oren.posts('/proposals', { prose: 'As told.', ...draft });
  await town.oren.posts(`/proposals/${body.id}/submission`);
  await town.zara.posts(`/proposals/${body.id}/admission`);
  await town.zara.posts(`/proposals/${body.id}/freeze`, terms);
  return `/proposals/${body.id}`;
}

beforeAll(async () => {
  town = await openTown({ rules: { canvass: { days: 2 } } });
  const { zara, oren, iva } = town;
  const asta = await town.member('Asta');
  const bela = await town.member('Bela');
  const joao = await town.member('João Reis');
  const register = await fetch(`${zara.url}/register/imports`, {
    method: 'POST',
    headers: { authorization: `Bearer ${zara.token}`, 'idempotency-key': randomUUID(), 'content-type': 'text/csv' },
    body: 'number,name\n4711,Pia Lind\n',
  });
  const { import: id } = (await register.json()) as { import: string };
  for (const steward of [oren, iva]) await steward.posts(`/register/imports/${id}/confirmation`);
  pia = (await zara.reads('/register/person?number=4711', await town.passes({ days: 1 }))).body.person;
  ferry = await frozen({ title: 'A ferry', measure: { kind: 'resolution' } });
  const options = ['Quay', 'Hill'].map((title) => ({
    option: title.toLowerCase(),
    title,
    prose: title,
    measure: { kind: 'resolution' },
  }));
  site = await frozen({
    title: 'The site',
    privacy: 'secret',
    measure: { kind: 'choose-one', method: 'approval', options },
  });
  people = { asta, bela, joao, late: await town.member('Late') };
  const browsers = Object.entries({ zara, oren, asta, bela, joao }).map(async ([name, one]) => [
    name,
    await browserOf(town.service, one.id),
  ]);
  at = Object.fromEntries(await Promise.all(browsers));
});
afterAll(() => town.close());

describe('a polling station', () => {
  test('is offered to stewards, with only those who may serve as officers', async () => {
    expect((await at.zara.open(ferry)).html).toContain(`href="${ferry}/new-station"`);
    expect(await read(at.asta, ferry)).not.toMatch(/polling station/i);
    expect(await read(at.asta, `${ferry}/new-station`)).toContain('Only a steward can do this');
    expect(await read(at.zara, `${ferry}/new-station`)).toContain(
      'cannot serve. Asta Bela Iva João Reis Late Members without a sign-in are not listed',
    );
  });

  test('opens when a second steward agrees', async () => {
    const { asta, bela } = people;
    for (const vote of [ferry, site]) {
      const named = { name: 'Town hall', [`officers.${asta.id}`]: 'on', [`officers.${bela.id}`]: 'on' };
      expect((await at.zara.send(`${vote}/new-station`, named)).location).toBe(`${vote}/stations`);
      expect(await read(at.zara, `${vote}/stations`)).toContain('A second steward, who is not one of these officers');
      expect((await at.oren.open('/')).html).toContain(`href="${vote}/stations"`);
      expect(await read(at.oren, `${vote}/stations`)).toContain('Zara has named Asta and Bela as its officers. Agree');
      await post(at.oren, hall(vote), hiddenFields((await at.oren.open(`${vote}/stations`)).html));
      expect(await read(at.joao, vote)).toContain('Town hall Officers: Asta and Bela');
    }
  });
});

describe('at the table', () => {
  beforeAll(() => town.passes({ days: 3 }));
  const found = (search: string) => read(at.asta, `${hall(ferry)}?search=${search}`);

  test('an officer finds a voter by part of the name or by number, and is told who cannot vote', async () => {
    expect((await at.asta.open('/')).html).toContain(`href="${hall(ferry)}"`);
    expect(await found('reis+joao')).toContain('João Reis Mark as voted');
    expect(await found('4711')).toContain('Pia Lind Mark as voted');
    expect(await found('late')).toContain('Late Not on the roll');
    expect(await found('bela')).toContain('Bela An officer can be marked only by two other officers');
    expect(await found('9999')).toContain('Nobody matches “9999”');
  });

  test('others see no desk, and the public sees no names', async () => {
    expect(await read(at.joao, `${hall(ferry)}?search=4711`)).not.toContain('Pia');
    expect(await read(at.joao, hall(ferry))).toContain('Only they can mark voters');
    expect(await read(new Browser(town.zara.url), hall(ferry))).not.toMatch(/Asta|Pia/);
  });

  test('a mark waits for the second officer', async () => {
    const awaited = () => read(at.zara, `${ferry}/reminders`);
    expect(await awaited()).toMatch(/7 people have not voted.* Pia Lind Can vote only on paper/);
    await at.asta.send(`${hall(ferry)}/voters/${pia}`, { 'assisted:boolean': 'true' });
    expect(await read(at.asta, hall(ferry))).toContain('Pia Lind You marked them. Waiting for a second officer.');
    expect(await read(at.bela, hall(ferry))).toMatch(/Waiting for you .* Pia Lind Marked by Asta Confirm the mark/);
    await at.bela.send(`${hall(ferry)}/voters/${pia}`);
    expect(await found('4711')).toMatch(/Voters marked: 1 .* Pia Lind Voted here/);
    expect(await awaited()).toMatch(/6 people have not voted(?!.*Pia Lind)/);
    expect(await read(at.bela, hall(ferry))).not.toContain('Waiting for you');
  });

  test('a mark made by mistake is removed by two officers', async () => {
    const removal = `${hall(ferry)}/voters/${town.iva.id}/removal`;
    await bothMark(ferry, town.iva.id);
    await at.bela.send(removal);
    expect(await read(at.asta, hall(ferry))).toContain('Iva Bela says the mark was a mistake Confirm the removal');
    await at.asta.send(removal);
    expect(await found('iva')).toContain('Iva Mark as voted');
  });
});

describe('the count', () => {
  const batch = (vote: string) => `${hall(vote)}/batches/1`;

  beforeAll(async () => {
    for (const voter of [people.joao.id, town.iva.id, town.zara.id, town.oren.id]) {
      await bothMark(ferry, voter);
      await bothMark(site, voter);
    }
    await town.passes({ days: 7 });
  });

  test('is for officers, and needs whole numbers and a scan', async () => {
    expect((await at.asta.open(hall(ferry))).html).toContain(`href="${batch(ferry)}"`);
    expect(await read(at.zara, batch(ferry))).toContain('not a polling officer here');
    expect((await counts(at.asta, batch(ferry), { 'papers.yes': '2.5' })).html).toContain(
      'Yes</a>: Enter a whole number.',
    );
    expect((await counts(at.asta, batch(ferry), { 'papers.yes': '4' })).html).toContain('papers</a>: Fill this in.');
  });

  test('comes back with its figures and its scan when it is refused', async () => {
    const { html } = await counts(at.asta, batch(ferry), { 'papers.yes': '40', 'papers.no': '1' }, 'photo');
    expect(html).toContain('more papers than people marked');
    expect(html).toContain('value="40"');
    expect(hiddenFields(html).get('scan')).toBe(hashOf('photo'));
    const mended = { 'papers.yes': '4', 'papers.no': '1', scan: hashOf('photo') };
    expect((await counts(at.asta, batch(ferry), mended)).status).toBe(303);
  });

  test('is hidden from the second officer, and both are told when their counts differ', async () => {
    expect(await read(at.bela, hall(ferry))).toContain('without asking for their figures. Count this batch');
    expect((await at.bela.open(batch(ferry))).html).not.toMatch(/value="4"|type="file"/);
    await counts(at.bela, batch(ferry), { 'papers.yes': '3', 'papers.no': '2' });
    for (const officer of [at.asta, at.bela])
      expect(await read(officer, hall(ferry))).toContain('The counts by Asta and Bela do not match');
    await counts(at.bela, batch(ferry), { 'papers.yes': '4', 'papers.no': '1', invalid: '0' });
    expect(await read(at.joao, hall(ferry))).toContain('Batch 1 No 1 Yes 4 Papers in all 5 Counted by Asta and Bela.');
  });

  test('can be corrected by two officers, and ended when nothing is left open', async () => {
    const correction = { 'papers.yes': '4', invalid: '1', reason: 'One was torn.' };
    await counts(at.bela, `${batch(ferry)}/correction`, correction);
    expect(await read(at.asta, hall(ferry))).toContain('Bela has entered a correction');
    expect(await read(at.asta, `${ferry}/canvass/closure`)).toContain('cannot be closed early yet');
    await counts(at.asta, `${batch(ferry)}/correction`, correction);
    expect(await read(at.asta, hall(ferry))).toMatch(/Yes 4 Invalid 1 .* “One was torn\.” .* End the count/);
    expect((await at.asta.send(`${ferry}/canvass/closure`)).location).toBe(ferry);
    const { body } = await town.zara.reads(ferry, await town.passes({ minutes: 1 }));
    expect(body.certificate).toMatchObject({ yes: 4, no: 0 });
  });

  test('for a vote between options is entered by piles, and a secret vote publishes neither scan nor figures', async () => {
    const piles = {
      'pile.0.options.quay': 'on',
      'pile.0.papers': '2',
      'pile.1.options.quay': 'on',
      'pile.1.options.hill': 'on',
      'pile.1.papers': '1',
      'pile.2.papers': '',
      'papers.none': '1',
    };
    const more = await counts(at.asta, batch(site), { ...piles, 'more-piles': 'yes' });
    expect(more.html).toMatch(/name="pile.1.options.hill" checked.*Pile 6/);
    const unticked = await counts(at.asta, batch(site), { ...piles, 'pile.2.papers': '1' });
    expect(unticked.html).toContain('Pile 3</a>: Fill this in.');
    await counts(at.asta, batch(site), piles, 'secret papers');
    await counts(at.bela, batch(site), piles, 'another photo');
    expect(await read(at.joao, hall(site))).toContain(
      'Batch 1 Papers in all 4 Counted by Asta and Bela. The vote is secret',
    );
    expect((await town.zara.reads(`/evidence/${hashOf('secret papers')}`)).status).toBe(404);
    const { body } = await town.zara.reads(site, await town.passes({ days: 2 }));
    expect(body.certificate.election).toMatchObject({ options: ['quay', 'hill'], approvals: [3, 1] });
  });
});

test('a vote that was called with paper votes keeps them when the charter drops them', async () => {
  const { zara, oren, iva } = town;
  const resolution = { title: 'A bridge', measure: { kind: 'resolution' } };
  const before = await frozen(resolution, { closesAt: town.in({ days: 35 }) });
  const change = await frozen({
    title: 'No papers',
    writtenAgainst: 1,
    measure: { kind: 'change-rules', rules: { canvass: { days: 0 } } },
  });
  await town.passes({ days: 3 });
  for (const one of [zara, oren, iva, ...Object.values(people)]) await one.puts(`${change}/ballot`, { choice: 'yes' });
  expect((await zara.reads(change, await town.passes({ days: 7 }))).body).toMatchObject({ state: 'enacted' });
  const since = await frozen(resolution);
  const steward = await browserOf(town.service, zara.id);
  expect((await steward.open(`${since}/stations`)).html).not.toContain('/new-station"');
  expect((await steward.open(`${before}/stations`)).html).toContain(`href="${before}/new-station"`);
});
