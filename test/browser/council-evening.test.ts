// A secretary takes a council of five through one evening on her phone, and its minutes through the next.
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import type { Locator, Page } from 'playwright-core';
import { openHall, type Hall } from '../governance/council/hall.ts';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { sees } from './founders.ts';
import { inspect } from './shared-phone.ts';

const ITEMS = ['The yearly fee', 'The gutter', 'Dogs in the yard', 'The treasurer’s report', 'The summer party'];
const DECISIONS = ['The yearly fee is €20.', 'The gutter is mended for at most €300.', 'No dogs in the yard.'];

const main = (page: Page) => page.getByRole('main');
const link = (page: Page, name: string | RegExp) => main(page).getByRole('link', { name }).first();
const button = (page: Page, name: string) => main(page).getByRole('button', { name }).first();
const readText = async (where: Locator) => (await where.innerText()).replaceAll(/[\u2066-\u2069]/g, '');

async function countSheets(page: Page, name: string): Promise<number | undefined> {
  const directory = process.env['BIOLITHIC_TEST_SCREENSHOTS'];
  const pdf = await page.pdf({ preferCSSPageSize: true, ...(directory && { path: join(directory, `${name}.pdf`) }) });
  return pdf.toString('latin1').match(/\/Type \/Page\b/g)?.length;
}

inBrowser('a council’s evening', (browser) => {
  let h: Hall;
  beforeEach(async () => void (h = await openHall()));
  afterEach(() => h.close());

  test('takes at most 45 taps with all confirmations, and leaves minutes that say what was decided', async () => {
    let taps = 0;
    const tap = (target: Locator) => target.click().then(() => void (taps += 1));
    const fill = (field: Locator, text: string) => field.fill(text).then(() => void (taps += 1));
    const choose = (list: Locator, label: string) => list.selectOption({ label }).then(() => void (taps += 1));
    const opensToday = async ({ id }: { id: string }) => signIn(await browser.page(PHONE), h.service, id);

    let zara = await opensToday(h.zara);
    await tap(main(zara).locator('summary', { hasText: 'Start something' }));
    await tap(link(zara, 'Call a meeting'));
    await tap(zara.getByRole('radio', { name: /^The council/ }));
    await fill(zara.getByLabel('What is it called?'), 'Council');
    await fill(zara.getByLabel('When does it begin?'), h.in({ days: 4 }).slice(0, 16));
    await choose(zara.getByLabel('Does it repeat?'), 'Every month, on that weekday');
    await fill(zara.getByLabel('Where?'), 'The kitchen');
    await fill(zara.getByLabel('What else is there to talk about?'), ITEMS.join('\n'));
    await tap(button(zara, 'Call the meeting'));
    await inspect(zara, 'evening-called');

    await h.passes({ days: 4, minutes: 5 });
    zara = await opensToday(h.zara);
    await tap(link(zara, /Council/));
    await tap(button(zara, 'Open the meeting'));
    await inspect(zara, 'evening-attendance');
    await tap(button(zara, 'Save the list'));
    await sees(zara, '5 of 5 councillors are present.');
    const otherWays = /Move a motion|Make it a proposal|Vote now|Show on a screen|I am leaving|We agreed/i;
    expect(await readText(main(zara))).not.toMatch(otherWays);
    await inspect(zara, 'evening-open');

    async function beginsRecord(index: number, kind: string) {
      await tap(link(zara, new RegExp(`Record the vote.*${ITEMS[index]}`)));
      await fill(zara.getByLabel('What was the question?'), DECISIONS[index]!);
      await tap(zara.getByRole('radio', { name: kind }));
    }
    await beginsRecord(0, 'A standing rule');
    await inspect(zara, 'evening-form');
    await tap(button(zara, 'All present said yes'));
    await beginsRecord(1, 'Something to do once');
    await tap(button(zara, 'All present said yes'));
    await beginsRecord(2, 'A standing rule');
    for (const name of ['Noor', 'Paz'])
      await tap(zara.getByRole('group', { name }).getByRole('radio', { name: 'No', exact: true }));
    await tap(button(zara, 'All others present said yes'));
    for (const item of ITEMS.slice(3)) {
      const row = main(zara).getByRole('listitem').filter({ hasText: item });
      await tap(row.getByText('Note the outcome'));
      await fill(row.getByLabel('What was the outcome?'), 'Heard, with thanks.');
      await tap(row.getByRole('button', { name: 'Save' }));
    }
    const dogs = main(zara).getByRole('listitem').filter({ hasText: 'Dogs in the yard' });
    expect(await readText(dogs)).toMatch(
      /No dogs in the yard\.\s+Recorded, but not confirmed\. Yes: Iva, Oren and Zara\. No: Noor and Paz/,
    );
    await inspect(zara, 'evening-recorded');
    await tap(link(zara, 'Close the meeting'));
    expect(await readText(main(zara))).not.toContain('No outcome');
    await tap(button(zara, 'Yes, close the meeting'));
    await tap(button(zara, 'Print'));
    const minutes = zara.url();

    async function expectPlainMinutes(page: Page, name: string, verdict = 'Decided') {
      await page.goto(minutes);
      await inspect(page, name);
      expect(await countSheets(page, name)).toBeLessThanOrEqual(2);
      const text = await readText(page.locator('.of-agenda'));
      expect(text).not.toContain('No outcome');
      for (const [index, decision] of DECISIONS.entries()) {
        const underItem = text.slice(
          text.indexOf(ITEMS[index]!),
          text.indexOf(ITEMS[index + 1]!, text.indexOf(decision) + decision.length),
        );
        expect(underItem).toContain(`${verdict}: ${decision}`);
        expect(text.split(decision)).toHaveLength(2);
      }
    }
    await expectPlainMinutes(zara, 'evening-that-night', 'Not confirmed yet');

    await h.passes({ days: 1 });
    let oren = await opensToday(h.oren);
    await inspect(oren, 'evening-today');
    await tap(link(oren, 'Check the record'));
    for (const decision of DECISIONS) await sees(oren, decision);
    await inspect(oren, 'evening-vouching');
    await tap(button(oren, 'Yes, that is how I voted'));
    await sees(oren, 'You have confirmed.');
    await inspect(oren, 'evening-vouched');
    const iva = await opensToday(h.iva);
    await tap(link(iva, 'Check the record'));
    await tap(button(iva, 'Yes, that is how I voted'));
    await sees(iva, 'You have confirmed.');

    const { rows } = await h.reads<{ rows: { state: string; beginsAt: string }[] }>(h.zara, '/sessions');
    const next = rows.find(({ state }) => state === 'convened')!;
    await h.passes({ minutes: Math.ceil((Date.parse(next.beginsAt) - Date.parse(h.in({}))) / 60_000) + 5 });
    oren = await opensToday(h.oren);
    await tap(link(oren, /Council/));
    await tap(button(oren, 'Open the meeting'));
    await tap(button(oren, 'Save the list'));
    expect(await readText(main(oren))).not.toContain('Not reached last time');
    await inspect(oren, 'evening-next-month');
    await tap(link(oren, 'We approved these minutes'));
    await tap(button(oren, 'Yes, we approved them'));
    await expectPlainMinutes(oren, 'evening-approved');
    await sees(oren, /Approved at .*Council.*confirmed by .?Oren/);
    expect(taps).toBeLessThanOrEqual(45);
  }, 300_000);
});
