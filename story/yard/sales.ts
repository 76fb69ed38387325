// Sales to buyers without an account.
import { actsFor, KEEPERS } from '../cast.ts';
import { GIFT } from '../everyday/prices.ts';
import type { Script } from '../script.ts';
import { kg } from '../stock.ts';

/** A truck with three lines. The buyer's scale shows a little less. */
function sellTruck(s: Script): void {
  const [keeper, second] = KEEPERS;
  const goods = [
    ['cardboard', 'Cardboard', '15 01 01', 1240, { amount: '115', currency: 'EUR', per: 'TNE' }],
    ['cans', 'Cans', '15 01 04', 280, { amount: '1.35', currency: 'EUR', per: 'KGM' }],
  ] as const;
  for (const [material, name, wasteCode, weight] of goods) {
    s.send(keeper, 'POST /materials', { material, name, wasteCode });
    const load = {
      material,
      quantity: kg(weight),
      method: 'weighed',
      provenance: 'Winter market',
      model: 'segregated',
    };
    const ours = { owner: '{community}', custodian: '{community}', location: 'Common store' };
    s.send(keeper, 'POST /lots', { ...load, ...ours }, { save: { [`truck-${material}`]: 'id' } });
  }
  s.send(keeper, 'POST /parties', { kind: 'external', name: 'Estuary Recycling' }, { save: { recycler: 'id' } });
  const lines = [
    ...goods.map(([material, , , , price]) => ({ lot: `{truck-${material}}`, price })),
    { lot: '{slate}', quantity: kg(60), price: GIFT },
  ];
  s.send(keeper, 'POST /sales', { to: '{recycler}', lines }, { save: { truck: 'id' } });
  const weighed = [{ lot: '{truck-cardboard}', arrived: kg(1198) }];
  s.send(keeper, 'POST /sales/{truck}/corrections', { lines: weighed }, { save: { weights: 'id' } });
  s.send(second, 'POST /sales/{truck}/corrections/{weights}/confirmation');
}

export function sales(s: Script): void {
  const keeper = actsFor('community');
  const passes = 'ownership-and-custody';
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
  sellTruck(s);
}
