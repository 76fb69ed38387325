// The service boots three weeks after its last run, and a protocol would end.
import { afterEach, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE, wake, type PageOptions } from '../support/browser.ts';
import { DAY, foundRealTimeTown, type RealTimeTown } from '../support/real-time-town.ts';
import { until } from '../support/until.ts';

inBrowser('after a gap', (browser) => {
  let ebbing: RealTimeTown;
  afterEach(() => ebbing?.close());

  async function openKaisPage(lastRanDaysAgo: number, options: PageOptions = {}) {
    ebbing = await foundRealTimeTown(Date.now() - lastRanDaysAgo * DAY - 60_000);
    const page = await browser.page(PHONE, options);
    const [name = '', value = ''] = ebbing.cookie.split('=');
    await page.context().addCookies([{ name, value, url: ebbing.service.url }]);
    return page;
  }
  const protocolEnds = () => until(() => ebbing.events('protocol-ended').length === 1, 'the protocol to end');

  test('a browser whose clock agrees ends the hold unnoticed', async () => {
    const page = await openKaisPage(21);
    await ebbing.restartAfterJump(21 * DAY);
    await page.goto(`${ebbing.service.url}/members`);
    await protocolEnds();
    await page.locator('[data-date-check]').waitFor({ state: 'detached' });
  });

  test('a browser whose clock disagrees shows both dates, and changes nothing', async () => {
    const page = await openKaisPage(0, { expects: /422/ });
    await ebbing.restartAfterJump(21 * DAY);
    await page.goto(`${ebbing.service.url}/members`);
    await page.getByText(/This device says \d/).waitFor();
    expect(await page.getByRole('button', { name: 'Yes, that is today' }).count()).toBe(0);
    expect(await barriers(page)).toEqual([]);
    expect(ebbing.service.clockKeeper?.gap()).toBeDefined();
  });

  test('an alarm from a phone whose own clock is a day slow is not taken for an old one', async () => {
    const page = await openKaisPage(0);
    await page.clock.setSystemTime(Date.now() - DAY);
    await page.goto(`${ebbing.service.url}/alarm/${ebbing.digester}`);
    await page.waitForFunction(() => Number(localStorage.getItem('alarm-clock')) > 0);
    await page.getByRole('button', { name: /Fire/ }).click();
    await until(() => ebbing.events('incident-opened').length === 1, 'the alarm');
    expect(ebbing.events('incident-opened')).toMatchObject([{ data: { escalatesTo: 'members' } }]);
  });

  test('without scripts, one tap ends it', async () => {
    const page = await openKaisPage(21, { scripts: false });
    await ebbing.restartAfterJump(21 * DAY);
    await page.goto(`${ebbing.service.url}/members`);
    await page.getByRole('button', { name: 'Yes, that is today' }).click();
    await protocolEnds();
    expect(page.url()).toMatch(/\/members$/);
  });

  test('a form from before the gap goes through by itself', async () => {
    const page = await openKaisPage(21, { expects: /503/ });
    await page.goto(`${ebbing.service.url}/my-page/notices`);
    await page.getByRole('textbox').first().fill('kai@ebbing.example');
    ebbing.clock.jump(21 * DAY);
    await ebbing.pass(60_000);
    await page.getByRole('textbox').first().press('Enter');
    await until(() => ebbing.events('contact-entered').length === 1, 'the form to arrive');
    await protocolEnds();
  });

  test('a form from a browser that disagrees is kept, and the page says how to send it later', async () => {
    const page = await openKaisPage(0, { expects: /503/ });
    await page.goto(`${ebbing.service.url}/my-page/notices`);
    await page.getByRole('textbox').first().fill('kai@ebbing.example');
    ebbing.clock.jump(21 * DAY);
    await ebbing.pass(60_000);
    await page.getByRole('textbox').first().press('Enter');
    await page.getByText('reload this page').waitFor();
    await page.getByRole('link', { name: 'Raise the alarm' }).waitFor();
    ebbing.clock.jump(-21 * DAY);
    await ebbing.pass(60_000);
    await page.reload();
    await until(() => ebbing.events('contact-entered').length === 1, 'the form to arrive');
  });

  test('a yard phone that was left open ends the hold', async () => {
    const page = await openKaisPage(21);
    await page.goto(`${ebbing.service.url}/yard`);
    await page.waitForFunction(() => localStorage.getItem('yard-clock') !== null);
    ebbing.clock.jump(21 * DAY);
    await ebbing.pass(60_000);
    await wake(page, 'online');
    await protocolEnds();
  });
});
