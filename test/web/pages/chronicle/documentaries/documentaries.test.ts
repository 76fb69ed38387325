// Documentaries over HTTP: a steward compiles one, a visitor downloads it, and the command line checks it.
import { randomUUID } from 'node:crypto';
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { unzipSync } from 'fflate';
import { checkBundle, filesInZip } from '#chronicle/documentaries/bundle';
import { documentaryStream } from '#chronicle/documentaries/documentary.events.ts';
import { maySee } from '#kernel';
import { parsePublicKey } from '#history/proofs';
import { catalogue } from '#registry.ts';
import { biolithic } from '../../../../cli/biolithic.ts';
import { download, openTownWithStory, unpack, type TownWithStory } from '../../../../chronicle/documentaries/town.ts';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { temporaryDirectory } from '../../../../support/temporary.ts';
import { kg } from '../../../../support/town-builders.ts';
import { VISITOR } from '../../../../support/visitor.ts';

journey();

const YEAR = { from: '2147-01-01', to: '2147-12-31' };
const scratch = temporaryDirectory();
let town: TownWithStory;
let zara: Browser, visitor: Browser;
let key: string, second: string, path: string;

beforeAll(async () => {
  town = await openTownWithStory();
  [zara, visitor] = [await browserOf(town.service, town.zara.id), new Browser(town.service.url)];
  ({ key } = await town.reads<{ key: string }>(town.zara, '/record/key'));
  second = await town.drafts('<script>alert(1)</script>', 'How it began. <img src=x onerror=alert(1)>');
  await town.publishes(second);
  await town.drafts('Unfinished thoughts', 'Not for anybody yet.');
});
afterAll(async () => {
  scratch.remove();
  await town.close();
});

const zipOf = (address: string, headers = {}) => download(town.service.url + address, headers);

/** The text files of a download, by path. */
async function textsOf(address: string, headers = {}): Promise<Record<string, string>> {
  const files = Object.entries(unzipSync(await zipOf(address, headers)));
  return Object.fromEntries(files.map(([name, bytes]) => [name, Buffer.from(bytes).toString()]));
}

const pagesIn = (files: Record<string, string>): string =>
  Object.entries(files)
    .flatMap(([name, text]) => (name.endsWith('.html') ? [text] : []))
    .join();

const publishes = async (contents: object) =>
  `/documentaries/${await town.makes(town.zara, 'POST /documentaries', { title: 'Report', ...contents })}`;

test('a member who may not compile one is told who can', async () => {
  const { text, html } = await (await browserOf(town.service, town.mara.id)).open('/documentaries');
  expect(text).toContain('Zara');
  expect(html).not.toContain('/documentaries/new');
});

test('a steward ticks published stories and numbers them, and a mistake keeps what was typed', async () => {
  expect((await zara.open('/documentaries/new')).text).not.toContain('Unfinished thoughts');
  const typed = {
    title: 'Our first year',
    introduction: 'For our <b>funders</b>.',
    [`stories.${town.story}`]: 'on',
    [`place.${town.story}`]: '7',
    [`stories.${second}`]: 'on',
    [`place.${second}`]: '2',
  };
  const refused = await zara.send('/documentaries/new', { ...typed, from: YEAR.from });
  expect(refused.text).toContain('needs a first day, and a last day');
  expect(refused.html).toContain('value="7"');
  expect((await zara.send('/documentaries/new', { ...typed, ...YEAR, to: '2147-02-30' })).status).toBe(400);

  path = (await zara.send('/documentaries/new', { ...typed, ...YEAR })).location as string;
  expect((await visitor.open('/documentaries')).text).toContain('2 chapters · 1 January 2147 to 31 December 2147');
  expect((await visitor.open(path)).text).toMatch(/Download the.*<b>funders<\/b>.*1 <script>.*2 The copper stays/);
  expect((await visitor.open(path)).text).toMatch(
    /How to open and check a copy.*biolithic verify documentary PATH --key KEY/,
  );
});

