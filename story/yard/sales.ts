// A sale to a buyer without an account.
import { actsFor } from '../cast.ts';
import type { Script } from '../script.ts';
import { kg } from '../stock.ts';

export function sales(s: Script): void {
  const [keeper, passes] = [actsFor('community'), 'ownership-and-custody'];
  const material = 'roof-slate';
  s.send(keeper, 'POST /materials', { material, name: 'Roof slate', productClass: 'building material' });
  s.send(
    keeper,
    'POST /lots',
    {
      material,
      quantity: kg(900),
      method: 'weighed',
      owner: '{community}',
      custodian: '{community}',
      location: 'Common store',
      provenance: 'The old customs house',
      model: 'segregated',
    },
    { save: { slate: 'id' } },
  );
  s.send(keeper, 'POST /parties', { kind: 'external', name: 'Harbour Roofing' }, { save: { roofer: 'id' } });
  s.send(
    keeper,
    'POST /lots/{slate}/handovers',
    { to: '{roofer}', passes, quantity: kg(600) },
    { save: { 'sold-slate': 'events.0.data.part' } },
  );
  s.send(
    keeper,
    'POST /lots/{sold-slate}/handovers',
    { to: '{community}', passes, quantity: kg(40) },
    { tell: 'A roofer without an account buys 600 kg of slate and brings 40 kg back. The keeper records both.' },
  );
}
