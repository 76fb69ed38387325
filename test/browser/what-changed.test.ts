// A member finds out why the stock differs between two dates: on a phone, in a community that was founded on the pages.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser } from '../support/browser.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { follow, found, sees, submit, takeIn, turnTo, unfold } from './founders.ts';

inBrowser('what changed', (browser) => {
  let here: ServiceHere;
  beforeAll(async () => {
    here = await startTestService({ argv: ['--clock', 'simulated'] });
    await here.passTime('2147-04-03T09:00:00.000Z');
  });
  afterAll(() => here.close());

  test('in the stock is explained by one page, and a lot and the charter ask in the same way', async () => {
    const [zara, oren] = await found(browser, here);
    await turnTo(zara, 'Materials');
    await follow(zara, /^Take in/);
    await takeIn(zara, 'Slate', 500);
    await here.passTime('2147-04-08T09:00:00.000Z');
    await turnTo(zara, 'Materials');
    await follow(zara, /500 kg of slate/);
    await unfold(zara);
    await follow(zara, 'Used, lost or found');
    await zara.getByLabel('Amount').fill('120');
    await zara.getByText('It happened earlier').click();
    await zara.getByLabel('When did it happen?').fill('2147-04-05T10:00');
    await submit(zara, 'Record it');

    await turnTo(oren, 'Materials');
    await follow(oren, 'What changed?');
    await sees(oren, /Our stock went from 0\skg to 380\skg/);
    await oren.getByLabel('Earlier date').fill('2147-04-04');
    await oren.getByLabel('Later date').fill('2147-04-06');
    await oren.getByLabel('Material', { exact: true }).selectOption({ label: 'Slate' });
    await submit(oren, 'Compare');
    await sees(oren, /Our stock of slate went from 500\skg to 380\skg: 120\skg less/);
    await sees(oren, /Late entry: happened on 5\sApril.*recorded on 8\sApril/);
    expect(await barriers(oren)).toEqual([]);

    await follow(oren, /^Slate, /);
    await follow(oren, 'What changed?');
    await sees(oren, /From the end of 2\sApril\s2147 to now/);
    await sees(oren, /380\skg/);
    expect(await barriers(oren)).toEqual([]);

    await turnTo(oren, 'Decisions', 'Charter');
    await follow(oren, 'What changed?');
    await sees(oren, 'Nothing has changed since it began.');
  }, 600_000);
});
