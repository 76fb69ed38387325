// How a party from outside gets its representative, and loses it: by pages alone.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../../../support/service.ts';
import { TestTown } from '../../../../support/town.ts';

journey();

let here: ServiceHere;
let zara: Browser;
let member: Browser;
let meridian = '';
let rana: Browser;

const usualTerm = async (): Promise<string> =>
  /<option value="([^"]+)" selected/.exec((await zara.open(`${meridian}/invitations`)).html)?.[1] ?? '';

beforeAll(async () => {
  here = await startTestService();
  const town = await TestTown.found(here);
  zara = await browserOf(here, town.zara.id);
  member = await browserOf(here, (await town.member('Mara')).id);
});
afterAll(() => here.close());

test('a steward enters a buyer, and reads that nobody acts for it yet', async () => {
  expect((await member.open('/parties')).text).toContain('Stewards and keepers add them here.');
  expect((await member.send('/parties', { name: 'Meridian', kind: 'external' })).status).toBe(403);
  meridian = (await zara.send('/parties', { name: 'Meridian', kind: 'external' })).location ?? '';
  const { text } = await zara.open(meridian);
  expect(text).toContain('Meridian is an outside party.');
  expect(text).toContain('It has no representative, so it cannot ask for material.');
});

test('a new person joins through the steward’s link and acts for the party', async () => {
  const until = await usualTerm();
  const page = (await zara.send(`${meridian}/invitations`, { 'scope[]': 'requests', until })).location ?? '';
  const { html, text } = await zara.open(page);
  expect(text).toContain('Invite somebody to act for Meridian.');
  rana = new Browser(here.url);
  const joined = await rana.send(page.replace('/invitations', '/join'), {
    name: 'Rana',
    code: /#([\w-]{43})/.exec(html)?.[1] ?? '',
  });
  expect(joined).toMatchObject({ status: 303, location: '/' });
  expect((await rana.open('/my-page')).text).toContain('you act for Meridian.');
  for (const browser of [zara, member, rana])
    expect((await browser.open(meridian)).text).toContain('Rana May ask for material, until');
  expect((await new Browser(here.url).open(meridian)).text).not.toContain('Rana');
});

test('revoking an invitation returns to the party’s page, and the link stops working', async () => {
  const until = await usualTerm();
  const page = (await zara.send(`${meridian}/invitations`, { 'scope[]': 'transfers', until })).location ?? '';
  expect((await zara.open(meridian)).text).toContain('Open invitations For a representative of Meridian');
  expect((await zara.send(`${page}/revocation`)).location).toBe(meridian);
  expect((await new Browser(here.url).open(page.replace('/invitations', '/join'))).status).toBe(410);
});

test('an invitation needs no permission ticked, and only a steward can end an appointment', async () => {
  const { html } = await zara.open(meridian);
  const invited = await zara.send(`${meridian}/invitations`, { until: await usualTerm() });
  expect(invited.location).toMatch(/^\/invitations\//);
  const end = /action="(\/parties\/[^"]+\/representatives\/[^"]+\/end)"/.exec(html)?.[1] ?? '';
  expect((await member.open(meridian)).html).not.toContain(end);
  expect((await member.send(end)).status).toBe(403);
  expect((await zara.send(end)).location).toBe(meridian);
  expect((await rana.open('/my-page')).text).toContain('you do not represent anybody at the moment.');
});

test('“Add a facility” creates a facility, and tells a member that only a steward can do it', async () => {
  expect((await member.open('/parties/new-facility')).text).toContain('Only a steward can do this.');
  const { location } = await zara.send('/parties/new-facility', {
    name: 'Kiln',
    'hidden.kind:string': 'facility',
  });
  expect((await zara.open(location ?? '')).status).toBe(200);
  expect((await zara.open('/parties')).text).toContain('Our facilities Kiln');
});

test('parties are listed by name, and found by part of it', async () => {
  for (const name of ['Zentralglas', 'Öko-Altglas 10', 'Öko-Altglas 2'])
    await zara.send('/parties', { name, kind: 'external' });
  const { text } = await member.open('/parties?search=GLAS');
  expect(text).toMatch(/Öko-Altglas 2 .*Öko-Altglas 10 .*Zentralglas/);
  expect(text).not.toContain('Meridian');
  expect((await member.open('/parties?search=paper')).text).toContain('Nobody matches “paper”');
});
