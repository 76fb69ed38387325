// Nobody acts or reads as the person who used a shared phone last.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, beforeEach, describe, expect, test } from '@jest/globals';
import { browserOf } from '../../../../support/plain-browser.ts';
import { hiddenFields, newPin, SharedBrowser } from '../../../../support/shared-phone.ts';
import { listen } from '../../../../support/sse.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

const ADDRESSES = '/my-page/calendar/addresses';

let town: TownWithYard;
let phone: SharedBrowser;
let zara = '';
let kim = '';

beforeAll(async () => {
  town = await openTownWithYard();
  [zara, kim] = [town.zara.id, town.kim.id];
});
// The phone is Zara's, and Kim is using it.
beforeEach(async () => {
  phone = await SharedBrowser.of(town.service, { [zara]: '1111', [kim]: '2222' });
});
afterAll(() => town.close());

const copyOf = (cookie: string, headers?: Record<string, string>) => SharedBrowser.with(town.url, cookie, headers);

async function askApi(method: string, path: string, body?: object, headers = {}) {
  const response = await fetch(town.url + path, {
    method,
    headers: {
      cookie: phone.cookie,
      'sec-fetch-site': 'same-origin',
      'idempotency-key': randomUUID(),
      ...(body && { 'content-type': 'application/json' }),
      ...headers,
    },
    ...(body && { body: JSON.stringify(body) }),
  });
  const text = await response.text();
  return { status: response.status, headers: response.headers, name: /"name":"(\w+)"/.exec(text)?.[1] };
}

describe('a kept cookie', () => {
  test('is worth nothing after a lock, even once its person has unlocked again', async () => {
    const kept = copyOf(phone.cookie);
    expect(await kept.reader()).toBe(kim);
    await phone.lock();
    expect(await kept.reader()).toBe('nobody');
    await phone.unlock(kim, '2222');
    expect([await kept.reader(), await phone.reader()]).toEqual(['nobody', kim]);
  });

  test('is worth nothing once somebody else has unlocked, and cannot lock them out', async () => {
    const kept = copyOf(phone.cookie);
    await phone.submit(`/phone/people/${zara}`, '/phone', { pin: '1111' });
    expect(await kept.reader()).toBe('nobody');
    await kept.lock();
    expect(await phone.reader()).toBe(zara);
  });

  test('from before the sharing only leads to the PIN, and its stream ends', async () => {
    const { cookie } = await browserOf(town.service, town.lee.id);
    const feed = await listen(`${town.url}/feed`, { cookie });
    await copyOf(cookie).send('/phone/sharing', newPin('3333'));
    await feed.ended;
    const kept = copyOf(cookie);
    expect((await kept.send(`/return/${town.lee.id}`, newPin('4444'))).status).toBeGreaterThanOrEqual(400);
    expect(await kept.reader()).toBe('nobody');
    await kept.unlock(town.lee.id, '3333');
    expect([await kept.reader(), await copyOf(cookie).reader()]).toEqual([town.lee.id, 'nobody']);
  });

  test('cannot be made younger', async () => {
    await town.passes({ minutes: 11 });
    const younger = phone.cookie.replace(/\.\d{13}\./, `.${Date.parse(town.in({}))}.`);
    expect(younger).not.toBe(phone.cookie);
    expect(await copyOf(younger).reader()).toBe('nobody');
  });

  test('ends as soon as the server hears of a lock that was made without a connection', async () => {
    expect(await copyOf(`${phone.cookie}; biolithic-locked=1`).reader()).toBe('nobody');
    expect(await phone.reader()).toBe('nobody');
  });
});

test.each([
  ['a lock', () => phone.lock()],
  ['another person’s PIN', () => phone.submit(`/phone/people/${zara}`, '/phone', { pin: '1111' })],
  ['ten idle minutes', () => town.passes({ minutes: 10 })],
])('an open stream ends with %s, and gets nothing from after it', async (_, end) => {
  const feed = await listen(`${town.url}/feed?after=${await town.head()}`, { cookie: phone.cookie });
  await end();
  await town.does(town.kim, 'POST /tokens');
  await feed.ended;
  expect([feed.status, feed.events]).toEqual([200, []]);
});

