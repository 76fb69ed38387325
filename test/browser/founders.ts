// People who found a community and run it with nothing but their browsers.
import { expect } from '@jest/globals';
import type { Page } from 'playwright-core';
import { PHONE, type Pages } from '../support/browser.ts';
import type { ServiceHere } from '../support/service.ts';

const main = (page: Page) => page.getByRole('main');

/** Returns once the next page has loaded. */
async function leadsOn(page: Page, act: Promise<void>): Promise<void> {
  await Promise.all([page.waitForEvent('load'), act]);
}

export const follow = (page: Page, name: string | RegExp) =>
  leadsOn(page, main(page).getByRole('link', { name }).first().click());

export const submit = (page: Page, name: string | RegExp) =>
  leadsOn(page, main(page).getByRole('button', { name }).first().click());

export const sees = (page: Page, text: string | RegExp) =>
  main(page).getByText(text).filter({ visible: true }).first().waitFor();

/** Unfolds the rare actions of the page. */
export const unfold = (page: Page) => main(page).locator('.more > summary').first().click();

export const home = (page: Page) => leadsOn(page, page.getByRole('banner').getByRole('link').first().click());

/** Opens a section, and then one of its tabs. A phone keeps most sections in its menu. */
export async function turnTo(page: Page, section: string, tab?: string): Promise<void> {
  const more = page.getByRole('navigation').getByRole('link', { name: 'More' });
  if (!(await more.isVisible())) await home(page);
  await more.click();
  await leadsOn(page, page.locator('#more').getByRole('link', { name: section, exact: true }).click());
  if (tab !== undefined) await openTab(page, tab);
}

/** A phone folds three or more tabs away. */
export async function openTab(page: Page, name: string): Promise<void> {
  const tabs = page.getByRole('navigation', { name: 'In this section' });
  if (await tabs.locator('summary').isVisible()) await tabs.locator('summary').click();
  await leadsOn(page, tabs.getByRole('link', { name, exact: true }).click());
}

/** Chooses from "Start something" on Today. */
export async function start(page: Page, name: string): Promise<void> {
  await home(page);
  const starts = main(page).locator('.more', { hasText: 'Start something' });
  await starts.locator('summary').click();
  await leadsOn(page, starts.getByRole('link', { name }).click());
}

export async function openProposal(page: Page, title: string, tab?: 'Decided'): Promise<void> {
  await turnTo(page, 'Decisions', tab);
  await follow(page, title);
}

async function joins(browser: Pages, link: string, name: string, button: string): Promise<Page> {
  const page = await browser.page(PHONE);
  await page.goto(link);
  await page.getByLabel('Your name').fill(name);
  await submit(page, button);
  return page;
}

const linkOn = async (page: Page, nth: number) =>
  (await page.locator('a[data-share]').nth(nth).getAttribute('data-share')) ?? '';

/** Each founder's second steward. */
const colleagues = new WeakMap<Page, Page>();

/** Zara opens the printed link and keeps what the form suggests. Oren and Iva agree. */
export async function found(browser: Pages, { service }: ServiceHere): Promise<[Page, Page, Page]> {
  const zara = await browser.page(PHONE);
  await zara.goto(service.foundingUrl());
  await zara.getByLabel('Name of the community').fill('Rivermouth');
  await zara.getByLabel('Your name').fill('Zara');
  await submit(zara, 'Start the community');
  const links = [await linkOn(zara, 0), await linkOn(zara, 1)] as const;
  const oren = await joins(browser, links[0], 'Oren', 'Agree and join');
  const iva = await joins(browser, links[1], 'Iva', 'Agree and join');
  await follow(zara, 'See the next steps');
  // Oren was waiting too, and gets the new page a moment later.
  await sees(oren, 'See the next steps');
  colleagues.set(zara, oren).set(oren, zara).set(iva, zara);
  return [zara, oren, iva];
}

export async function admit(browser: Pages, steward: Page, name: string, role?: 'keeper'): Promise<Page> {
  await turnTo(steward, 'People');
  await submit(steward, 'Invite one person');
  const page = await joins(browser, await linkOn(steward, 0), name, 'Join');
  await turnTo(steward, 'People');
  await follow(steward, `Let ${name} in`);
  if (role) await steward.getByRole('checkbox', { name: role }).check();
  await submit(steward, `Let ${name} in`);
  await agreeToAdmit(steward, name);
  return page;
}

/** Another founder agrees too, in a tab of their own. */
async function agreeToAdmit(steward: Page, name: string): Promise<void> {
  const second = await colleagues.get(steward)!.context().newPage();
  await second.goto(new URL('/members', steward.url()).href);
  await follow(second, `Let ${name} in`);
  await submit(second, `Let ${name} in`);
  await second.close();
}

/** Admits somebody by the API, as both founders. */
export async function admitAsBoth(steward: Page, person: string): Promise<void> {
  const url = new URL(`/members/${person}/admission`, steward.url());
  for (const { request } of [steward, colleagues.get(steward)!]) {
    const headers = { origin: url.origin, 'idempotency-key': crypto.randomUUID() };
    expect((await request.post(url.href, { headers, data: {} })).status()).toBe(200);
  }
}

export async function vote(voters: readonly Page[], title: string): Promise<void> {
  for (const voter of voters) {
    await openProposal(voter, title);
    await voter.getByRole('radio', { name: 'Yes' }).check();
    await submit(voter, 'Cast my vote');
    await sees(voter, 'Your vote counts');
  }
}

/** From the yard's weighing screen, for a material that may be new. */
export async function takeIn(keeper: Page, material: string, kg: number, place = 'The quay'): Promise<void> {
  const known = keeper.getByRole('radio', { name: material });
  if ((await known.count()) > 0) await known.check();
  else {
    const another = keeper.getByRole('radio', { name: 'A new material' });
    if ((await another.count()) > 0) await another.check();
    await keeper.getByRole('textbox', { name: /Name of the material|What is it\?/ }).fill(material);
  }
  await keeper.getByLabel('The scale shows').fill(String(kg));
  for (const asked of await keeper.getByRole('textbox', { name: /^Where/ }).all()) await asked.fill(place);
  for (const asked of await keeper.getByRole('combobox', { name: 'Where from?' }).all())
    await asked.selectOption({ label: place });
  await keeper.getByRole('button', { name: /^Take in/ }).click();
  await keeper.getByRole('link', { name: new RegExp(`${kg} kg of ${material}`, 'i') }).waitFor();
}

/** Submits the proposal whose form is filled in, and returns its id. */
export async function propose(page: Page): Promise<string> {
  await submit(page, 'See what it would do');
  await submit(page, 'Submit it');
  return /proposals\/([\w-]+)/.exec(page.url())?.[1] ?? '';
}

export async function sellCopper(keeper: Page): Promise<void> {
  await turnTo(keeper, 'Materials');
  await follow(keeper, /40 kg of copper/);
  await follow(keeper, 'Sell or give away');
  await keeper.getByLabel('Who gets it?').selectOption('Private buyers');
  await submit(keeper, 'Record the sale or gift');
}
