// Mara has lost every device. One steward gives her a link, another recognises her, and a week later the new one is hers: by pages alone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { disclosureStream } from '#community';
import { instantOf } from '#kernel';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import type { Person } from '../../../../support/person.ts';
import { positionOf } from '../../../../support/requests.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';

journey();

let town: TestTown;
let mara: Person;
let lost: Browser;
let zara: Browser;
let oren: Browser;
let fresh: Browser;
let back: string;
let code: string;

beforeAll(async () => {
  town = await openTown();
  mara = await town.member('Mara');
  [lost, zara, oren] = (await Promise.all(
    [mara, town.zara, town.oren].map(({ id }) => browserOf(town.service, id)),
  )) as [Browser, Browser, Browser];
  fresh = new Browser(town.service.url);
  back = `/return/${mara.id}`;
});
afterAll(() => town.close());

test('a steward gets a link for her, which no other steward is shown', async () => {
  const page = (await zara.send(`/persons/${mara.id}/relinking`)).location ?? '';
  const { html, text } = await zara.open(page);
  expect(text).toContain('Let Mara back in.');
  code = /\/return\/[^#]+#([\w-]{43})/.exec(html)?.[1] ?? '';
  const { html: others } = await oren.open(page);
  expect([others.includes('Make a link for them'), others.includes(code)]).toEqual([true, false]);
  expect((await lost.open(page)).status).toBe(404);
  expect((await lost.send(`/persons/${mara.id}/relinking`)).status).toBe(403);
});

test('her new device claims her identity and shows a number, and a guessed code fails', async () => {
  expect((await fresh.open(back)).text).toContain('Come back to');
  expect((await fresh.send(back, { code: 'x'.repeat(43) })).status).toBe(403);
  expect(await fresh.send(back, { code })).toMatchObject({ status: 303, location: back });
  expect((await fresh.open(back)).text).toMatch(/tell them this number: \w{4} \w{4}/);
  expect((await fresh.open('/my-page')).location).toBe(back);
});

test('another steward recognises her by that number, but the one who gave the link cannot', async () => {
  const number = /number: (\w{4} \w{4})/.exec((await fresh.open(back)).text)?.[1] ?? '';
  expect((await zara.open('/relinkings')).text).not.toContain('I recognise them');
  const { html, text } = await oren.open('/relinkings');
  expect(text).toContain(`I recognise them: ${number}`);
  const identity = /name="identity" value="([^"]+)"/.exec(html)?.[1] ?? '';
  await oren.send(`/persons/${mara.id}/relinking/confirmation`, { identity });
  expect((await fresh.open(back)).text).toContain('You have been recognised.');
  // Not before the week is over.
  expect((await fresh.send(back)).status).toBe(403);
});

test('meanwhile her old device can stop it, and without the charter’s setting other members are not told', async () => {
  const nora = await browserOf(town.service, (await town.member('Nora')).id);
  for (const path of ['/', '/relinkings']) expect((await nora.open(path)).text).not.toContain('recognised Mara');
  expect((await zara.open('/relinkings')).html).toContain(`/persons/${mara.id}/relinking/end`);
  const { text, html } = await lost.open('/');
  expect(text).toContain('That was not me. Stop it');
  expect(html).toContain(`/persons/${mara.id}/relinking/end`);
});

test('while she is suspended, her old device is told to ask a steward to stop it', async () => {
  const path = `/members/${mara.id}/suspension`;
  const charge = { ground: 'impersonation', reasons: 'A thief has her phone.' };
  const motion = positionOf(await town.does(town.zara, `POST ${path}`, charge));
  await town.does(town.oren, `POST ${path}/confirmation`, { motion });
  await town.passes({});
  expect((await lost.open('/my-page')).text).toContain('If that was not you, ask a steward to stop it.');
  for (const page of ['/', '/my-page', '/relinkings'])
    expect((await lost.open(page)).html).not.toContain('/relinking/end');
  await town.does(town.oren, `DELETE ${path}`);
});

test('a week later her new device is signed in as her, and the lost one is signed out', async () => {
  await town.passes({ days: 7 });
  expect(await fresh.send(back)).toMatchObject({ status: 303, location: '/' });
  expect((await fresh.open('/my-page')).text).toContain('Mara, you are a member.');
  expect((await lost.open('/my-page')).location).toMatch(/^\/sign-in/);
  expect((await new Browser(town.service.url).send(back, { code })).status).toBe(403);
});

test('a device that nobody has recognised in time is no longer told to wait', async () => {
  const { id } = await town.member('Nils');
  const { html } = await zara.open((await zara.send(`/persons/${id}/relinking`)).location ?? '');
  const phone = new Browser(town.service.url);
  await phone.send(`/return/${id}`, { code: /\/return\/[^#]+#([\w-]{43})/.exec(html)?.[1] ?? '' });
  const toLost = 'href="/relinkings"';
  expect((await oren.open(`/members/${id}`)).html).toContain(toLost);
  const { log, clock } = town.service.service.stores;
  const readByOren = log.readStream(disclosureStream(town.oren.id, instantOf(clock.now())));
  expect(JSON.stringify(readByOren)).toContain(id);
  await town.passes({ days: 7 });
  expect((await phone.open(`/return/${id}`)).text).toContain('Come back to');
  expect((await oren.open(`/members/${id}`)).html).not.toContain(toLost);
  expect((await zara.open('/relinkings')).text).toContain('The link for Nils has expired. Make a new link');
  expect((await zara.open(`/persons/${id}/relinking`)).text).toContain('Make a link for them');
});

test('without the charter’s setting, a steward who has no second one is told what else to do', async () => {
  await town.does(town.iva, 'POST /roles/steward/resignation');
  await town.passes({});
  const { text, html } = await zara.open(`/persons/${town.oren.id}/relinking`);
  expect(text).toContain('Nobody can confirm this, because there is no second steward. Whoever runs the service can');
  expect(html).toContain('kind=grant-role&amp;role=steward');
  expect((await zara.open('/proposals/new?kind=grant-role&role=steward')).html).toMatch(
    /<(option|input)(?=[^>]*value="steward")[^>]* (selected|checked)/,
  );
  // A recall would leave nobody who may confirm.
  const { html: waiting } = await zara.open(`/persons/${mara.id}/relinking`);
  expect(waiting).not.toContain('recall-role');
  for (const page of [html, waiting]) expect(page).toContain('href="/charter/rules/recovery"');
  expect((await zara.open('/charter/rules/recovery')).status).toBe(200);
});
