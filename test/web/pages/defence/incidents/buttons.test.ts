// What the alarm buttons say, and whom the pages tell people to call.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

let town: TownWithYard;
let mara: Browser;

beforeAll(async () => {
  town = await openTownWithYard();
  mara = await browserOf(town.service, town.mara.id);
});
afterAll(() => town.close());

/** Taps a button at a new place, and opens the incident. */
async function tap(kind: string) {
  const site = await town.makes(town.kim, 'POST /places', { name: `Shed of ${kind}`, party: town.community });
  const path = (await mara.send(`/alarm/${site}`, { kind })).location ?? '';
  return { path, ...(await mara.open(path)) };
}

test('the buttons name fire and gas', async () => {
  expect((await mara.open('/alarm')).text).toContain('Somebody is hurt Fire or heat Leak or gas Broken into');
});

test('the advice for gas is to get out, with no flame or switch, and to call the fire brigade', async () => {
  const { text, html } = await tap('leak');
  expect(text).toMatch(/Gas\? Get out\. No flames, no switches.*Do not touch what is leaking/);
  expect(html).toContain('href="tel:112">Fire or gas? Call 112');
  expect(html).not.toMatch(/class="btn[^>]*>Report sabotage/);
});

test.each(['damage', 'break-in'])('after an alarm for %s, a button reports sabotage on that incident', async (kind) => {
  const { path, html } = await tap(kind);
  const [, form = ''] = /class="btn[^>]*href="([^"]*)">Report sabotage/.exec(html) ?? [];
  const fields = fieldsOn((await mara.open(form)).html, '/sabotage');
  await mara.send('/sabotage', { ...fields, statement: 'The lock was cut.' });
  expect((await mara.open(path)).text).toMatch(/sabotage.* at Shed.*The lock was cut/i);
});

test('stewards are not asked for an emergency number where the country’s is known', async () => {
  expect(JSON.stringify(await town.reads(town.zara, '/my-page'))).not.toContain('emergency-number');
});

test('an ambulance’s own number does not replace the country’s number for a fire', async () => {
  const austrian = await openTownWithYard({ timeZone: 'Europe/Vienna' });
  try {
    const zara = await browserOf(austrian.service, austrian.zara.id);
    await zara.send('/incidents/emergency-number', { number: '144' });
    await zara.send(`/alarm/${austrian.place}`, { kind: 'heat' });
    const { html } = await zara.open((await zara.send(`/alarm/${austrian.place}`, { kind: 'hurt' })).location ?? '');
    expect(html).toContain('href="tel:144">Call 144 now');
    expect(html).toContain('href="tel:112">Fire or gas? Call 112');
  } finally {
    await austrian.close();
  }
});

test('where no emergency number is known, pages and labels show none, and stewards are asked to set it', async () => {
  const abroad = await openTownWithYard({ timeZone: 'Asia/Tokyo' });
  try {
    const zara = await browserOf(abroad.service, abroad.zara.id);
    const isAsked = async (who: typeof abroad.zara) =>
      (await abroad.reads<{ tasks: { kind: string }[] }>(who, '/my-page')).tasks.some(
        ({ kind }) => kind === 'emergency-number',
      );
    await zara.send(`/alarm/${abroad.place}`, { kind: 'heat' });
    const path = (await zara.send(`/alarm/${abroad.place}`, { kind: 'hurt' })).location ?? '';
    const { text, html } = await zara.open(path);
    expect(text).toContain('Call your emergency number now');
    expect(html).not.toContain('tel:');
    expect((await zara.open('/alarm')).html).toContain('Fire or gas? Call your emergency number');
    expect((await zara.open('/incidents/plans')).text).toMatch(/cannot show one.*Call your emergency number first/);
    expect([await isAsked(abroad.zara), await isAsked(abroad.mara)]).toEqual([true, false]);

    const form = '/incidents/emergency-number';
    expect(fieldsOn((await zara.open(form)).html, form)).toMatchObject({ number: '' });
    await zara.send(form, { number: '119' });
    expect((await zara.open(path)).html).toContain('href="tel:119">Call 119 now');
    expect(await isAsked(abroad.zara)).toBe(false);
  } finally {
    await abroad.close();
  }
});