test('the report has the decisions and tonnage of its period, and of no other', async () => {
  const { text } = await visitor.open(`${path}/report`);
  expect(text).toContain('The period is not over.');
  expect(text).toContain('3 yes, 0 no and 0 abstaining, with 6 on the roll. It passed. Status: In force.');
  expect(text).toMatch(/In 2147 we reclaimed 1,200 kg.*Refused 1 time 1 siphon attempt/);
  expect(text).toContain('+ Taken in = Stock at the end Copper (kg) 0 1,200 1,200');
  expect(text).toMatch(/Kilograms by month.*Protocol status.*keep-copper.*Refused: 1.*How this is counted/);

  const between = await visitor.open(`${await publishes({ from: '2147-03-02', to: '2147-03-03' })}/report`);
  expect(between.text).toContain('Stock at the start = Stock at the end Copper (kg) 1,200 1,200');
  expect(between.text).toContain('No vote was decided in this period.');
  const before = await textsOf(`${await publishes({ from: '2146-01-01', to: '2146-12-31' })}/zip`);
  expect(before['report.html']).toContain('In 2146 we took in <b>no material</b>.');
});

test('a steward gets the same download as a visitor, and what authors wrote stays plain text', async () => {
  const files = await textsOf(`${path}/zip`);
  expect(await textsOf(`${path}/zip`, { authorization: `Bearer ${town.zara.token}` })).toEqual(files);
  expect(files['chapter-2.html']).toContain(`src="media/${town.picture}.jpg"`);
  expect(files).toHaveProperty([`media/${town.picture}.jpg`]);
  expect(pagesIn(files)).not.toMatch(/Unfinished thoughts|East yard|\bKim\b/);
  expect(files['chapter-1.html']).toContain('How it began.');
  expect(pagesIn(files)).not.toMatch(/<script|<img src=x|<form|(href|src)="\//);
});

test('a download that has ended or was broken off makes room for the next', async () => {
  const url = `${town.service.url}${path}/zip`;
  for (let n = 0; n < 5; n++) {
    await fetch(url, { method: 'HEAD' });
    await (await fetch(url)).body?.cancel();
  }
  expect(await textsOf(`${path}/zip`)).toHaveProperty(['index.html']);
});

test('it proves public entries only', async () => {
  const zip = join(scratch.path, 'proven.zip');
  writeFileSync(zip, await zipOf(`${path}/zip`));
  const checked = await checkBundle(await filesInZip(zip), parsePublicKey(key), catalogue);
  const events = 'events' in checked ? checked.events : [];
  expect(events.map(({ type }) => type)).toEqual([
    'ProposalCertified',
    'ProtocolEnacted',
    'StoryPublished',
    'StoryPublished',
  ]);
  expect(events.filter((event) => !maySee(VISITOR, catalogue.audienceOf(event)))).toEqual([]);
});

test('the command line accepts the zip, and names the page that was changed in the folder', async () => {
  const zip = join(scratch.path, 'year.zip');
  const folder = join(scratch.path, 'year');
  const bytes = await zipOf(`${path}/zip`);
  writeFileSync(zip, bytes);
  const genuine = await biolithic('verify', 'documentary', zip, `--key=${key}`);
  expect(genuine).toMatchObject({ code: 0, stdout: expect.stringContaining('The documentary is genuine.') });
  expect(genuine.stdout).toMatch(
    /Proven entries\n.* It passed\.[^]*Signed figures\n[^]*Taken in: 1,200 kg[^]*Not shown/,
  );

  unpack(bytes, folder);
  writeFileSync(join(folder, 'report.html'), '12,000 kg');
  const altered = await biolithic('verify', 'documentary', folder, `--key=${key}`);
  expect(altered).toMatchObject({ code: 1, stdout: '', stderr: expect.stringContaining('changed: report.html') });
});

/** Appends a `DocumentaryPublished` exactly as some version stored it, and gives the documentary's path. */
async function restores(sample: string): Promise<string> {
  const stored = readFileSync(
    new URL(`../../../../chronicle/documentaries/samples/${sample}.json`, import.meta.url),
    'utf8',
  );
  const event = JSON.parse(stored) as { type: string; data: { documentary: string } };
  await town.service.service.stores.log.append({
    stream: documentaryStream(event.data.documentary),
    expected: 'none',
    events: [event],
    guards: [],
    commandId: randomUUID(),
    attempt: 0,
    metadata: { actor: town.zara.id },
  });
  return `/documentaries/${event.data.documentary}`;
}

async function signedIntakeOf(documentary: string): Promise<string | undefined> {
  const record = (await textsOf(`${documentary}/zip`))['proof/record.json'];
  return /Taken in: ([^"]+)/.exec(record ?? '')?.[1];
}

test('a report counts a late load on its day, and no published report changes afterwards', async () => {
  const march = { from: '2147-03-01', to: '2147-03-31' };
  const running = await publishes(march);
  await town.lot(town.copper, '20000.125');
  await town.passes({ days: 31 });
  const late = await town.makes(town.kim, 'POST /intakes', {
    material: town.copper,
    quantity: kg(500),
    owner: town.community,
    custodian: town.community,
    place: town.place,
    provenance: 'Door to door',
    occurredAt: '2147-03-20T12:00:00Z',
  });
  const old = await restores('published-before-dashboards');
  const recent = await restores('published');
  await town.does(town.kim, `POST /lots/${late}/corrections`, { quantity: kg(400) });
  for (const one of [old, recent]) await town.does(town.zara, `PUT ${one}`, { title: 'A better title', ...march });
  const corrected = await publishes(march);

  const intakes = [];
  for (const one of [running, old, recent, corrected]) intakes.push(await signedIntakeOf(one));
  expect(intakes).toEqual(['21,200.125 kg', '21,200.125 kg', '21,700.125 kg', '21,600.125 kg']);
  expect((await visitor.open(`${recent}/report`)).text).toMatch(
    /as the record had them on \d+ April.*Taken in 21\.7 t/,
  );
  const oldPage = (await textsOf(`${old}/zip`))['report.html'];
  expect(oldPage).toMatch(/>21\.2.t<.*on which it was recorded/);
  expect(oldPage).not.toContain('<svg');
});

test('a withdrawn picture and totals that are no longer public are gone, from past moments too', async () => {
  const before = await town.head();
  const { withdrawal } = await town.reads<{ withdrawal: string }>(town.zara, `/media/${town.picture}`);
  await town.does(town.mara, `POST ${new URL(withdrawal).pathname}`, {});
  await town.decides({ kind: 'change-rules', rules: { publicity: { pictures: true } } });
  for (const moment of ['', `?asOf=${before}`]) {
    const files = await textsOf(`${path}/zip${moment}`);
    expect(Object.keys(files).filter((name) => name.startsWith('media/'))).toEqual([]);
    expect(files['report.html']).toContain('has not made its totals public');
    expect(pagesIn(files) + files['proof/record.json']).not.toMatch(
      /carry a bale|1,200|21,200|21\.2.t|Kilograms by|Tonnes by|1\.2 tonnes/,
    );
  }
});

test('a steward changes and then withdraws it, which also applies to past moments', async () => {
  expect((await zara.open(`${path}/change`)).text).toMatch(/<script>.*The copper stays/);
  const changed = await zara.send(`${path}/change`, { title: 'Shorter', [`stories.${second}`]: 'on' });
  expect(changed.location).toBe(path);
  expect(Object.keys(await textsOf(`${path}/zip`)).filter((name) => name.endsWith('.html'))).toEqual([
    'index.html',
    'chapter-1.html',
    'check.html',
  ]);
  const before = await town.head();
  expect((await zara.send(`${path}/withdrawal`)).location).toBe('/documentaries');
  for (const gone of [path, `${path}/report`, `${path}/zip`])
    expect((await visitor.open(`${gone}?asOf=${before}`)).status).toBe(404);
  expect((await visitor.open(`/documentaries?asOf=${before}`)).text).not.toContain('Shorter');
});
