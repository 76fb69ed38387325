// Registers after the first one: people are renamed or go missing, while letters are printed and others apply.
import { randomUUID } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { communityView, personIdForNumber, REGISTER_KEY } from '#community';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { hideRows, workbook } from '../../../../support/workbook.ts';

const OBJECTIONS = { days: 15 };

let town: TestTown;
let zara: Browser;
let others: readonly Browser[];

beforeAll(async () => {
  town = await openTown({ rules: { objections: OBJECTIONS, token: { days: 365 } } });
  const { service } = town;
  zara = await browserOf(service, town.zara.id);
  others = await Promise.all([town.oren, town.iva].map(({ id }) => browserOf(service, id)));
});
afterAll(() => town.close());

const numbered = (number: string): string =>
  personIdForNumber(town.service.service.stores.secrets.key(REGISTER_KEY), number);

/** Brings a register that has everybody on it. @returns the address of its import */
async function brought(lines: readonly string[]): Promise<string> {
  const kept = gzipSync(['number,name', ...lines].join('\n')).toString('base64');
  const { status, location } = await zara.send('/register', { kept, 'whole:boolean': 'true' });
  expect(status).toBe(303);
  return (location ?? '').replace('/persons', '');
}

async function entered(lines: readonly string[], meanwhile?: () => Promise<void>): Promise<void> {
  const address = await brought(lines);
  for (const steward of others) await steward.send(`${address}/confirmation`);
  await meanwhile?.();
  await town.passes(OBJECTIONS);
}

test('stewards see first who would be struck off, however many people are new', async () => {
  await entered(['1,Ola Berg']);
  const address = await brought(Array.from({ length: 1_000 }, (_, n) => `N${n},Newcomer ${n}`));
  const { text } = await zara.open(`${address}/persons`);
  await zara.send(`${address}/rejection`, { reason: 'Ola still lives here.' });
  expect(text.includes('Ola Berg')).toBe(true);
});

test('the steward is asked whether hidden rows count, and the answer is carried to the next step', async () => {
  const rows = [
    ['Number', 'Name'],
    [71, 'Edda Moor'],
    [72, 'Finn Dale'],
  ];
  const kept = gzipSync(hideRows(await workbook({ People: rows }), 3)).toString('base64');
  expect((await zara.send('/register/look', { kept })).text).toContain('1 row is hidden');
  const { text, html } = await zara.send('/register/look', { kept, hidden: 'skip' });
  expect(text).toContain('Edda Moor');
  expect(text).not.toContain('Finn Dale');
  expect(text).toContain('1 line of the file was skipped');
  expect(html).toContain('name="hidden" value="skip"');
});

test('a renamed member who applies under the new name gets no second vote unnoticed', async () => {
  await entered(['2,Pia Lind']);
  await entered(['2,Pia Holm']);
  await expect(town.member('Pia Holm')).rejects.toThrow(numbered('2'));
});

test('a steward corrects a name that the register got wrong, under that member’s own key', async () => {
  await entered(['90,Tove Stromm']);
  await town.member('Somebody Else');
  const tove = numbered('90');
  expect((await zara.open(`/members/${tove}`)).html).toContain(`href="/persons/${tove}/name"`);
  expect((await zara.send(`/persons/${tove}/name`, { name: 'Tove Ekdal' })).location).toBe(`/members/${tove}`);
  expect((await zara.open(`/members/${tove}`)).text).toContain('Tove Ekdal is a member.');
  await expect(town.member('Tove Ekdal')).rejects.toThrow(tove);
  town.service.service.stores.secrets.destroy(tove);
  expect((await zara.open(`/members/${tove}`)).text).not.toContain('Tove');
  expect((await zara.send(`/persons/${tove}/name`, { name: 'Tove' })).status).toBe(404);
});

test('a missing member who has left while the register waited is not struck off again', async () => {
  await entered(['3,Uma Ek', '4,Kim Dahl']);
  await entered(['3,Uma Ek'], async () => {
    await town.zara.posts(`/members/${numbered('4')}/striking`, { because: 'moved-away' });
    await town.oren.posts(`/members/${numbered('4')}/striking/confirmation`);
  });
  const {
    obligations,
    stores: { log, views },
  } = town.service.service;
  const { position } = log.head();
  expect((await views.read(communityView, { waitFor: position })).tables.member.get(numbered('4'))?.status).toBe(
    'left',
  );
  expect(await obligations.settled(position)).toEqual([]);
});

test('a double tap shows the letters that the first tap made, and none is for somebody who is being struck off', async () => {
  await entered(['5,Eva Sand', '6,Jon Vik']);
  await entered(['5,Eva Sand']);
  const form = { contact: 'Town hall', 'idempotency-key': randomUUID() };
  await zara.send('/register/letters', form);
  await town.passes({ seconds: 1 });
  const { text } = await zara.open((await zara.send('/register/letters', form)).location ?? '');
  expect([text.includes('Eva Sand'), text.includes('Jon Vik')]).toEqual([true, false]);
});

test('an upload without a boundary is refused as malformed', async () => {
  const { status } = await zara.send(
    '/register/look',
    {},
    { 'sec-fetch-site': 'same-origin', 'content-type': 'multipart/form-data' },
  );
  expect(status).toBe(400);
});

test('a member with a letter is not said to have lost a device', async () => {
  await entered(['7,Liv Ask']);
  await zara.send('/register/letters', { contact: 'Town hall' });
  expect((await zara.open(`/members/${numbered('7')}`)).html.includes('href="/relinkings"')).toBe(false);
});

test('somebody who was struck off and is on the register again is named, and not counted as a member', async () => {
  await entered(['8,Tor Moe', '9,Siv Rud']);
  await entered(['8,Tor Moe']);
  await town.passes({ days: 31 });
  const sent = async (body: string): Promise<Record<string, unknown>> => {
    const headers = {
      authorization: `Bearer ${town.zara.token}`,
      'content-type': 'text/csv',
      'idempotency-key': randomUUID(),
    };
    return (await fetch(`${town.zara.url}/register/imports`, { method: 'POST', headers, body })).json() as Promise<
      Record<string, unknown>
    >;
  };
  const told = { known: 1, former: [{ person: numbered('9'), name: 'Siv Rud', line: 3 }] };
  expect(await sent('number,name\n8,Tor Moe\n9,Siv Rud')).toMatchObject({ name: 'NobodyNew', details: told });
  for (const lines of ['9,Siv Rud', '9,Siv Rud\n10,Alf Nes']) {
    const kept = gzipSync(`number,name\n${lines}`).toString('base64');
    expect((await zara.send('/register/look', { kept, 'whole:boolean': 'false' })).text).toMatch(
      /Former members: 1 .* Siv Rud/,
    );
  }
  const proposed = await sent('number,name\n8,Tor Moe\n9,Siv Rud\n10,Alf Nes');
  await town.zara.posts(`/register/imports/${String(proposed['import'])}/rejection`, { reason: 'Only a trial.' });
  expect(proposed).toMatchObject({ persons: 1, ...told });
});
