// A break-in becomes one true account, in a community that was founded on the pages.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { DESK, inBrowser, PHONE } from '../support/browser.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { admit, follow, found, sees, submit, takeIn, turnTo, unfold } from './founders.ts';
import { inspect } from './shared-phone.ts';

const open = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);
const ACCUSATION = 'The lock is cut and sacks are gone. I think it was Ugo.';

async function readPrintout(page: Page): Promise<string> {
  await page.emulateMedia({ media: 'print' });
  const directory = process.env['BIOLITHIC_TEST_SCREENSHOTS'];
  if (directory) await page.pdf({ path: join(directory, 'bad-night.pdf'), preferCSSPageSize: true });
  await page.getByRole('img', { name: /^Picture 1/ }).waitFor();
  await page.waitForFunction(() => document.querySelector<HTMLImageElement>('.incident-account img')?.naturalWidth);
  return (await page.locator('body').innerText()).replaceAll(/[\u2066-\u2069]/g, '').replaceAll(/\s+/g, ' ');
}

inBrowser('a bad night', (browser) => {
  let simulated: SimulatedService;
  let zara: Page;
  let oren: Page;
  let mia: Page;
  beforeAll(async () => {
    simulated = await SimulatedService.open();
  });
  afterAll(() => simulated.close());

  /** Mia's page shows that Oren is coming, and keeps the note that she is writing. */
  async function raiseAlarm(): Promise<string> {
    await mia.setViewportSize(DESK);
    await open(mia, '/');
    await mia.getByRole('banner').getByRole('link', { name: 'Alarm' }).click();
    await mia.setViewportSize(PHONE);
    await mia.getByText('Choose the place').click();
    await follow(mia, 'Shed');
    await submit(mia, 'Broken into');
    await sees(mia, 'Nobody is on their way yet');
    const incident = new URL(mia.url()).pathname;
    await mia.getByText('Add a note or a photo').click();
    await mia.getByLabel('What do you see?').fill(ACCUSATION);
    await mia
      .getByLabel('Photo')
      .setInputFiles({ name: 'lock.png', mimeType: 'image/png', buffer: await mia.getByRole('banner').screenshot() });
    await mia.getByRole('img', { name: 'lock.png' }).waitFor();
    await open(oren, incident);
    await submit(oren, 'I’m on my way');
    await sees(mia, 'One person is coming');
    await submit(mia, 'Add to the incident');
    await sees(oren, 'I think it was Ugo');
    expect(await mia.getByText('Sent late').count()).toBe(0);
    return incident;
  }

  async function accuseAndWithdraw(incident: string, night: string): Promise<void> {
    await follow(mia, 'Something was stolen');
    expect(await mia.getByLabel('What happened?').inputValue()).toBe(ACCUSATION);
    await mia.getByLabel('When did it happen?').fill(night);
    await inspect(mia, 'night-report');
    await submit(mia, 'Report it');
    for (const witness of [oren, zara]) {
      await open(witness, incident);
      await submit(witness, 'I can confirm the damage');
    }
    await sees(mia, 'Witnesses have confirmed the damage');
    await follow(mia, 'Withdraw my words');
    await submit(mia, 'Withdraw my words');
    await sees(mia, 'withdrew the words of this report');
  }

  async function bookTheft(incident: string, night: string): Promise<void> {
    await open(zara, incident);
    await follow(zara, 'Something was stolen');
    await inspect(zara, 'night-lots');
    await follow(zara, '500 kg of compost');
    await zara.getByLabel('How much was stolen?').fill('200');
    await zara.getByLabel('What happened?').fill('Ten sacks are gone.');
    await zara.getByLabel('When did it happen?').fill(night);
    await inspect(zara, 'night-theft');
    await submit(zara, 'Book the theft');
    await sees(zara, 'Still missing: 200 kg of compost');
    await unfold(zara);
    await inspect(zara, 'night-open');
    await simulated.passes({ days: 2 });
    await follow(zara, 'Record what came back');
    await zara.getByLabel('Amount').fill('100');
    await submit(zara, 'Record it');
  }

  test('its printout says what happened, when, and what is still missing, and accuses nobody', async () => {
    [zara, oren] = await found(browser, simulated.service);
    mia = await admit(browser, zara, 'Mia');
    await open(zara, '/yard/take-in');
    await takeIn(zara, 'Compost', 500, 'Shed');
    await simulated.passes({ days: 2 });
    const night = `${simulated.in({ days: -1 }).slice(0, 10)}T23:30`;
    const incident = await raiseAlarm();
    await accuseAndWithdraw(incident, night);
    await bookTheft(incident, night);

    await open(zara, '/dashboard');
    await inspect(zara, 'night-dashboard');
    await turnTo(zara, 'Defence');
    await inspect(zara, 'night-defence');
    await follow(zara, 'Break-in and suspected sabotage at Shed');
    await follow(zara, 'Close the incident');
    await sees(zara, 'Still missing: 100 kg of compost');
    await zara.getByLabel('What caused it?').fill('Somebody cut the padlock at night.');
    await inspect(zara, 'night-closing');
    await submit(zara, 'Close the incident');
    await sees(mia, 'How it ended');
    await inspect(mia, 'night-closed');

    const printout = await readPrintout(mia);
    const day = new Date(`${night}Z`).toLocaleDateString('en-GB', { dateStyle: 'long', timeZone: 'UTC' });
    expect(printout).toMatch(
      /^Rivermouth Account of an incident Break-in and suspected sabotage at Shed Place Shed .* Status Closed/,
    );
    expect(printout).toContain('Somebody cut the padlock at night.');
    expect(printout).toContain('Still missing: 100 kg of compost Stolen: 200 kg. Recovered: 100 kg.');
    expect(printout).toContain(`${day}, 23:30 Theft of 200 kg of compost`);
    expect(printout).toMatch(
      /Mia raised the alarm: Broken into.*Oren set out.*Recovery of 100 kg.*Zara closed the incident/,
    );
    expect(printout).toMatch(/not who did it.*Mia withdrew the words.*Confirmed by Oren.*Confirmed by Zara/);
    expect(printout).not.toMatch(/Ugo|today|yesterday/);
  });
});
