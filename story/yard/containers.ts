// Packing lots.
import { actsFor } from '../cast.ts';
import type { Script } from '../script.ts';

export function containers(s: Script): void {
  const keeper = actsFor('community');
  const weaver = actsFor('biolooms');
  const held = {
    owner: '{community}',
    custodian: '{community}',
    location: 'Packing hall',
    provenance: 'Sorted for the looms',
    model: 'segregated',
  };
  s.send(keeper, 'POST /places', { name: held.location, party: '{community}' }, { save: { 'packing-hall': 'id' } });
  s.send(
    keeper,
    'POST /places',
    { name: 'Loading dock of the Biolooms', party: '{biolooms}' },
    { save: { 'loom-dock': 'id' } },
  );
  for (const [material, amount] of [
    ['textile-fibre', '180'],
    ['pet-flakes', '240'],
  ] as const) {
    const lot = { ...held, material, quantity: { amount, unit: 'KGM' }, method: 'weighed' };
    s.send(keeper, 'POST /lots', lot, { save: { [`packed-${material}`]: 'id' } });
  }
  const lots = ['{packed-textile-fibre}', '{packed-pet-flakes}'];
  s.send(
    keeper,
    'POST /containers',
    { name: 'Pallet 12', place: '{packing-hall}', lots },
    { save: { 'pallet-12': 'id' } },
  );
  s.send(
    keeper,
    'POST /containers/{pallet-12}/offers',
    { to: '{biolooms}', passes: 'custody' },
    { save: { 'pallet-offer': 'id' } },
  );
  s.send(
    weaver,
    'POST /containers/{pallet-12}/offers/{pallet-offer}/acceptance',
    { place: '{loom-dock}' },
    {
      tell: 'Fibre and flakes go to the Biolooms on one pallet, with one signature.',
    },
  );
}
