// A register by form: what the page keeps of it, who may bring it, and what a letter opens.
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf, type PageSeen } from '../../../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../../../support/service.ts';
import { TestTown } from '../../../../support/town.ts';

let here: ServiceHere;
let town: TestTown;
let [zara, oren, iva, mara]: Browser[] = [];

beforeAll(async () => {
  here = await startTestService();
  town = await TestTown.found(here);
  const { id: person } = await town.member('Mara');
  [zara, oren, iva, mara] = await Promise.all(
    [town.zara.id, town.oren.id, town.iva.id, person].map((one) => browserOf(here, one)),
  );
});
afterAll(() => here.close());

/** As a browser sends a form with a file. */
async function sends(
  who: Browser | undefined,
  path: string,
  fields: Readonly<Record<string, string>> | URLSearchParams,
  file?: string,
): Promise<Pick<PageSeen, 'status' | 'html' | 'location'>> {
  const body = new FormData();
  for (const [name, value] of new URLSearchParams(fields)) body.append(name, value);
  if (!body.has('idempotency-key')) body.append('idempotency-key', randomUUID());
  if (file !== undefined) body.append('file', new Blob([file], { type: 'text/csv' }), 'register.csv');
  // In one piece: a route that takes no file closes the connection, and a later piece would hide its answer.
  const form = new Response(body);
  const type = form.headers.get('content-type') ?? '';
  const response = await fetch(here.url + path, {
    method: 'POST',
    redirect: 'manual',
    body: await form.bytes(),
    headers: { 'content-type': type, accept: 'text/html', 'sec-fetch-site': 'same-origin', cookie: who?.cookie ?? '' },
  });
  return { status: response.status, html: await response.text(), location: response.headers.get('location') };
}
const keptIn = (html: string): string => /name="kept" value="([^"]+)"/.exec(html)?.[1] ?? '';
const many = `number,name\n${Array.from({ length: 5_000 }, (_, n) => `${n + 1},Person ${randomUUID()}`).join('\n')}`;

test('only signed-in stewards can import a register', async () => {
  expect((await (mara as Browser).open('/register')).text).toContain('Only stewards can import a register.');
  expect((await sends(mara, '/register/look', {}, many)).status).toBe(403);
  expect((await sends(undefined, '/register/look', {}, many)).status).toBe(401);
  expect((await sends(zara, '/members', {}, 'number,name\n1,Ana')).status).toBeGreaterThanOrEqual(400);
});

test('an unreadable file is explained in plain words', async () => {
  expect(await sends(zara, '/register/look', {}, 'PK\u0003\u0004…')).toMatchObject({
    status: 422,
    html: expect.stringContaining('choose “Save as”, then “Excel (.xlsx)”'),
  });
  expect((await sends(zara, '/register/look', {}, '')).html).toContain('The file has nobody in it.');
  expect((await sends(zara, '/register/look', { kept: 'bm90IHBhY2tlZA==' })).html).toContain(
    'Only part of the file arrived.',
  );
});

test('a large file is carried to the next step in the page, and the service stores nothing', async () => {
  const before = (await zara?.open('/register'))?.status;
  const looked = await sends(zara, '/register/look', {}, many);
  expect([before, looked.status]).toEqual([200, 200]);
  expect(looked.html).toContain('Votes may fail until enough others have their letters');
  expect((await oren?.open('/'))?.text).not.toContain('A register of');
  const key = randomUUID();
  const once = await sends(zara, '/register', { kept: keptIn(looked.html), 'idempotency-key': key });
  const twice = await sends(zara, '/register', { kept: keptIn(looked.html), 'idempotency-key': key });
  expect(once).toMatchObject({ status: 303, location: expect.stringMatching(/^\/register\/imports\/[^/]+\/persons$/) });
  expect(twice.location).toBe(once.location);
  expect((await zara?.open(once.location ?? ''))?.text).toContain('Two more stewards have to confirm it.');
  const to = (once.location ?? '').replace('/persons', '');
  expect((await mara?.open(once.location ?? ''))?.status).toBe(403);
  expect((await zara?.send(`${to}/confirmation`))?.text).toContain(
    'You have already uploaded or confirmed this register.',
  );
  expect(await oren?.send(`${to}/rejection`, { reason: 'Last year’s.' })).toMatchObject({
    status: 303,
    location: '/register',
  });
});

