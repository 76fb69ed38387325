// Members bring what they have collected to the scale, and are paid by weight.
import { KEEPERS, MEMBERS } from '../cast.ts';
import type { Script } from '../script.ts';
import { kg } from '../stock.ts';

const COLLECTORS = MEMBERS.slice(19, 25).map(({ name }) => `{${name}}`);

export function brought(s: Script): void {
  const keeper = KEEPERS[4];
  const ours = { owner: '{community}', custodian: '{community}' };
  s.send(keeper, 'POST /places', { name: 'Collectors’ bay', party: '{community}' }, { save: { 'brought-bay': 'id' } });
  for (const [material, weights] of [
    ['glass-cullet', [42, 18.5, 63, 27, 35.5]],
    ['pet-flakes', [12, 7.5, 21]],
  ] as const)
    for (const [n, weight] of weights.entries()) {
      const where = n === 0 ? { place: '{brought-bay}' } : { into: '{brought-0}' };
      const load = { ...ours, ...where, material, quantity: kg(weight), broughtBy: COLLECTORS[n] };
      s.send(keeper, 'POST /intakes', load, { save: { [`brought-${n}`]: 'id' } });
    }
  s.send(keeper, 'PUT /lots/{brought-2}/bringer', { member: COLLECTORS[5] }, { save: { 'loads-named': 'position' } });
  s.send(keeper, 'POST /paydays', {
    until: '{loads-named}',
    method: 'weight',
    share: { amount: '90', currency: 'EUR' },
  });
}
