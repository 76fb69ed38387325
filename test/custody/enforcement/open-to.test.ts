// Which materials an outside party can ask for under the protocols and barriers in force.
import { expect, test } from '@jest/globals';
import { CHARTER_STREAM, type CharterEvent } from '#community';
import { findRefusingRules } from '#custody';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { mandatesView } from '#governance/mandates/mandates.view.ts';
import { after } from '#kernel';
import { InMemoryTown, idOf, MIDSUMMER, silkStays } from '../in-memory-town.ts';

test('a party can get the materials that no protocol or barrier keeps from it', async () => {
  const town = await InMemoryTown.found();
  for (const name of ['meridian', 'aurelia']) await town.party(name, 'external');
  function open(party: string, days = 0) {
    const now = after(MIDSUMMER, { days });
    const refusing = findRefusingRules(idOf(party), town.tables(protocolStatusView), town.tables(mandatesView), now);
    return ['biosilk', 'pet-flakes'].filter((material) => refusing(material).length === 0);
  }
  expect(open('meridian')).toEqual(['biosilk', 'pet-flakes']);
  await town.enact('silk-stays', silkStays({ exceptions: [idOf('aurelia')] }));
  expect([open('meridian'), open('aurelia')]).toEqual([['pet-flakes'], ['biosilk', 'pet-flakes']]);
  const scope = { materials: 'all', parties: [idOf('meridian')], exceptions: [] } as const;
  await town.tell<CharterEvent>(CHARTER_STREAM, {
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
