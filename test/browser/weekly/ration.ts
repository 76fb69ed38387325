// An old agreement about compost becomes a ration, which stops the second handover.
import { expect } from '@jest/globals';
import { barriers } from '../../support/browser.ts';
import { follow, home, sees, submit, takeIn, turnTo, vote } from '../founders.ts';
import type { Group } from '../week/group.ts';

const TITLE = 'Five kilos of compost each';

export async function enforceRation({ zara, oren, iva, mara }: Group): Promise<void> {
  await turnTo(zara, 'Decisions');
  await follow(zara, 'Make a proposal');
  await follow(zara, 'Ration a material');
  await zara.getByLabel('New material').fill('Compost');
  await zara.getByRole('textbox', { name: 'How much may each member take?' }).fill('5');
  await zara.getByLabel('Title').fill(TITLE);
  await zara.getByLabel('What and why?').fill('There is not enough for everybody.');
  expect(await barriers(zara)).toEqual([]);
  await submit(zara, 'See what it would do');
  await submit(zara, 'Submit it');
  await home(oren);
  await follow(oren, 'Review');
  await submit(oren, 'Admit and open the vote');
  await vote([zara, oren, mara, iva], TITLE);
  await submit(iva, 'Close the vote now');

  await turnTo(zara, 'Yard');
  await zara.getByRole('link', { name: 'Take in' }).click();
  await takeIn(zara, 'Compost', 80);
  await turnTo(mara, 'Materials');
  await follow(mara, /80 kg of compost/);
  await sees(mara, 'Yes, up to 5 kg');
  expect(await barriers(mara)).toEqual([]);

  const give = async (lot: RegExp, kg: string) => {
    await turnTo(zara, 'Materials');
    await follow(zara, lot);
    await follow(zara, 'Sell or give away');
    const option = zara.getByRole('option', { name: /^Mara/ });
    await zara.getByLabel('Who gets it?').selectOption({ label: (await option.textContent()) ?? '' });
    await zara.getByLabel('Amount (kg)').fill(kg);
    await submit(zara, 'Record the sale or gift');
  };
  await give(/80 kg of compost/, '4');
  await home(mara);
  await follow(mara, '4 kg of compost from Rivermouth');
  await submit(mara, 'Accept what is ticked');
  await give(/76 kg of compost/, '2');
  await sees(zara, 'Mara has 1 kg of their ration left.');
  expect(await barriers(zara)).toEqual([]);
}
