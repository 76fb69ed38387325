// A guardian stops a decision from its page.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { wordsIn } from '#web/site/words.ts';
import type { Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';

const override = { quorum: { n: 1, d: 3 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } };
const rules = {
  timelock: { ordinary: { days: 3 } },
  veto: { guardians: 1, grounds: ['harm-to-persons', 'unlawful'], window: { days: 2 }, override },
};

inBrowser('a veto', (browser) => {
  let town: TestTown;
  let mara: Person;
  let address: string;

  beforeAll(async () => {
    town = await openTown({ rules });
    mara = await town.member('Mara');
    await town.elects({ guardian: [mara.id] });
    address = `${town.service.url}/proposals/${(await town.decides({ kind: 'resolution' })).page.key}`;
  });
  afterAll(() => town.close());

  test('is offered to guardians only, on the charter’s grounds, and then shown to all', async () => {
    const iva = await signIn(await browser.page(PHONE), town.service, town.iva.id);
    await iva.goto(`${address}/veto`);
    expect(await iva.locator('main').innerText()).toContain(wordsIn('en').refusals('GuardianRequired'));
    expect(await iva.getByLabel('Your reasons').count()).toBe(0);

    const page = await signIn(await browser.page(PHONE), town.service, mara.id);
    await page.goto(address);
    await page.getByRole('link', { name: 'Veto this decision' }).click();
    await page.getByLabel('It is against the law').check();
    expect(await page.getByRole('radio').count()).toBe(2);
    await page.getByLabel('Your reasons').fill(' ');
    await page.getByRole('button', { name: 'Cast my veto' }).click();
    await page.getByText('One thing to correct').waitFor();
    expect(await barriers(page)).toEqual([]);
    await page.getByLabel('Your reasons').fill('The well needs a permit.');
    await page.getByRole('button', { name: 'Cast my veto' }).click();
    await page.getByText('Vetoed by Mara').waitFor();

    await iva.goto(address);
    expect(await iva.locator('main').innerText()).toMatch(/It is against the law\s+The well needs a permit\./);
  });
});