describe('ten minutes without use', () => {
  test('count from the last page that was opened by hand', async () => {
    for (const _ of [1, 2]) {
      await town.passes({ minutes: 9 });
      expect(await phone.reader()).toBe(kim);
    }
    const refreshing = copyOf(phone.cookie, { 'cache-control': 'no-cache' });
    await town.passes({ minutes: 9 });
    expect(await refreshing.reader()).toBe(kim);
    await town.passes({ minutes: 1 });
    expect(await refreshing.reader()).toBe('nobody');
  });

  test('do not lock the owner out', async () => {
    await phone.unlock(zara, '1111');
    await town.passes({ days: 2 });
    expect(await phone.reader()).toBe(zara);
  });
});

describe('six days without use', () => {
  test('lock the phone for its owner, before Safari can forget a lock that was made offline', async () => {
    await phone.unlock(zara, '1111');
    for (const _ of [1, 2]) {
      await town.passes({ days: 5, hours: 23 });
      expect(await phone.reader()).toBe(zara);
    }
    await town.passes({ days: 6 });
    expect(await phone.reader()).toBe('nobody');
    await phone.unlock(zara, '1111');
    expect(await phone.reader()).toBe(zara);
  });

  test('do not lock a phone that is not shared', async () => {
    const own = copyOf((await browserOf(town.service, zara)).cookie);
    await town.passes({ days: 8 });
    expect(await own.reader()).toBe(zara);
  });
});

describe('a form in a second tab', () => {
  test('is not sent as the next person, and waits unseen for its author’s PIN', async () => {
    const tab = await phone.open(ADDRESSES);
    await phone.unlock(zara, '1111');
    const head = await town.head();
    const stopped = await phone.submit(tab, ADDRESSES, { label: 'The calendar that hangs in our kitchen at home' });
    expect([stopped.status, await town.head()]).toEqual([401, head]);
    expect(stopped.text).toContain('Kim, enter your PIN.');
    expect(stopped.text).not.toContain('kitchen');
    const wrong = await phone.submit(stopped, ADDRESSES, { pin: '1111' });
    expect(wrong.text).toContain('A wrong PIN was entered.');
    expect(wrong.html).not.toContain('"1111"');
    // Unlocking is not yet consent to what this form does.
    const unlocked = await phone.submit(wrong, ADDRESSES, { pin: '2222' });
    expect(unlocked.text).toContain('Your PIN confirms that you want to add');
    await phone.submit(unlocked, ADDRESSES, { pin: '2222' });
    expect(await phone.reader()).toBe(kim);
    expect((await phone.open(ADDRESSES)).text).toContain('in our kitchen');
  });

  test('is refused if it names no author, or has a file and another author', async () => {
    await phone.unlock(zara, '1111');
    expect((await phone.send('/invitations')).text).toContain('opened before you began to use this phone');
    const file = new File(['Name\nRosa\n'], 'register.csv');
    expect((await phone.upload('/verify', file, { 'sent-by': kim })).text).toContain('Kim, enter your PIN.');
    expect((await phone.upload('/verify', file, { 'sent-by': zara })).status).not.toBe(401);
  });

  test('that carried the right PIN does not unlock when Back sends it again', async () => {
    await phone.lock();
    const sent = { ...hiddenFields(await phone.open(`/phone/people/${kim}`), '/phone'), pin: '2222' };
    expect((await phone.send('/phone', sent)).status).toBe(303);
    await phone.lock();
    expect((await phone.send('/phone', sent)).status).toBe(401);
    expect(await phone.reader()).toBe('nobody');
  });
});

test('a script’s request is refused unless its author is using the phone', async () => {
  await phone.unlock(zara, '1111');
  expect((await askApi('POST', '/invitations', {}, { 'biolithic-sent-by': kim })).name).toBe('PhoneLocked');
  expect((await askApi('POST', '/invitations', {}, { 'biolithic-sent-by': zara })).status).toBe(200);
});

