// A keeper's phone in the yard, while the service does not believe its clock.
import { expect, test } from '@jest/globals';
import { instantOf, msOfDuration } from '#kernel';
import { SteeredClock } from '../engine/runtime/service.ts';
import { inBrowser, PHONE, wake } from '../support/browser.ts';
import { browserOf } from '../support/plain-browser.ts';
import { startTestService } from '../support/service.ts';
import { QUICK_RULES, TestTown } from '../support/town.ts';

const TWO_MONTHS = msOfDuration({ days: 61 });

inBrowser('the yard', (browser) => {
  test('says that the clock is why it cannot send, until the clock is right again', async () => {
    const clock = new SteeredClock(instantOf(Date.now()));
    const here = await startTestService({ clock });
    try {
      const town = await TestTown.found(here, QUICK_RULES);
      const kim = await town.member('Kim', ['keeper']);
      here.service.clockKeeper?.look();
      const page = await browser.page(PHONE, { expects: /503/ });
      const [name = '', value = ''] = (await browserOf(here, kim.id)).cookie.split('=');
      await page.context().addCookies([{ name, value, url: here.url }]);
      await page.goto(`${here.url}/yard`);
      await page.waitForFunction(() => localStorage.getItem('yard-clock') !== null);
      const warning = page.getByText('The service’s clock may be wrong');

      clock.jump(TWO_MONTHS);
      await wake(page, 'online');
      await warning.waitFor();
      expect(await page.getByRole('main').innerText()).not.toContain('No network');

      clock.jump(-TWO_MONTHS);
      await wake(page, 'online');
      await warning.waitFor({ state: 'hidden' });
      await page.close();
    } finally {
      await here.close();
    }
  });
});
