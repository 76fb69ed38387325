// A vote binds the dealer however his name is typed, in a community that was founded on the pages.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { barriers, inBrowser } from '../support/browser.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { admit, follow, found, home, sees, submit, takeIn, turnTo, unfold, vote } from './founders.ts';

const open = (page: Page, path: string) => page.goto(new URL(path, page.url()).href);

async function sell(keeper: Page, buyer: string, kg: number): Promise<void> {
  await open(keeper, '/sales/new');
  await keeper.getByLabel('Who gets it?').selectOption(':new');
  await keeper.locator('#newParty').fill(buyer);
  await keeper.getByRole('checkbox', { name: /^Cans/ }).check();
  await keeper.locator('input[name$=".amount"]').fill(String(kg));
  await submit(keeper, 'Record the sale or gift');
}

async function correctName(page: Page, former: string, name: string): Promise<void> {
  await turnTo(page, 'People', 'Outside parties');
  await follow(page, former);
  await unfold(page);
  await follow(page, 'Correct the name');
  await page.getByLabel('The correct name').fill(name);
  await submit(page, 'Save the name');
}

inBrowser('a dealer’s name', (browser) => {
  let simulated: SimulatedService;
  let zara: Page;
  let oren: Page;
  let iva: Page;
  let kai: Page;
  beforeAll(async () => {
    simulated = await SimulatedService.open();
  });
  afterAll(() => simulated.close());

  async function enact(title: string): Promise<void> {
    await submit(zara, 'See what it would do');
    await submit(zara, 'Submit it');
    await home(oren);
    await follow(oren, 'Review');
    await submit(oren, 'Admit and open the vote');
    await vote([zara, oren, iva], title);
    await simulated.passes({ days: 10 });
  }

  /** The members expel one dealer and give another a quota, and both have had another name. */
  async function holdVotes() {
    [zara, oren, iva] = await found(browser, simulated.service);
    await open(zara, '/yard/take-in');
    await takeIn(zara, 'Cans', 500);
    await sell(zara, 'Ferro Velho', 1);
    await sell(zara, 'Irmãos Reis', 1);
    await correctName(zara, 'Irmãos Reis', 'Sucatas Oliveira');
    await correctName(zara, 'Ferro Velho', 'Sucatas Limão');

    await unfold(zara);
    await follow(zara, 'Propose expelling it');
    await zara.locator('[name=prose]').fill('Their scale is off.');
    await enact('Expel Sucatas Limão');

    await open(zara, '/proposals/new');
    await follow(zara, 'Limit how much a buyer gets');
    await zara.getByRole('checkbox', { name: 'Cans' }).check();
    await zara.getByRole('combobox', { name: /buyer/i }).selectOption({ label: 'Sucatas Oliveira' });
    await zara.getByRole('textbox', { name: 'How much at most?' }).fill('100');
    await zara.getByLabel('Title').fill('A quota for Oliveira');
    await zara.getByLabel('What and why?').fill('We want several buyers.');
    await enact('A quota for Oliveira');

    kai = await admit(browser, zara, 'Kai', 'keeper');
  }

  /** A keeper who missed the vote finds the expelled dealer in the list, and is warned. */
  async function findExpelledInList() {
    await open(kai, '/sales/new');
    await kai.getByLabel('Who gets it?').selectOption({ label: 'Sucatas Limão (expelled)' });
    await kai.getByRole('status').getByText('Vote: Expel Sucatas Limão').waitFor();
    expect(await barriers(kai)).toEqual([]);
    await follow(kai, 'Sucatas Limão');
    await sees(kai, 'Their scale is off.');
  }

  async function isRefusedWithVote(title: string, kg: number, names: readonly string[]) {
    for (const name of names) {
      await sell(kai, name, kg);
      await follow(kai, 'Adopted by the members');
      await kai.getByRole('heading', { level: 1, name: title }).waitFor();
    }
  }

  /** A near name is asked about, and the keeper can only say that it is the dealer. */
  async function answerNearName() {
    await sell(kai, 'Sucata Oliveira', 60);
    await sees(kai, 'Is “Sucata Oliveira” the same as Sucatas Oliveira?');
    expect(await kai.getByRole('alert').getByRole('radio').count()).toBe(1);
    expect(await barriers(kai)).toEqual([]);
    await kai.getByLabel('Yes, I mean Sucatas Oliveira').check();
    await submit(kai, 'Record the sale or gift');
    await kai.getByRole('heading', { level: 1, name: /Sucatas Oliveira/ }).waitFor();
  }

  /** The yard asks too, and then refuses with the vote. */
  async function answerInYard() {
    await open(kai, '/yard/hand-over');
    await kai.getByRole('link', { name: '438 kg of cans' }).click();
    await kai.locator('select[name=to]').selectOption(':new');
    await kai.locator('[name=newParty]').fill('Limão Ltda Sucatas');
    await kai.locator('select[name=ownership]').selectOption('yes');
    await kai.getByRole('button', { name: /^Hand over/ }).click();
    await sees(kai, 'Expelled by a vote.');
    expect(await barriers(kai)).toEqual([]);
    await kai.getByRole('button', { name: 'Yes, I mean Sucatas Limão' }).click();
    await sees(kai, 'Vote: Expel Sucatas Limão');

    await open(zara, '/parties');
    await sees(zara, 'Two outside parties');
  }

  test('an expulsion and a quota hold in another case, without accents and by a former name', async () => {
    await holdVotes();
    await findExpelledInList();
    await isRefusedWithVote('Expel Sucatas Limão', 1, [
      'Sucatas Limão',
      'SUCATAS LIMÃO',
      'Sucatas Limao',
      'Ferro Velho',
    ]);
    await isRefusedWithVote('A quota for Oliveira', 101, [
      'Sucatas Oliveira',
      'sucatas oliveira',
      'Irmãos Reis',
      'Irmaos Reis',
    ]);
    await answerNearName();
    await answerInYard();
  });
});
