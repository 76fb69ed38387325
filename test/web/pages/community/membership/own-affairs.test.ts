// What people see to themselves, in a community without mail: their name, calendar, records and sign-in.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { noticeKey, noticeStream } from '#personal/notices';
import { journey } from '../../../../support/journey.ts';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { until } from '../../../../support/until.ts';

journey();

let town: TestTown;
let mara: Person;
let hers: Browser;
let zara: Browser;

const browser = ({ id }: Person): Promise<Browser> => browserOf(town.service, id);

beforeAll(async () => {
  town = await openTown();
  mara = await town.member('Mraa');
  [hers, zara] = [await browser(mara), await browser(town.zara)];
});
afterAll(() => town.close());

test('a member corrects her own name, which the log holds only encrypted', async () => {
  const path = `/persons/${mara.id}/name`;
  expect((await hers.open('/my-page')).html).toContain(`href="${path}"`);
  expect((await zara.send(path, { name: 'Martha' })).status).toBe(403);
  expect((await hers.send(path, { name: 'Mara' })).location).toBe('/my-page');
  expect((await zara.open(`/members/${mara.id}`)).text).toContain('Mara is a member.');
  const { log } = town.service.service.stores;
  expect(log.readStream(`person-${mara.id}`).at(-1)?.data).toEqual({
    person: mara.id,
    name: expect.stringContaining(`sealed.1.${mara.id}.`),
  });
  expect((await mara.puts(`/persons/${randomUUID()}/name`, { name: 'Nobody' })).status).toBe(404);
});

test('a calendar link works until it is revoked', async () => {
  const page = '/my-page/calendar/addresses';
  expect((await hers.send(page, { label: '' })).location).toBe(page);
  const { html } = await hers.open(page);
  const [feed = ''] = /\/calendars\/[^"<]+\.ics/.exec(html) ?? [];
  const fetched = () => fetch(town.service.url + feed);
  expect(await (await fetched()).text()).toContain('BEGIN:VCALENDAR');
  expect((await zara.open(page)).html).not.toContain(feed);
  await hers.send(/action="([^"]+\/end)"/.exec(html)?.[1] ?? '');
  expect((await fetched()).status).toBe(404);
});

test('her activity says what she voted on', async () => {
  await town.decides({ kind: 'resolution' });
  const { html } = await zara.open('/my-page/acts');
  expect(html).toMatch(/Voted: <a href="\/proposals\/[\w-]+">[^<]+<\/a>/);
});

test('stewards see whom a notice did not reach, and that person sees who looked', async () => {
  expect((await hers.open('/disclosures')).text).toContain('Nothing has been recorded so far.');
  await zara.send(`/members/${mara.id}/striking`, { because: 'moved-away' });
  await town.oren.posts(`/members/${mara.id}/striking/confirmation`);
  const { log } = town.service.service.stores;
  await until(() => log.readStream(noticeStream(noticeKey('striking', mara.id))).length > 0);
  expect((await zara.open('/notices')).text).toContain('Mara “Your membership is about to end”');
  expect((await hers.open('/notices')).status).toBe(403);
  expect((await hers.open('/disclosures')).text).toContain('Zara Whether an email arrived');
  await hers.send('/my-page/striking/end', { person: mara.id });
});

test('people who left apply again, and a steward lets several in at once', async () => {
  const people = [await town.member('Ada'), await town.member('Ben'), await town.member('Cem')];
  for (const person of people) {
    const theirs = await browser(person);
    await theirs.send('/membership/resignation');
    expect((await theirs.open('/my-page')).html).toContain('href="/membership/application"');
    expect((await theirs.send('/membership/application')).location).toBe('/my-page');
  }
  const { text } = await zara.open('/members');
  expect([text.includes('Let several in at once'), text.includes('Emails are not being sent')]).toEqual([true, false]);
  // Mara has been a member for a while, which must not keep Ben out.
  await town.passes({ hours: 1 });
  const [ada, ben] = people.map(({ id }) => id) as [string, string];
  const ticked = [ada, mara.id, ben].map((id) => ['persons[]', id] as [string, string]);
  const after = await zara.send('/members/admissions', ticked);
  expect(after.text).toContain('This person has no open application.');
  expect(after.text.match(/Let \w+ in(?= Refuse)/g)).toEqual(['Let Cem in']);
});

test('signing out comes with a warning if it would lock the person out', async () => {
  expect((await hers.open('/my-page')).text).toContain('This is your only way in.');
  await browser(mara);
  expect((await hers.open('/my-page')).text).not.toContain('This is your only way in.');
});

describe('a sign-in', () => {
  const renewals = ({ id }: Person): number =>
    town.service.service.stores.log
      .readStream(`signins-${id}`)
      .filter(({ type }) => type === 'community.sign-in-renewed.v1').length;

  test('is renewed once when it is due, in the log and in the cookie', async () => {
    hers = await browser(mara);
    const before = renewals(mara);
    await town.passes({ days: 8 });
    await hers.open('/');
    expect(renewals(mara)).toBe(before);
    await town.passes({ days: 1 });
    const read = () => fetch(`${town.service.url}/my-page`, { headers: { cookie: hers.cookie } });
    const answers = await Promise.all([read(), read(), read()]);
    expect(answers.map(({ headers }) => headers.get('set-cookie'))).toContainEqual(
      expect.stringContaining(hers.cookie),
    );
    expect([(await read()).headers.get('set-cookie'), renewals(mara)]).toEqual([null, before + 1]);
  });

  test('lasts while it is in use, unlike an idle one or a token, and ends when it is signed out', async () => {
    const idle = await browser(mara);
    for (let month = 0; month < 6; month += 2) {
      await town.passes({ days: 60 });
      expect((await hers.open('/my-page')).status).toBe(200);
    }
    expect([(await idle.open('/my-page')).status, (await mara.reads('/my-page')).status]).toEqual([303, 401]);
    const copy = Object.assign(new Browser(town.service.url), { cookie: hers.cookie });
    await hers.send('/sign-out');
    await town.passes({ days: 30 });
    expect((await copy.open('/my-page')).status).toBe(303);
  });
});
