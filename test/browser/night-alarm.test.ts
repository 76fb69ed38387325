// In a new town of 15, an alarm at night wakes a steward when its contact sleeps, and nobody else.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { confirmAddress, listEmailed, mailFlags } from '../defence/response/mail.ts';
import { inBrowser } from '../support/browser.ts';
import { Person } from '../support/person.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { smtpServer, type SmtpServer } from '../support/smtp-server.ts';
import { join } from '../support/town.ts';
import { until } from '../support/until.ts';
import { admit, admitAsBoth, follow, found, home, sees, start, submit, takeIn } from './founders.ts';
import { inspect } from './shared-phone.ts';

inBrowser('an alarm at night', (browser) => {
  let mail: SmtpServer;
  let clock: SimulatedService;
  beforeAll(async () => {
    mail = await smtpServer();
    clock = await SimulatedService.open({ argv: mailFlags(mail) });
  });
  afterAll(async () => {
    await clock.close();
    await mail.close();
  });

  async function personAt(page: Page): Promise<Person> {
    const person = await page.getAttribute('body', 'data-reader');
    return new Person(clock.service.url, (await (await clock.operator()).posts('/tokens', { person })).body);
  }

  const woken = () => listEmailed(mail, 'Alarm: ');

  test('goes from a sleeping contact to the stewards, stops at an answer, and is all in the account', async () => {
    const [zara, oren, iva] = await found(browser, clock.service);
    const [kai, lea] = [await admit(browser, zara, 'Kai'), await admit(browser, zara, 'Lea')];
    for (const [name, page] of Object.entries({ zara, oren, iva, kai, lea })) {
      await home(page);
      await confirmAddress(mail, await personAt(page), name);
    }
    const steward = await personAt(zara);
    for (let n = 1; n <= 10; n += 1) {
      const neighbour = await join(clock.service.url, (await steward.posts('/invitations')).body, `Neighbour ${n}`);
      await admitAsBoth(zara, neighbour.id);
      await confirmAddress(mail, neighbour, `neighbour${n}`);
    }
    await follow(zara, 'Take in a load');
    await takeIn(zara, 'Food scraps', 40, 'Digester');
    await start(zara, 'Alarm labels and plans');
    await follow(zara, 'Digester');
    await follow(zara, 'Edit the plan');
    await zara.getByRole('checkbox', { name: 'Kai' }).check();
    await submit(zara, /Save/);

    await clock.passes({ hours: 18 });
    await home(lea);
    await lea.getByRole('banner').getByRole('link', { name: 'Alarm' }).click();
    await lea.getByText('Choose the place').click();
    await follow(lea, 'Digester');
    await submit(lea, /^Leak/);
    await sees(lea, 'If nobody answers, keepers and stewards are alerted at 03:05.');
    await inspect(lea, 'night-alarm-raised');
    await until(() => woken().length > 0);
    await clock.passes({ minutes: 4 });
    expect(woken()).toEqual(['kai']);

    await clock.passes({ minutes: 1 });
    await until(() => woken().length >= 6);
    await sees(lea, 'If nobody answers, all members are alerted at 03:15.');
    await clock.passes({ minutes: 2 });
    const email = mail.taken.findLast(({ to }) => to.startsWith('oren'))!.message.replaceAll(/=\r?\n/g, '');
    expect(email.replaceAll(/\s+/g, ' ')).toContain('Nobody is on it.');
    await oren.goto(/http:\S+\/incidents\/[\w-]+/.exec(email)![0]);
    expect(await oren.getByRole('main').innerText()).toContain('Nobody is on their way yet');
    await submit(oren, 'I’m on my way');
    await sees(lea, 'One person is coming');
    await clock.passes({ hours: 1 });

    await oren.reload();
    await follow(oren, 'Close the incident');
    await oren.getByLabel('What caused it?').fill('A loose valve.');
    await submit(oren, 'Close the incident');
    await until(() => listEmailed(mail, 'All clear: ').length >= 4);
    expect(woken()).toEqual(['iva', 'kai', 'kai', 'lea', 'oren', 'zara']);
    expect(listEmailed(mail, 'All clear: ')).toEqual(['iva', 'kai', 'lea', 'zara']);

    await oren.emulateMedia({ media: 'print' });
    const account = (await oren.locator('body').innerText()).replaceAll(/[\u2066-\u2069]/g, '').replaceAll(/\s+/g, ' ');
    expect(account).toMatch(
      /03:00 Lea raised the alarm.*03:00 Alerted by email: Kai\..*03:05 Nobody answered, so the alarm went to keepers and stewards\. .*03:05 Alerted by email: Iva, Kai, Lea, Oren and Zara.*03:07 Oren set out/,
    );
    expect(account).not.toMatch(/all members|Neighbour/);
  }, 300_000);
});
