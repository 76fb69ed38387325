// What a party from outside could ask for, by what is in force.
import { expect, test } from '@jest/globals';
import { CHARTER_STREAM, type CharterEvent } from '#community';
import { requestableMaterials } from '#custody';
import { mandatesView, protocolStatusView } from '#governance';
import { after } from '#kernel';
import { Commons, idOf, MIDSUMMER, silkStays } from '../commons.ts';

test('a party can get the materials that no protocol or barrier keeps from it', async () => {
  const commons = await Commons.found();
  for (const name of ['meridian', 'aurelia']) await commons.party(name, 'external');
  const open = (party: string, days = 0) =>
    requestableMaterials(
      idOf(party),
      ['biosilk', 'pet-flakes'],
      commons.tables(protocolStatusView),
      commons.tables(mandatesView),
      after(MIDSUMMER, { days }),
    );
  expect(open('meridian')).toEqual(['biosilk', 'pet-flakes']);
  await commons.enact('silk-stays', silkStays({ exceptions: [idOf('aurelia')] }));
  expect([open('meridian'), open('aurelia')]).toEqual([['pet-flakes'], ['biosilk', 'pet-flakes']]);
  const scope = { materials: 'all', parties: [idOf('meridian')], exceptions: [] } as const;
  await commons.tell<CharterEvent>(CHARTER_STREAM, {
    type: 'BarrierRaised',
    data: {
      proposal: idOf('storm'),
      title: 'Storm',
      scope,
      transit: 'finish',
      reasons: 'A storm.',
      until: after(MIDSUMMER, { days: 3 }),
      charterRevision: 3,
    },
  });
  expect([open('meridian'), open('aurelia'), open('meridian', 3)]).toEqual([
    [],
    ['biosilk', 'pet-flakes'],
    ['pet-flakes'],
  ]);
});