test('an entry from the yard’s queue is recorded only while its author is using the phone', async () => {
  await town.addsMaterial('tin');
  const quantity = { amount: '5', unit: 'KGM' };
  const lot = await town.ownLot('tin', town.kim);
  const body = { to: town.mara.id, quantity, passes: 'custody' };
  const entry = { kind: 'offer', material: 'tin', quantity, lot, body, keeper: kim, occurredAt: town.in({}) };
  const sendAs = async (author: string) =>
    (await askApi('POST', '/yard/entries', entry, { accept: 'text/html', 'biolithic-sent-by': author })).status;
  await phone.unlock(zara, '1111');
  const head = await town.head();
  expect([await sendAs(kim), await sendAs(zara), await town.head()]).toEqual([401, 401, head]);
  await phone.unlock(kim, '2222');
  expect(await sendAs(kim)).toBe(200);
});

test.each(['', 'x', 'Infinity'])('a PIN with the round “%s” is asked for again', async (round) => {
  const { status, text } = await phone.send('/phone', { 'sent-by': zara, pin: '1111', 'pin-round': round });
  expect([status, text.includes('Zara, enter your PIN.')]).toEqual([401, true]);
});

test('a shared phone stores no personal response', async () => {
  expect((await askApi('GET', '/my-page')).headers.get('cache-control')).toBe('no-store');
});

describe('a member’s own files', () => {
  test('her data is a page, with every entry of the file, and the lock closes it', async () => {
    for (let n = 0; n < 50; n += 1) await town.does(town.kim, 'POST /tokens');
    const { entries } = await town.reads<{ entries: unknown[] }>(town.kim, '/my-page/data');
    const path = (await phone.open('/my-page/data')).location ?? '';
    const pages = [];
    for (let next: string | undefined = path; next;) {
      const { html } = await phone.open(next);
      pages.push(html);
      next = /href="([^"]*cursor=\d+)"/.exec(html)?.[1];
    }
    expect(pages.length).toBeGreaterThan(1);
    expect(pages.join('').match(/<\/h2><p class="soft">/g)).toHaveLength(entries.length);
    expect(pages[0]).toMatch(/<dt>Name<\/dt><dd>Kim<\/dd>/);
    expect((await askApi('GET', '/my-page/data.json')).headers.get('content-disposition')).toBeNull();
    await phone.lock();
    expect((await phone.open(path)).location).toBe(`/phone?to=${encodeURIComponent(path)}`);
  });

  test('a spreadsheet, a case file, evidence and a proof are refused, but not on a device of her own', async () => {
    const lot = await town.lot(await town.material(), 5);
    const { body } = await town.kim.brings('My identity card', 'text/plain');
    const own = await browserOf(town.service, kim);
    const position = await town.passes({});
    const evidence = `/evidence/${body.hash}`;
    for (const path of ['/lots.csv', '/lots.xlsx', `/case-files/lot/${lot}`, evidence, `/record/proofs/${position}`]) {
      const { status, text } = await phone.open(path);
      expect([path, status, text]).toEqual([path, 403, expect.stringContaining('is not saved on a shared phone')]);
      expect((await own.open(path)).status).toBe(200);
    }
    expect((await askApi('GET', evidence)).name).toBe('NoFilesOnSharedPhone');
    expect((await askApi('GET', evidence, undefined, { accept: 'image/webp,*/*' })).status).toBe(200);
  });

  test('a voter can read what is attached to a proposal, but a trustee makes no key', async () => {
    const draft = { title: 'A roof', prose: 'See the offer.', measure: { kind: 'resolution' }, privacy: 'sealed' };
    const page = `/proposals/${await town.makes(town.oren, 'POST /proposals', draft)}`;
    const { hash } = (await town.oren.brings('The offer', 'text/plain')).body;
    await town.does(town.oren, `POST ${page}/attachments`, { hash, name: 'offer.txt' });
    await town.does(town.oren, `POST ${page}/submission`);
    await town.does(town.zara, `POST ${page}/admission`, { textRevision: 2 });
    const { rows } = await town.reads<{ rows: { key: string }[] }>(town.kim, `${page}/attachments`);
    expect((await phone.open(`${page}/attachments/${rows[0]?.key}`)).html).toBe('The offer');
    expect((await phone.open(`${page}/trustee-keys`)).text).toContain('is not saved on a shared phone');
  });

  test('nor does it save a file that she has removed', async () => {
    const draft = { title: 'A gate', prose: 'See the offer.', measure: { kind: 'resolution' } };
    const path = `/proposals/${await town.makes(town.kim, 'POST /proposals', draft)}/attachments`;
    const { hash } = (await town.kim.brings('A payslip', 'text/plain')).body;
    await town.does(town.kim, `POST ${path}`, { hash, name: 'offer.txt' });
    const { rows } = await town.reads<{ rows: { key: string }[] }>(town.kim, path);
    await town.does(town.kim, `DELETE ${path}/${rows[0]?.key}`);
    expect(await town.reads(town.kim, `${path}/${rows[0]?.key}`)).toEqual({ text: 'A payslip' });
    expect((await phone.open(`${path}/${rows[0]?.key}`)).status).toBe(410);
  });
});

