// In a new town, a steward gives a sensor its key on the page of a place, and revokes it after its alarm.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { inBrowser } from '../support/browser.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { follow, found, home, sees, submit, takeIn, turnTo, unfold } from './founders.ts';
import { inspect } from './shared-phone.ts';

inBrowser('a sensor', (browser) => {
  let clock: SimulatedService;
  beforeAll(async () => void (clock = await SimulatedService.open()));
  afterAll(() => clock.close());

  const raise = (key: string, kind: string) =>
    fetch(`${clock.service.url}/device-alarms`, {
      method: 'POST',
      headers: { authorization: `Bearer ${key}`, 'content-type': 'application/json' },
      body: JSON.stringify({ kind, reading: 'Methane at 4.2%' }),
    });

  test('gets its key on its place’s page, raises the alarm in its own name, and is revoked', async () => {
    const [zara, oren] = await found(browser, clock.service);
    await home(zara);
    await follow(zara, 'Take in a load');
    await takeIn(zara, 'Food scraps', 40, 'Digester');
    await turnTo(zara, 'Materials', 'Places');
    await follow(zara, 'Digester');
    await unfold(zara);
    await follow(zara, 'Devices');
    await sees(zara, 'No device has a key here yet.');
    await zara.getByLabel('What is the device?').fill('Gas sensor on tank 2');
    await inspect(zara, 'sensor-form');
    await submit(zara, 'Create its key');
    await inspect(zara, 'sensor-key');
    const key = /Bearer (\w+)/.exec(await zara.content())![1]!;

    expect((await raise(key, 'leak')).status).toBe(200);
    await home(oren);
    await inspect(oren, 'sensor-today');
    await oren.locator('a[href^="/incidents/"]').filter({ visible: true }).first().click();
    await sees(oren, /Raised by the device .*Gas sensor on tank 2.*Methane at 4\.2%/);
    await inspect(oren, 'sensor-incident');

    await follow(zara, 'Devices at');
    await inspect(zara, 'sensor-list');
    await zara.getByRole('main').getByText('Revoke', { exact: true }).click();
    await submit(zara, /Revoke/);
    await inspect(zara, 'sensor-revoked');
    expect((await raise(key, 'heat')).status).toBe(401);
  });
});
