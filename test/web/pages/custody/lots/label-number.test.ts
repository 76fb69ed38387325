// Every search for a lot accepts its number as printed on the label.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { wordsIn } from '#web/site/words.ts';
import { browserOf, type Browser } from '../../../../support/plain-browser.ts';
import { openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

let town: TownWithYard;
let kim: Browser;
let lot: string;

beforeAll(async () => {
  town = await openTownWithYard();
  kim = await browserOf(town.service, town.kim.id);
  lot = await town.lot(await town.material(), 100);
  await town.passes({});
});
afterAll(() => town.close());

test.each(['en', 'de', 'pt', 'pt-BR'] as const)(
  'a lot is found by the text of a label printed in %s',
  async (language) => {
    const label = wordsIn(language).materials.number({ number: `${lot.slice(0, 4)}\u00a0${lot.slice(4, 8)}` });
    for (const typed of [label, label.replace('\u00a0', ' ')].map((text) => encodeURIComponent(text))) {
      for (const path of [`/search?q=${typed}`, `/lots?search=${typed}`, `/record?thing=${typed}`]) {
        const { html, location } = await kim.open(path);
        expect({ path, isFound: (location ?? html).includes(lot) }).toEqual({ path, isFound: true });
      }
      expect(await town.reads(town.kim, `/lots?search=${typed}`)).toMatchObject({ rows: [{ key: lot }] });
    }
  },
);