test('a steward says which lines count, sees how the file was read, and is not asked again', async () => {
  const file = 'Contact ID;Name;Status;Street\n31;Ada Holm;active;Quay\n32;Bo Ek;deceased;Quay\n';
  const asked = await sends(zara, '/register/look', {}, file);
  expect(asked.html).toMatch(/Please check.*Contact ID.*Which lines count\?.*deceased.*left out.*Street/s);
  const answers = new URLSearchParams([
    ['kept', keptIn(asked.html)],
    ['column[]', '1=number'],
    ['lines[]', '3=active=take'],
    ['lines[]', '3=deceased=skip'],
  ]);
  const looked = await sends(zara, '/register/look', answers);
  expect(looked.html).toMatch(/1 person<\/b> becomes.*How the file was read.*deceased \(1\): Skip/s);
  const { location } = await sends(zara, '/register', answers);
  for (const html of [looked.html, (await oren?.open(location ?? ''))?.html])
    expect(html).toContain('1 line of the file was skipped');
  await oren?.send((location ?? '').replace('/persons', '/rejection'), { reason: 'A trial.' });
  expect((await sends(zara, '/register/look', {}, file)).html).toMatch(/1 person<\/b> becomes.*Earlier answers/s);
  expect((await sends(zara, '/register/look', { show: 'columns' }, file)).html).toContain('What is in each column?');
});

test('a letter is visible only to the steward who made it, and admits one person', async () => {
  const looked = await sends(zara, '/register/look', {}, 'Nr.;Name\n1;Pia Lind\n2;Nils Berg\n');
  const { location } = await sends(zara, '/register', { kept: keptIn(looked.html) });
  const to = (location ?? '').replace('/persons', '');
  await oren?.send(`${to}/confirmation`);
  expect((await iva?.send(`${to}/confirmation`))?.location).toBe('/register/letters');
  const made = await zara?.send('/register/letters', { contact: 'Town hall' });
  const letters = (await zara?.open(made?.location ?? ''))?.html ?? '';
  const codes = letters.match(/(?<=class="code">)[^<]+/g) ?? [];
  expect(codes).toHaveLength(2);
  expect((await oren?.open('/register/letters?since=0'))?.html).not.toContain(codes[0]);
  expect((await mara?.open('/register/letters?since=0'))?.status).toBe(403);
  const pia = new Browser(here.url);
  const other = new Browser(here.url);
  expect(await pia.send('/letter', { code: codes[0] as string })).toMatchObject({ status: 303, location: '/letter' });
  expect((await pia.open('/letter')).text).toContain('there is one more step.');
  // It opens nothing yet.
  expect((await pia.open('/members')).text).not.toContain('Zara');
  // Somebody else who has seen the letter is another claimant, with another number.
  await other.send('/letter', { code: codes[0] as string });
  const waiting = await oren?.open('/relinkings');
  expect(waiting?.html.match(/name="identity"/g)).toHaveLength(2);
  const numberOn = async (browser: Browser): Promise<string> =>
    /class="check">([^<]+)/.exec((await browser.open('/letter')).html)?.[1] ?? '';
  expect(await numberOn(pia)).not.toBe(await numberOn(other));
  const [, action = '', identity = ''] =
    new RegExp(
      `action="(/persons/[^"]+/relinking/confirmation)"(?:(?!</form>).)*?name="identity" value="([^"]+)"(?:(?!</form>).)*?>${await numberOn(pia)}<`,
      's',
    ).exec(waiting?.html ?? '') ?? [];
  expect((await zara?.send(action, { identity }))?.text).toContain('You started this, so you cannot also confirm it.');
  expect(await oren?.send(action, { identity })).toMatchObject({
    status: 303,
    location: `/relinkings?confirmed=${action.split('/')[2]}`,
  });
  expect((await pia.open('/members')).text).toContain('Zara');
  expect((await other.open('/members')).text).not.toContain('Zara');
  expect((await new Browser(here.url).send('/letter', { code: codes[0] as string })).text).toContain(
    'This code is wrong, has been used',
  );
});
