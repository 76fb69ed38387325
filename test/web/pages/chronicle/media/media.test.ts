// A picture from its upload to its withdrawal, and who gets the file on the way.
import { existsSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { addPicture, EVERYTHING_PUBLIC, newFilm, newPicture, upload } from '../../../../chronicle/media/pictures.ts';
import { box } from '../../../../support/film.ts';
import { POSITION } from '../../../../support/photo.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TestTown;
let url: string;
let zara: Browser;
let visitor: Browser;
let mara: Person;

beforeAll(async () => {
  town = await openTown({ argv: ['--evidence-limit', '64KiB'], rules: { publicity: EVERYTHING_PUBLIC } });
  url = town.service.url;
  zara = await browserOf(town.service, town.zara.id);
  visitor = new Browser(url);
  mara = await town.member('Mara');
});
afterAll(() => town.close());

const fileOf = (medium: string, headers = {}) => fetch(`${url}/media/${medium}/file`, { headers });
const as = ({ token }: Person) => ({ authorization: `Bearer ${token}` });
const isStored = (medium: string) => existsSync(join(town.service.data, 'evidence/published', medium));
const linkOf = async (medium: string) =>
  new URL(/data-share="([^"]+)"/.exec((await zara.open(`/media/${medium}`)).html)?.[1] ?? '').pathname;

async function draft(): Promise<string> {
  return `/stories/${(await town.zara.posts('/stories', { title: 'Open day', text: 'Many came.' })).body.id}`;
}

async function publish(medium: string): Promise<{ story: string; position: number }> {
  const story = await draft();
  await town.zara.posts(`${story}/draft/media`, { medium });
  return { story, position: (await town.zara.posts(`${story}/publication`)).body.position };
}

test('a picture needs a description and an answer on consent, and stays attached while they are missing', async () => {
  const story = await draft();
  const action = `${story}/draft/media`;
  const form = { 'medium.file': (await upload(url, town.zara, await newPicture())).body['hash'] as string };
  const refused = await zara.send(action, form);
  expect(refused.status).toBe(400);
  expect(refused.html).toMatch(/href="#medium-description".*href="#medium-consent"/);
  expect(fieldsOn(refused.html, action)).toMatchObject(form);

  await zara.send(action, { ...form, 'medium.description': 'Ada <b>sorts</b> glass.', 'medium.consent': 'agreed' });
  const { html } = await zara.open(`${story}/draft`);
  expect(html).toContain('alt="Ada &lt;b>sorts&lt;/b> glass."');
  expect(html).toContain(`href="/media/${form['medium.file']}"`);
});

test('only writers get a file before it is published', async () => {
  const medium = await addPicture(url, town.zara);
  const statuses = () =>
    Promise.all([{}, as(mara), as(town.oren)].map(async (headers) => (await fileOf(medium, headers)).status));
  expect(await statuses()).toEqual([404, 404, 200]);
  expect((await visitor.open(`/media/${medium}`)).status).toBe(404);
  await publish(medium);
  expect(await statuses()).toEqual([200, 200, 200]);
});

test('a film is served in ranges, under its real type and without its GPS position', async () => {
  const film = newFilm();
  const medium = await addPicture(url, town.zara, 'The parade.', film);
  expect((await visitor.open((await publish(medium)).story)).html).toContain(`<video src="/media/${medium}/file"`);
  const whole = await fileOf(medium);
  expect(Buffer.from(await whole.bytes()).includes(POSITION)).toBe(false);
  const part = await fileOf(medium, { range: 'bytes=-100' });
  expect([part.status, Buffer.from(await part.bytes())]).toEqual([206, film.subarray(-100)]);
  expect(Object.fromEntries(part.headers)).toMatchObject({
    'content-type': 'video/mp4',
    'content-range': `bytes ${film.length - 100}-${film.length - 1}/${film.length}`,
    'x-content-type-options': 'nosniff',
  });
  expect((await fileOf(medium, { range: 'bytes=9999-' })).status).toBe(416);
  expect((await fileOf(medium, { 'if-none-match': whole.headers.get('etag') })).status).toBe(304);
});

