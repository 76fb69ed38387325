// A withdrawn story, or version of one, is gone from everything that an outsider can read, at any position.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { unzipSync } from 'fflate';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { until } from '../../../../support/until.ts';
import { addPicture } from '../../../../chronicle/media/pictures.ts';

journey();

const NOBODY = { id: '', token: undefined };
const reason = { reason: 'It gave away an address.' };
let town: TownWithYard;
let path: string, report: string, picture: string;
/** The positions of the story's versions. */
const versions: number[] = [];
const listening = new AbortController();

async function publish(route: string, wording: object, body: object = {}): Promise<void> {
  await town.does(town.zara, `PUT ${path}/draft`, wording);
  const { body: done } = await town.does(town.zara, `POST ${path}/${route}`, body);
  versions.push((done['events'] as { position: number }[])[0]!.position);
}

beforeAll(async () => {
  town = await openTownWithYard();
  // With a listener, the feed serves from its buffer, which was filled before any withdrawal.
  await fetch(`${town.url}/feed`, { signal: listening.signal });
  path = `/stories/${await town.makes(town.zara, 'POST /stories', { title: 'Draft' })}`;
  picture = await addPicture(town.url, town.zara);
  await town.does(town.zara, `POST ${path}/draft/media`, { medium: picture });
  await publish('publication', { title: 'Copper at Millstreet', text: 'It lies in Millstreet.' });
  await publish('corrections', { title: 'Copper', text: 'It lies in Millstreet 2.' }, { note: 'Millstreet is long.' });
  const contents = { title: 'Our year', stories: [path.split('/')[2]] };
  report = `/documentaries/${await town.makes(town.zara, 'POST /documentaries', contents)}`;
  versions.push(await town.head());
  await publish(
    'corrections',
    { title: 'Our Kettles', text: 'Kettles are safe.' },
    { note: 'Kettles need no address.' },
  );
});
afterAll(() => {
  listening.abort();
  return town.close();
});

async function readFeed(after: number): Promise<string> {
  const marker = await town.makes(town.mara, 'POST /gatherings', {
    title: 'A marker',
    where: 'Here',
    startsAt: town.in({ days: 1 }),
    endsAt: town.in({ days: 2 }),
  });
  let text = '';
  for await (const chunk of (await fetch(`${town.url}/feed?after=${after}`)).body!) {
    text += Buffer.from(chunk).toString();
    if (text.includes(marker)) break;
  }
  return text;
}

/** The addresses at which an outsider finds a word, now or as of any version. */
async function findInPublic(word: string): Promise<string[]> {
  await town.passes({});
  const id = path.split('/')[2];
  const pages = ['/', '/stories', path, '/record', `/record?about=${id}`, '/search?q=lies', '/search?q=safe', report];
  const data = ['/stories', path, '/stories.atom', '/events', '/bulletin', report];
  const at = (addresses: string[]) =>
    addresses.flatMap((one) => [one, ...versions.map((asOf) => `${one}${one.includes('?') ? '&' : '?'}asOf=${asOf}`)]);
  const texts = new Map([['/feed', await readFeed(versions[0]! - 1)]]);
  for (const one of at(pages)) texts.set(`page ${one}`, (await new Browser(town.url).open(one)).html);
  for (const one of at(data)) texts.set(one, await (await fetch(town.url + one)).text());
  for (const one of versions) {
    const proof = await (await fetch(`${town.url}/record/proofs/${one}`)).text();
    texts.set(
      'proof',
      `${texts.get('proof')}${Buffer.from(/^extra (.*)/m.exec(proof)?.[1] ?? '', 'base64').toString()}`,
    );
  }
  for (const one of at([`${report}/zip`])) {
    const response = await fetch(town.url + one);
    const files = response.ok ? Object.values(unzipSync(await response.bytes())) : [];
    texts.set(one, Buffer.concat(files).toString());
  }
  return [...texts].filter(([, text]) => text.includes(word)).map(([address]) => address.replace(/.asOf.*/, ''));
}

