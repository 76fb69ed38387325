// The disk is lost, and last night's backup is restored. Members, keepers and a witness all find out.
import { cpSync, existsSync, readdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import type { Page } from 'playwright-core';
import { instantOf, msOfDuration, dayOf } from '#kernel';
import { biolithic } from '../cli/biolithic.ts';
import { SteeredClock } from '../engine/runtime/service.ts';
import { inBrowser, PHONE, signIn } from '../support/browser.ts';
import { findFreePort } from '../support/free-port.ts';
import { Browser } from '../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import type { Townsperson } from '../support/person.ts';
import { TestTown } from '../support/town.ts';
import { inspect } from './shared-phone.ts';
import { until } from '../support/until.ts';

const RESTORED = 'community.backup-restored.v1';
const NOTICE = 'The record was restored from a backup';

async function weigh(page: Page, amount: string): Promise<void> {
  await page.getByRole('main').getByRole('link', { name: 'Take in' }).first().click();
  await page.getByLabel('The scale shows').fill(amount);
  await page.getByRole('radio', { name: 'copper' }).check();
  for (const list of await page.getByRole('combobox', { name: 'Where from?' }).all())
    await list.selectOption({ index: 1 });
  for (const asked of await page.getByRole('textbox', { name: /Where|called/ }).all()) await asked.fill('Old harbour');
  await page.getByRole('button', { name: `Take in ${amount} kg` }).click();
  await recorded(page, amount).waitFor();
}

const recorded = (page: Page, amount: string) =>
  page.getByRole('list', { name: 'Recorded', exact: true }).getByText(`${amount} kg`);

inBrowser('a town whose box fails', (browser) => {
  const clock = new SteeredClock(instantOf(Date.now()));
  let files: TemporaryDirectory;
  let here: ServiceHere;
  let town: TestTown;
  let kim: Townsperson;
  let port: string;

  const at = (name: string) => join(files.path, name);
  const start = async () => void (here = await startTestService({ data: at('data'), clock, argv: ['--port', port] }));
  const restores = () => here.service.stores.log.readAll(0).filter(({ type }) => type === RESTORED);
  const pass = (days: number) => {
    clock.pass(msOfDuration({ days }));
    here.service.clockKeeper?.look();
  };

  async function loseDiskAndRestore(...flags: string[]): Promise<void> {
    await here.close();
    rmSync(at('data/log.sqlite'));
    const backup = join(
      at('copy'),
      readdirSync(at('copy')).findLast((name) => name.endsWith('Z'))!,
    );
    const { code, stderr } = await biolithic('restore', backup, '--data', at('data'), ...flags);
    expect([code, stderr.includes('check the paydays')]).toEqual([0, !flags.includes('--move')]);
    expect(existsSync(at('data/last-run'))).toBe(false);
  }

  beforeAll(async () => {
    files = temporaryDirectory();
    port = String(await findFreePort());
    await start();
    town = await TestTown.found(here);
    kim = await town.member('Kim', ['keeper']);
    await town.addsMaterial('copper');
  });
  afterAll(async () => {
    await here?.close();
    files.remove();
  });

  test('tells its members of a restore for two weeks, and gets the lost loads from the keeper’s phone', async () => {
    const vote = await town.proposal('night-bell', [], instantOf(clock.now() + msOfDuration({ days: 20 })));
    const phone = await signIn(await browser.page(PHONE), here, kim.id);
    await phone.goto(`${here.url}/yard`);
    await weigh(phone, '100');
    await biolithic('backup', at('copy'), '--data', at('data'));
    for (const amount of ['250', '33']) await weigh(phone, amount);
    pass(3);
    await phone.reload();
    await recorded(phone, '250').waitFor({ state: 'detached' });
    const key = (await town.does(kim, 'GET /record/key')).body['key'] as string;
    const witness = () => biolithic('witness', here.url, '--key', key, '--keep', at('checkpoint'));
    expect(await witness()).toMatchObject({ code: 0 });

    await phone.goto('about:blank');
    await loseDiskAndRestore();
    cpSync(at('data/restored'), at('marker'));
    await start();
    expect(await witness()).toMatchObject({ code: 1, stderr: expect.stringContaining('HistoryChanged') });
    // As if it had crashed before deleting the marker.
    await here.close();
    cpSync(at('marker'), at('data/restored'));
    await start();
    expect(restores()).toHaveLength(1);

    for (const [name, path] of Object.entries({ today: '/', vote: `/proposals/${vote}` })) {
      await phone.goto(here.url + path);
      await phone.getByRole('heading', { name: NOTICE }).waitFor();
      await inspect(phone, `restored-${name}`);
    }
    await phone.goto(here.url);
    expect(await phone.getByRole('link', { name: 'the paydays' }).getAttribute('href')).toBe('/paydays');
    await phone.goto(`${here.url}/yard`);
    const offer = phone.getByRole('alert').filter({ hasText: '2 entries from this phone may be missing' });
    await offer.waitFor();
    await inspect(phone, 'restored-yard');
    await offer.getByRole('button', { name: 'Send them again' }).click();
    await recorded(phone, '33').waitFor();
    await phone.reload();
    await recorded(phone, '250').waitFor();
    expect(await offer.count()).toBe(0);
    const { body } = await town.does(kim, `GET /balances?waitFor=${await town.head()}`);
    expect(body['rows']).toMatchObject([{ quantity: { amount: '383' } }]);

    await phone.goto('about:blank');
    const visitorsToday = async () => (await new Browser(here.url).open('/')).text;
    pass(13);
    expect(await visitorsToday()).toContain(NOTICE);
    pass(1);
    expect(await visitorsToday()).not.toContain(NOTICE);
  });

  test('says nothing of a mere move', async () => {
    const before = restores().length;
    await biolithic('backup', at('copy'), '--data', at('data'));
    await loseDiskAndRestore('--move');
    await start();
    expect(restores()).toHaveLength(before);
  });

  test('goes on after two months off, once a steward has typed the date', async () => {
    const phone = await signIn(await browser.page(PHONE, { expects: /503/ }), here, town.zara.id);
    await phone.goto('about:blank');
    await here.close();
    clock.jump(msOfDuration({ days: 60 }));
    const starting = start();
    await until(
      () =>
        fetch(`${here.url}/health/live`).then(
          ({ ok }) => ok,
          () => false,
        ),
      'the service to listen',
    );
    await phone.goto(here.url);
    await inspect(phone, 'clock-in-doubt');
    await phone.getByLabel('Today’s date').fill(dayOf(clock.now(), 'Europe/Lisbon'));
    await phone.getByRole('button', { name: 'Confirm the date' }).click();
    await starting;
    await phone.getByRole('link', { name: 'Today' }).first().waitFor();
  });
});
