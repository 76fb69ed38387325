// Taking loads in.
import { KEEPERS } from '../cast.ts';
import type { Script } from '../script.ts';
import { kg } from '../stock.ts';

export function intake(s: Script): void {
  const keeper = KEEPERS[4];
  const second = KEEPERS[5];
  s.send(keeper, 'POST /places', { name: 'Glass bay', party: '{community}' }, { save: { 'intake-bay': 'id' } });
  s.send(keeper, 'POST /tares', { name: 'Cart 4', mass: kg(1840) });
  s.send(keeper, 'POST /tares', { name: 'Harbour lorry', mass: kg(7420) });

  const glass = {
    material: 'glass-cullet',
    owner: '{community}',
    custodian: '{community}',
    provenance: 'Door-to-door collection',
  };
  s.send(
    keeper,
    'POST /intakes',
    { ...glass, quantity: kg(17_020), tare: kg(7420), place: '{intake-bay}' },
    { save: { 'intake-heap': 'id' } },
  );
  const cart = { ...glass, tare: kg(1840), into: '{intake-heap}' };
  s.send(
    keeper,
    'POST /intakes',
    { ...cart, quantity: kg(62_400) },
    {
      expect: 'ImprobableLoad',
      tell: 'A wet finger adds a zero to a cart of glass. The yard asks before it records sixty tonnes.',
    },
  );
  s.send(keeper, 'POST /intakes', { ...cart, quantity: kg(6240) });

  const refused = {
    kind: 'offer',
    material: 'glass-cullet',
    quantity: kg(21_000),
    lot: '{intake-heap}',
    party: '{biolooms}',
  };
  s.send(keeper, 'POST /open-matters', { ...refused, refusal: 'NotEnoughInLot' }, { save: { 'intake-matter': 'id' } });
  s.send(second, 'POST /open-matters/{intake-matter}/resolution', {
    resolution: 'The figure included the lorry. The Biolooms had no room, so the whole load is back on the heap.',
  });
}