test.each([
  ['HeicNotSupported', box('ftyp', 'heic')],
  ['MediumNotSupported', Buffer.from('<html><script></script></html>')],
  ['MediumNotSupported', Buffer.alloc(0)],
  ['TooLarge', Buffer.alloc(65 * 1024)],
])('an upload is refused with %s', async (name, file) => {
  expect((await upload(url, town.zara, file)).body).toMatchObject({ name });
});

test('members and visitors cannot find the link to withdraw, and a wrong one does nothing', async () => {
  const medium = await addPicture(url, town.zara);
  const { story, position } = await publish(medium);
  const code = (await linkOf(medium)).split('/').at(-1) as string;
  const member = await browserOf(town.service, mara.id);
  for (const path of [story, `/media/${medium}`]) {
    expect((await member.open(path)).html).not.toContain(code);
    expect((await mara.reads(path, position)).text).not.toContain(code);
  }
  const wrong = `/media/${medium}/withdrawal/${'0'.repeat(24)}`;
  expect([(await visitor.open(wrong)).status, (await visitor.send(wrong)).status]).toEqual([404, 404]);
  expect(isStored(medium)).toBe(true);
});

test('somebody without an account withdraws a picture from every story, and from the past', async () => {
  const original = await newPicture();
  const medium = await addPicture(url, town.zara, 'Ada Quill at the gate.', original);
  const first = await publish(medium);
  const second = await publish(await addPicture(url, town.zara, 'Ada Quill at the gate.', original));
  const link = await linkOf(medium);
  expect((await visitor.open(link)).text).toContain('Copies that others have already made cannot be recalled.');
  expect((await visitor.send(link)).location).toBe(link);
  expect((await visitor.open(link)).text).toContain('It has been withdrawn');

  expect(isStored(medium)).toBe(false);
  expect((await fileOf(medium, { 'if-none-match': `"${medium}"`, ...as(town.zara) })).status).toBe(410);
  expect((await town.zara.reads(`/media/${medium}?asOf=${first.position}`)).status).toBe(410);
  for (const path of [second.story, `${first.story}?asOf=${first.position}`]) {
    const { html, text } = await visitor.open(path);
    expect(text).toContain('A picture or recording was here. It has been withdrawn.');
    expect(html).not.toContain('Ada Quill');
  }
  const events = (await mara.reads('/events?types=media.medium-described.v1')).text;
  expect([events.includes(medium), events.includes('Ada Quill')]).toEqual([true, false]);
  expect((await upload(url, town.zara, original)).body).toMatchObject({ name: 'MediumIsWithdrawn' });
  expect(isStored(medium)).toBe(false);
});

test('a writer changes the description', async () => {
  const medium = await addPicture(url, town.zara);
  const path = `/media/${medium}/description`;
  await zara.send(path, { ...fieldsOn((await zara.open(path)).html, path), description: 'Three people, one bale.' });
  expect((await zara.open(`/media/${medium}`)).text).toContain('Three people, one bale.');
});

test('stewards write until there is a chronicler', async () => {
  expect((await upload(url, mara, await newPicture())).body).toMatchObject({ name: 'NotAChronicler' });
  await town.elects({ chronicler: [mara.id] });
  await town.passes({});
  expect((await upload(url, mara, await newPicture())).status).toBe(200);
  expect((await town.zara.posts('/stories', { title: 'Too late' })).body.name).toBe('NotAChronicler');
  expect((await zara.open('/stories')).text).toContain('Ask Mara.');
});

test('a vote against pictures takes the published ones off the site', async () => {
  const medium = await addPicture(url, mara);
  const story = `/stories/${(await mara.posts('/stories', { title: 'Open day', text: 'Many came.' })).body.id}`;
  await mara.posts(`${story}/draft/media`, { medium });
  await mara.posts(`${story}/publication`);
  expect((await fileOf(medium)).status).toBe(200);
  await town.decides({ kind: 'change-rules', rules: { publicity: { totals: true } } });
  expect((await fileOf(medium)).status).toBe(404);
  expect((await visitor.open(story)).text).toContain('It is not public.');
  expect((await upload(url, mara, await newPicture())).body).toMatchObject({ name: 'PicturesNotPublic' });
});