test('a correction leaves the earlier versions public', async () => {
  expect(await findInPublic('Millstreet')).toEqual(
    expect.arrayContaining([
      '/feed',
      '/events',
      'proof',
      '/bulletin',
      '/stories.atom',
      path,
      `${report}/zip`,
      ...[path, '/stories', '/record', '/search?q=lies'].map((one) => `page ${one}`),
    ]),
  );
});

test('withdrawn earlier versions are gone with their titles and notes, and the current one stays', async () => {
  await town.refuses('NotAChronicler', town.kim, `POST ${path}/earlier-versions/withdrawal`, reason);
  await town.does(town.zara, `POST ${path}/earlier-versions/withdrawal`, reason);
  await town.refuses('NothingToWithdraw', town.zara, `POST ${path}/earlier-versions/withdrawal`, reason);
  expect(await findInPublic('Millstreet')).toEqual([]);
  expect(await findInPublic('Kettles')).toEqual(expect.arrayContaining(['/events', 'proof', `${report}/zip`]));

  const { text } = await new Browser(town.url).open(path);
  expect(text).toMatch(/Kettles need no address.*What was published here before was withdrawn on/);
  expect(text).not.toContain('Read the earlier version');
  const old = await new Browser(town.url).open(`${path}?asOf=${versions[0]}`);
  expect(old).toMatchObject({ status: 410, text: expect.stringContaining('This version of the story was withdrawn') });
});

test('a withdrawn story leaves only a line, and takes its picture along', async () => {
  expect((await fetch(`${town.url}/media/${picture}/file`)).status).toBe(200);
  await town.does(town.zara, `POST ${path}/withdrawal`, reason);
  await town.refuses('NothingToWithdraw', town.zara, `POST ${path}/withdrawal`, reason);
  for (const word of ['Kettles', 'Millstreet', 'gave away']) expect(await findInPublic(word)).toEqual([]);
  expect((await new Browser(town.url).open(path)).text).toMatch(/This story was withdrawn on .*2147/);
  expect((await new Browser(town.url).open(report)).text).toContain('One of its stories was withdrawn on');
  expect((await town.refuses('StoryIsWithdrawn', NOBODY, `GET ${path}`)).status).toBe(404);
  expect((await fetch(`${town.url}/media/${picture}/file`)).status).toBe(404);
});

test('a member still finds it in the record, with the reason', async () => {
  const kim = await browserOf(town.service, town.kim.id);
  const record = await kim.open(`/record?about=${path.split('/')[2]}`);
  expect(record.text).toMatch(/withdrew the story .*Our Kettles.*gave away an address.*Copper at Millstreet/);
  const { html } = await kim.open(path);
  const { text } = await kim.open(/href="([^"]+)">Read it as it was/.exec(html)![1]!);
  expect(text).toMatch(/Only members can read it.*Kettles are safe/);
});

test('publishing it again shows the new version alone, and its form proposes no author', async () => {
  const form = await (await browserOf(town.service, town.oren.id)).open(`${path}/publication`);
  expect(/<input id="byline"[^>]*>/.exec(form.html)?.[0]).not.toContain('Oren');
  await publish('publication', { title: 'Our pans', text: 'Pans are fine.' });
  expect(await findInPublic('Pans')).toEqual(expect.arrayContaining(['/events', '/feed', `page ${path}`]));
  for (const word of ['Kettles', 'Millstreet']) expect(await findInPublic(word)).toEqual([]);
  expect((await fetch(`${town.url}/media/${picture}/file`)).status).toBe(200);
});

test('its author is told that its picture was withdrawn, until she has taken it out', async () => {
  const isTold = async (person: string) =>
    (await (await browserOf(town.service, person)).open('/')).text.includes('Somebody withdrew a picture');
  expect(await isTold(town.zara.id)).toBe(false);
  const { withdrawal } = await town.reads<{ withdrawal: string }>(town.zara, `/media/${picture}`);
  await town.does(NOBODY, `POST ${new URL(withdrawal).pathname}`, {});
  await until(() => isTold(town.zara.id));
  expect(await isTold(town.kim.id)).toBe(false);
  await town.does(town.zara, `DELETE ${path}/draft/items/1`);
  await town.does(town.zara, `POST ${path}/corrections`, { note: 'The picture is gone.' });
  await until(async () => !(await isTold(town.zara.id)));
});
