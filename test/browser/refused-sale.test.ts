// A keeper on a phone is warned of a forbidden sale before sending it.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { barriers, inBrowser, PHONE, signIn } from '../support/browser.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';

inBrowser('a forbidden sale', (browser) => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await openTownWithYard();
  });
  afterAll(() => town.close());

  test('the sale form and the yard name the protocol as soon as the buyer is chosen', async () => {
    const copper = await town.material('Copper');
    const lot = await town.lot(copper, 80);
    await town.enacts('copper-stays', [
      { kind: 'untouchable', id: 'stays', parties: 'all-external', materials: [copper] },
    ]);
    const kim = await signIn(await browser.page(PHONE), town.service, town.kim.id);
    await kim.goto(`${town.service.url}/lots/${lot}/sale`);
    const warning = kim.getByRole('status').getByText('This will be refused');
    await kim.getByLabel('Who gets it?').selectOption({ label: 'Private buyers' });
    await warning.waitFor();
    await kim.getByRole('status').getByText('Protocol: copper-stays').waitFor();
    expect(await barriers(kim)).toEqual([]);
    await kim.getByLabel('Who gets it?').selectOption('');
    await warning.waitFor({ state: 'detached' });

    await kim.goto(`${town.service.url}/yard`);
    await kim.getByRole('link', { name: 'Hand over' }).click();
    await kim.getByRole('link', { name: '80 kg of copper' }).click();
    await kim.locator('select[name=to]').selectOption(':new');
    await warning.waitFor();
    const [notice, button] = await Promise.all(
      ['[role=status] > .wrong', '.yard-go'].map((one) => kim.locator(one).boundingBox()),
    );
    expect(notice!.y + notice!.height).toBeLessThanOrEqual(button!.y);
    await kim.getByRole('status').getByText('Protocol: copper-stays').waitFor();
    expect(await barriers(kim)).toEqual([]);
    await kim.locator('select[name=to]').selectOption({ label: 'Mara' });
    await warning.waitFor({ state: 'detached' });
  });
});
