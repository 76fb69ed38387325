// From the town's file to somebody on it who votes on a phone: a steward brings the register, two confirm it, and a printed letter lets Pia in.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { journey } from '../support/journey.ts';
import type { Person } from '../support/person.ts';
import type { TestTown } from '../support/town.ts';
import { openTown } from '../support/town-builders.ts';
import { barriers, DESK, inBrowser, PHONE, signIn } from '../support/browser.ts';

journey();

const file = (text: string) => ({ name: 'register.csv', mimeType: 'text/csv', buffer: Buffer.from(text, 'latin1') });

inBrowser('a town’s register', (browser) => {
  let town: TestTown;
  beforeAll(async () => {
    town = await openTown();
  });
  afterAll(() => town.close());

  const signedIn = async (who: Person, viewport = DESK): Promise<Page> => {
    const page = await browser.page(viewport);
    await signIn(page, town.service, who.id);
    return page;
  };
  const heading = (page: Page, name: string) => page.getByRole('heading', { name, exact: true }).waitFor();

  test('is corrected, previewed and confirmed by other stewards, and people then join by letter', async () => {
    const { zara, oren, iva } = town;
    const desk = await signedIn(zara);
    await desk.goto(`${zara.url}/invitations`);
    await desk.getByRole('link', { name: 'Import the town’s register' }).click();
    expect(await barriers(desk)).toEqual([]);

    await desk.getByLabel('The register as a file').setInputFiles(file('Nr.;Name\n1,2E+11;Pia Lind\n12;\n'));
    await desk.getByRole('button', { name: 'Preview the changes' }).click();
    await heading(desk, '2 lines need correcting');
    await desk.getByText('The spreadsheet has changed the number to “1,2E+11”.').waitFor();
    expect(await barriers(desk)).toEqual([]);

    // By keyboard alone.
    await desk
      .getByLabel('The register as a file')
      .setInputFiles(
        file(
          'Melderegister Ebbing\nNr.;Nachname;Vorname\n04711;Lind;Pia\n04712;Müller;Jürgen\n04713;Zara;Dr.\n;;\nSumme;;3\n',
        ),
      );
    await desk.getByRole('button', { name: 'Preview the changes' }).press('Enter');
    await desk.getByLabel('Windows, Western').check();
    expect(await barriers(desk)).toEqual([]);
    await desk.getByRole('button', { name: 'Continue' }).press('Enter');
    await heading(desk, 'Are these the same people?');
    expect(await barriers(desk)).toEqual([]);
    await desk.getByLabel('This is Zara, who is a member already').press('Space');
    await desk.getByRole('button', { name: 'Continue' }).press('Enter');
    await heading(desk, '2 people become members.');
    await desk.getByText('Jürgen Müller').waitFor();
    expect(await barriers(desk)).toEqual([]);
    await desk.getByRole('button', { name: 'Ask the other stewards to confirm it' }).press('Enter');
    await heading(desk, 'This register is waiting to be confirmed.');
    await desk.getByText('Two more stewards have to confirm it.').waitFor();
    expect(await barriers(desk)).toEqual([]);

    for (const steward of [oren, iva]) {
      const phone = await signedIn(steward, PHONE);
      await phone.getByRole('link', { name: /Check it/ }).click();
      expect(await barriers(phone)).toEqual([]);
      await phone.getByRole('button', { name: 'Confirm this register' }).click();
      await heading(
        phone,
        steward === iva ? '2 people cannot vote online yet.' : 'This register is waiting to be confirmed.',
      );
    }

    await desk.goto(`${zara.url}/register/letters`);
    await heading(desk, '2 people cannot vote online yet.');
    await desk.getByLabel('Who can people ask?').fill('Town hall, room 4, telephone 0123 456');
    expect(await barriers(desk)).toEqual([]);
    await desk.getByRole('button', { name: 'Make 2 letters' }).click();
    await heading(desk, '2 letters are ready to print.');
    expect(await barriers(desk)).toEqual([]);
    const letter = desk.getByRole('article').filter({ hasText: 'Pia Lind' });
    await letter.getByText('Town hall, room 4, telephone 0123 456').waitFor();
    const code = (await letter.locator('.code').textContent()) ?? '';
    // One sheet each, and nothing else.
    expect(
      Buffer.from(await desk.pdf())
        .toString('latin1')
        .match(/\/Type \/Page\b/g),
    ).toHaveLength(2);

    // Without script the code is typed.
    const pia = await browser.page(PHONE, { scripts: false });
    await pia.goto(`${zara.url}/letter`);
    await pia.getByLabel('Code from the letter').fill('0000-0000-0000-0000');
    await pia.getByRole('button', { name: 'Continue' }).click();
    await pia.getByRole('alert').waitFor();
    await pia.getByLabel('Code from the letter').fill(code.toLowerCase().replaceAll('-', ' '));
    await pia.getByRole('button', { name: 'Continue' }).click();
    await heading(pia, 'Pia Lind, there is one more step.');
    const number = (await pia.locator('.check').textContent()) ?? '';

    // Whoever made the letter does not say whose it is.
    await desk.goto(`${zara.url}/relinkings`);
    await desk.getByText('You made the code for them').waitFor();
    const phone = await signedIn(oren, PHONE);
    await phone.getByRole('link', { name: 'Pia Lind is asking for access' }).first().click();
    await phone.getByText(number, { exact: true }).waitFor();
    expect(await barriers(phone)).toEqual([]);
    await phone.getByRole('button', { name: 'Yes, this is Pia Lind' }).click();
    await phone.getByText('You have confirmed Pia Lind').waitFor();

    await pia.getByRole('link', { name: 'Check again' }).click();
    await heading(pia, 'You are signed in here as Pia Lind.');
    expect(await pia.getByRole('link', { name: 'Add an email address' }).count()).toBe(0);
    await pia.goto(`${zara.url}/my-page`);
    await heading(pia, 'Pia Lind, you are a member.');
    await pia.getByText('This one').waitFor();
    await pia.getByText('Leaving this device?').click();
    await pia.getByRole('button', { name: 'Sign out' }).click();
    await pia.getByRole('link', { name: 'Sign in' }).first().waitFor();
  });

  test('lets a person who scans the code join with one tap', async () => {
    const desk = await signedIn(town.zara);
    await desk.goto(`${town.zara.url}/register/letters?since=0`);
    const code =
      (await desk.getByRole('article').filter({ hasText: 'Jürgen Müller' }).locator('.code').textContent()) ?? '';
    const phone = await browser.page(PHONE);
    await phone.goto(`${town.zara.url}/sign-in`);
    await phone.getByRole('link', { name: 'Enter the code' }).click();
    await phone.getByLabel('Code from the letter').waitFor();
    expect(await barriers(phone)).toEqual([]);
    await phone.goto(`${town.zara.url}/letter#${code}`);
    await phone.reload();
    await phone.getByRole('button', { name: 'Continue' }).click();
    await heading(phone, 'Jürgen Müller, there is one more step.');
    expect(await barriers(phone)).toEqual([]);
  });
});