test('a locked phone shows the names in place of a members’ page, and returns there', async () => {
  await phone.lock();
  const names = await phone.open('/relinkings');
  expect(names.text).toContain('Who is using this phone? Kim Zara Owner');
  const [, next = ''] = /<button name="to" value="([^"]+)"/.exec(names.html) ?? [];
  expect((await phone.submit(next, '/phone', { pin: '2222' })).location).toBe('/relinkings');
});

describe('an unlocked phone is not enough', () => {
  test.each([
    ['POST', '/tokens', {}],
    ['DELETE', '/tokens', undefined],
    ['DELETE', '/my-page/contact', undefined],
    ['PUT', '/my-page/contact', { address: 'kim@example.org' }],
    ['POST', '/my-page/calendar/addresses', {}],
    ['POST', '/membership/resignation', {}],
    ['POST', '/persons/{kim}/erasure-request', {}],
    ['DELETE', '/sign-ins/{kim}', undefined],
  ])('for %s %s', async (method, path, body) => {
    expect((await askApi(method, path.replace('{kim}', kim), body)).name).toBe('PinRequired');
  });

  test('for a plain cookie', async () => {
    const { name, headers } = await askApi('POST', '/sign-ins', { person: kim });
    expect([name, headers.getSetCookie()]).toEqual(['PhoneIsShared', []]);
  });

  test('for a link to another device', async () => {
    const asked = await phone.open('/my-page/next-device');
    expect(asked.html).not.toContain(`/sign-in/${kim}`);
    expect((await phone.submit(asked, '/my-page/next-device', { pin: '2222' })).html).toContain(`/sign-in/${kim}`);
  });

  test('for ending all tokens on My page', async () => {
    const mo = await town.member('Mo');
    await phone.add(town.service, mo.id, '3333');
    const asked = await phone.submit('/my-page/tokens', '/my-page/tokens/end');
    expect(asked.text).toContain('Your PIN confirms that you want to remove your email address or end your tokens.');
    await town.does(mo, 'GET /sign-ins');
    await phone.submit(asked, '/my-page/tokens/end', { pin: '3333' });
    await town.refuses('InvalidToken', mo, 'GET /sign-ins');
  });

  test('for seeing a calendar link', async () => {
    const { url } = (await town.does(town.kim, `POST ${ADDRESSES}`, { label: 'At work' })).body as { url: string };
    const secret = new URL(url).pathname;
    const listed = await phone.open(ADDRESSES);
    expect(listed.text).toContain('At work Show this link');
    const action = `${ADDRESSES}/links`;
    const asked = await phone.open(action);
    const withoutPin = await phone.submit(asked, action);
    const wrong = await phone.submit(asked, action, { pin: '1111' });
    for (const { html } of [listed, asked, withoutPin, wrong]) expect(html).not.toContain(secret);
    expect((await phone.submit(wrong, action, { pin: '2222' })).html).toContain(secret);
    expect((await phone.open(ADDRESSES)).html).not.toContain(secret);
  });

  test('for a new calendar link, which the same PIN then shows', async () => {
    const asked = await phone.submit(ADDRESSES, ADDRESSES, { label: 'At home' });
    const { text } = await phone.submit(asked, ADDRESSES, { pin: '2222' });
    expect(text).toMatch(/At home http\S+\/calendars\//);
  });

  test('for a new PIN', async () => {
    const action = '/my-page/phone/pin';
    expect((await phone.submit('/my-page/phone', action, newPin('9999'))).status).toBe(401);
    expect((await phone.submit('/my-page/phone', action, { pin: '2222', ...newPin('8888') })).status).toBe(303);
    const statusWith = async (pin: string) => (await phone.unlock(kim, pin)).status;
    expect([await statusWith('9999'), await statusWith('2222'), await statusWith('8888')]).toEqual([401, 401, 303]);
  });
});

describe('a ballot', () => {
  async function openVote(privacy = 'open') {
    const page = `/proposals/${await town.callsVote({ title: 'A new gate', measure: { kind: 'resolution' }, privacy })}`;
    await town.passes({ days: 3 });
    await phone.unlock(zara, '1111');
    const choices = async () =>
      (await town.reads<{ rows: { choice: string }[] }>(town.zara, `${page}/ballots`)).rows.map(({ choice }) => choice);
    return { page, action: `${page}/ballot`, choices };
  }

  test('locks the phone, also for its owner, and a second tap says that it was saved', async () => {
    const { page, action, choices } = await openVote();
    const form = await phone.open(page);
    const kept = copyOf(phone.cookie);
    const { location } = await phone.submit(form, action, { choice: 'yes' });
    expect((await phone.open(location ?? '')).text).toContain('Your ballot is cast. Pass the phone on. Who is using');
    expect([await kept.reader(), await choices()]).toEqual(['nobody', ['yes']]);
    expect((await kept.submit(form, action, { choice: 'yes' })).text).toContain('was already sent');
  });

  test.each(['yes', 'no'])(
    'that is secret gets one answer if a second tap with %s overtakes the lock',
    async (choice) => {
      const { page, action, choices } = await openVote('secret');
      const form = await phone.open(page);
      await phone.submit(form, action, { choice: 'yes' });
      await phone.unlock(zara, '1111');
      const { location } = await phone.submit(form, action, { choice });
      expect((await phone.open(location ?? '')).text).toContain('Your ballot is cast as you first sent it.');
      expect([await phone.reader(), await choices()]).toEqual(['nobody', [null]]);
      await phone.unlock(zara, '1111');
      const receipt = await phone.open(`${page}/receipt`);
      expect([receipt.text.includes('A new gate'), receipt.html.includes(' download')]).toEqual([true, false]);
    },
  );

  test('is changed or withdrawn only with the PIN', async () => {
    const { page, action, choices } = await openVote();
    await phone.submit(page, action, { choice: 'yes' });
    await phone.unlock(zara, '1111');
    expect((await phone.open(page)).html).toContain(`href="${page}/receipt"`);
    expect((await askApi('PUT', action, { choice: 'no' })).name).toBe('PinRequired');
    expect((await askApi('DELETE', action)).name).toBe('PinRequired');
    const asked = await phone.submit(page, action, { choice: 'no' });
    expect(await choices()).toEqual(['yes']);
    await phone.submit(asked, action, { pin: '1111' });
    expect([await phone.reader(), await choices()]).toEqual(['nobody', ['no']]);
  });

  test('that meets a lock loses its choice', async () => {
    const { page, action, choices } = await openVote();
    const form = await phone.open(page);
    await phone.unlock(kim, '2222');
    const stopped = await phone.submit(form, action, { choice: 'abstain' });
    expect(stopped.text).toContain('this choice was not recorded');
    expect(stopped.html).not.toContain('"abstain"');
    expect(await choices()).toEqual([]);
  });
});

test('a locked phone raises the alarm in nobody’s name, and shows nothing of the incident', async () => {
  const action = `/alarm/${town.loom}`;
  await phone.lock();
  const buttons = await phone.open(action);
  const sent = await phone.open((await phone.submit(buttons, action, { kind: 'heat' })).location ?? '');
  expect(sent.text).toContain('The alarm is raised');
  const [incident] = (await town.reads<{ rows: { key: string; by: string }[] }>(town.oren, '/incidents')).rows;
  expect([zara, kim]).not.toContain(incident!.by);
  for (const secret of ['Loom', incident!.key]) expect(buttons.html + sent.html).not.toContain(secret);
  const oren = await browserOf(town.service, town.oren.id);
  expect((await oren.open(`/incidents/${incident!.key}`)).text).toContain(
    'Somebody on Zara’s locked phone raised the alarm',
  );
  expect((await copyOf('').send(action, { kind: 'heat' })).status).toBe(401);
});
