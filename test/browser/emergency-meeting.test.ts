// A community founded on the pages calls an emergency meeting with nothing prepared.
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { barriers, inBrowser } from '../support/browser.ts';
import { SimulatedService } from '../support/simulated-service.ts';
import { follow, found, home, sees, start, submit } from './founders.ts';

inBrowser('a small group', (browser) => {
  let simulated: SimulatedService;
  beforeEach(async () => {
    simulated = await SimulatedService.open();
  });
  afterEach(() => simulated.close());

  test('calls an emergency meeting to raise a barrier, with nothing prepared', async () => {
    const [zara, oren] = await found(browser, simulated.service);
    await start(zara, 'Call a meeting');
    await follow(zara, 'Call an emergency meeting');
    await follow(zara, 'Raise a barrier');
    await zara.getByLabel('All materials').check();
    await zara.getByLabel('Reason for a refusal').fill('A buyer is taking loads at night.');
    expect(await barriers(zara)).toEqual([]);
    await submit(zara, 'Submit it for an emergency meeting');
    await sees(zara, 'ask Iva or Oren to open this proposal');

    await home(oren);
    await follow(oren, 'Review');
    await submit(oren, 'Urgent: admit it for an emergency meeting');
    await oren.getByLabel('Where?').fill('The yard');
    await submit(oren, 'Call the emergency meeting');
    await oren.getByRole('heading', { level: 1, name: 'Barrier on all materials' }).waitFor();
  });
});
