// In a hall of a hundred, phones get the ballot before the rest of their page.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { openAssembly, type Assembly } from '../governance/room/assembly.ts';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { browserOf } from '../support/plain-browser.ts';
import { sees, submit } from './founders.ts';
import { inspect } from './shared-phone.ts';

inBrowser('a full hall', (browser) => {
  let a: Assembly;
  let session: string;
  let late: { id: string };
  beforeAll(async () => {
    a = await openAssembly();
    late = await a.town.member('Lars');
    const crowd = [];
    for (let n = 0; n < 92; n += 1) crowd.push(await a.town.member(`Guest ${n}`));
    session = await a.opens(await a.calls(), [...a.members, ...crowd]);
  });
  afterAll(() => a.town.close());

  /** Also collects the pages that the phone's script fetches. */
  async function phoneAt(person: string, path: string) {
    const page = await signIn(await browser.page(PHONE), a.town.service, person);
    const fetched: Promise<string>[] = [];
    page.on(
      'response',
      (one) => void (one.request().resourceType() === 'xhr' && fetched.push(one.text().catch(() => ''))),
    );
    await page.clock.install();
    await page.goto(a.town.url + path);
    return { page, last: async () => (await Promise.all(fetched)).at(-1) ?? '' };
  }

  async function votes(page: Page): Promise<void> {
    await page.getByRole('radio', { name: 'Yes' }).check();
    await submit(page, 'Cast my vote');
  }

  test('shows the ballot on Today and on the meeting’s page, the rest later, and an alarm above it', async () => {
    const soup = await a.moves(session, 'Soup');
    const [rosa, bea, caio] = [
      await phoneAt(a.rosa.id, '/'),
      await phoneAt(a.bea.id, `/sessions/${session}`),
      await phoneAt(a.caio.id, '/'),
    ];
    await a.town.does(a.dina, `POST /sessions/${session}/items`, { words: 'Cake' });
    await sees(bea.page, 'Cake');
    await a.triesVote(session, soup);
    for (const { page } of [rosa, bea, caio]) await page.locator('.in-room #ballot').waitFor();
    for (const [{ last }, { id }] of [
      [rosa, a.rosa],
      [bea, a.bea],
    ] as const) {
      expect(await last()).toMatch(new RegExp(`data-reader="${id}" data-lead`));
      expect(await last()).not.toContain('Cake');
    }
    await inspect(rosa.page, 'hall-today');

    await bea.page.getByRole('radio', { name: 'No', exact: true }).check();
    await a.town.does(a.dina, `POST /sessions/${session}/items`, { words: 'Music' });
    await bea.page.clock.runFor(40_000);
    await sees(bea.page, 'Music');
    expect(await bea.page.getByRole('radio', { name: 'No', exact: true }).isChecked()).toBe(true);

    for (const { page } of [rosa, bea]) await votes(page);
    await inspect(rosa.page, 'hall-voted');
    await bea.page.getByRole('link', { name: 'See your receipt' }).click();
    await sees(bea.page, 'Save the receipt');

    const joao = await phoneAt(a.joao.id, `/sessions/${session}`);
    for (const { page } of [joao, caio]) await page.getByRole('radio', { name: 'Yes' }).check();
    await a.town.does(a.dina, 'POST /incidents', { kind: 'heat' });
    for (const { page } of [rosa, joao]) await page.locator('div:has(> .incident-banner) + .in-room').waitFor();
    expect(await joao.page.getByRole('radio', { name: 'Yes' }).isChecked()).toBe(true);
    await inspect(rosa.page, 'hall-alarm');
    await rosa.page.getByRole('link', { name: 'Back to the meeting' }).click();
    await sees(rosa.page, 'Music');
    await caio.page.locator('main a[href^="/incidents/"]').first().waitFor();
    expect(await caio.page.locator('#ballot :checked').count()).toBe(1);
    expect(
      await caio.page.getByRole('link', { name: 'Help', exact: true }).and(caio.page.locator('.btn')).count(),
    ).toBe(1);
    await inspect(caio.page, 'hall-alarm-today');
    const links = await caio.page
      .locator('main a')
      .evaluateAll((all) => all.map((one) => one.getAttribute('href') ?? ''));
    expect(links.findIndex((href) => href.startsWith('/incidents/'))).toBeLessThan(links.indexOf(`/proposals/${soup}`));

    const { text } = await (await browserOf(a.town.service, a.joao.id)).open(`/sessions/${session}`);
    expect(text).toMatch(/Cast my vote.*Music/);

    // Somebody who has neither checked in nor voted gets no short page after voting, and no receipt.
    const absent = await browserOf(a.town.service, late.id);
    const { html } = await absent.open(`/sessions/${session}?voted=${soup}`);
    expect(html).toContain('Cast my vote');
    expect(html).not.toMatch(/name="hall"|See your receipt/);
  });
});
