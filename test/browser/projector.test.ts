// The room's screen and a member's phone, in a real browser.
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { election, openAssembly, type Assembly } from '../governance/room/assembly.ts';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { Browser, browserOf } from '../support/plain-browser.ts';
import { sees } from './founders.ts';

const PROJECTOR = { width: 1280, height: 720 };
const SENTENCE = 'We ask the town for the old depot by the river, and mend its roof before the winter. ';

async function expectAllOnScreen(page: Page, name: string, ...selectors: string[]): Promise<void> {
  const directory = process.env['BIOLITHIC_TEST_SCREENSHOTS'];
  if (directory) await page.screenshot({ path: join(directory, `projector-${name}.png`) });
  for (const selector of selectors) {
    const bottom = await page.evaluate((one) => document.querySelector(one)?.getBoundingClientRect().bottom, selector);
    expect(bottom).toBeLessThanOrEqual(PROJECTOR.height);
  }
}

inBrowser('the room', (browser) => {
  let a: Assembly;
  beforeAll(async () => {
    a = await openAssembly();
  });
  afterAll(() => a.town.close());

  async function open(size: typeof PROJECTOR, person: { id: string }, path: string): Promise<Page> {
    const page = await signIn(await browser.page(size), a.town.service, person.id);
    await page.goto(a.town.url + path);
    return page;
  }

  test('has a screen that shows the time, the turnout and the result, however long the text', async () => {
    const board = await a.admitted('Board', election(a.members, 3), a.rosa, { prose: SENTENCE.repeat(5) });
    const session = await a.opens(await a.calls([board]), a.members);
    const screen = await open(PROJECTOR, a.dina, `/sessions/${session}/screen`);
    const rosa = await browserOf(a.town.service, a.rosa.id);
    for (const times of [1, 5, 58]) {
      const { location } = await rosa.send(`/sessions/${session}/motions`, { text: SENTENCE.repeat(times) });
      const motion = location?.split('#item-')[1] ?? '';
      await a.triesVote(session, motion);
      await a.cast(motion, Array(5).fill('yes'));
      await sees(screen, '5 members have voted.');
      expect((await screen.locator('.moved').innerText()).split('We ask')).toHaveLength(times + 1);
      await expectAllOnScreen(screen, `open-${times}`, '.turnout', '.way-in');
      await a.town.passes({ minutes: 15 });
      await sees(screen, 'It takes effect');
      await expectAllOnScreen(screen, `result-${times}`, '.in-room > :last-child');
    }
    await a.triesVote(session, board);
    await a.cast(board, Array(8).fill('c0,c1'));
    await sees(screen, '8 members have voted.');
    await expectAllOnScreen(screen, 'election', '.turnout');
    await a.town.passes({ minutes: 15 });
    await sees(screen, 'Ballots counted');
    await expectAllOnScreen(screen, 'elected', '.in-room > :last-child');
  }, 120_000);

  test('has a screen and a wall that show an alarm without a reload, until it is closed', async () => {
    const { town } = a;
    const session = await a.opens(await a.calls(), a.members);
    await a.triesVote(session, await a.moves(session, SENTENCE.trim()));
    const path = `/sessions/${session}/screen`;
    const [screen, wall] = [await open(PROJECTOR, a.dina, path), await open(PROJECTOR, a.dina, '/?wall')];
    let loads = 0;
    for (const page of [screen, wall]) page.on('load', () => (loads += 1));
    const site = await town.makes(a.zara, 'POST /parties', { kind: 'facility', name: 'Digester' });
    const incident = await town.makes(a.iva, 'POST /incidents', { kind: 'hurt', site });
    for (const page of [screen, wall]) await sees(page, /Injury at Digester\. Since today, \d\d:\d\d\./);
    await expectAllOnScreen(screen, 'alarm', '.alarm-line', '.turnout', '.way-in > :last-child');
    expect((await new Browser(town.url).open(path)).text).not.toContain('Injury');
    await town.does(a.iva, `POST /incidents/${incident}/false-alarm`, { reason: 'A slip.' });
    for (const page of [screen, wall]) await page.locator('.alarm-line').waitFor({ state: 'detached' });
    expect(loads).toBe(0);
    await town.passes({ minutes: 15 });
  }, 120_000);

  test('has a screen that says when it has lost the service, and recovers', async () => {
    const screen = await open(PROJECTOR, a.dina, `/sessions/${await a.calls()}/screen`);
    const warning = screen.getByText('This screen has lost the connection');
    expect(await warning.isVisible()).toBe(false);
    // The hall's Wi-Fi answers in the service's place.
    await screen.route('**/screen', (route) =>
      route.fulfill({ contentType: 'text/html', body: 'Sign in to the Wi-Fi' }),
    );
    await warning.waitFor();
    await expectAllOnScreen(screen, 'lost');
    await screen.unrouteAll();
    await warning.waitFor({ state: 'hidden' });
  }, 120_000);

  test('costs a member’s phone one page when a vote opens, and none for the others’ ballots', async () => {
    const session = await a.opens(await a.calls(), a.members.slice(0, 4));
    const soup = await a.moves(session, 'Soup');
    const [member, steward] = [await open(PHONE, a.rosa, '/'), await open(PHONE, a.oren, '/')];
    // Opening takes several events. A page that was fetched between them would rightly be fetched again.
    const opened = Promise.withResolvers();
    await member.route(`${a.town.url}/`, (route) => opened.promise.then(() => route.continue()));
    opened.resolve(await a.triesVote(session, soup));
    await member.locator('.ballot').waitFor();
    const asked: string[] = [];
    // A timer fetches the rest of the page after 15 to 30 seconds, whoever votes. An event asks for the ballot alone.
    member.on('request', (request) => 'biolithic-takes-lead' in request.headers() && asked.push(request.url()));
    for (const [n, voter] of [a.zara, a.iva, a.joao].entries()) {
      await a.town.does(voter, `PUT /proposals/${soup}/ballot`, { choice: 'yes' });
      await sees(steward, new RegExp(`${n + 1} members? ha(s|ve) voted`));
    }
    expect(asked).toEqual([]);
    await a.town.passes({ minutes: 15 });
    await sees(member, 'Not decided');
  }, 120_000);
});
