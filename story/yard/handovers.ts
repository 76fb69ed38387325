// Handing over loads.
import { actsFor } from '../cast.ts';
import type { Script } from '../script.ts';
import { kg } from '../stock.ts';

export function handovers(s: Script): void {
  const keeper = actsFor('community');
  const weaver = actsFor('biolooms');
  const material = 'pet-flakes';
  /** Gives the offer's path. */
  const send = (load: string, amount: number, more: { readonly request?: string } = {}): string => {
    const save = { [load]: 'events.0.data.part', [`${load}-offer`]: 'id' };
    s.send(
      keeper,
      'POST /lots/{flakes-for-looms}/offers',
      { to: '{biolooms}', passes: 'custody', quantity: kg(amount), ...more },
      { save },
    );
    return `/lots/{${load}}/offers/{${load}-offer}`;
  };

  s.send(
    keeper,
    'POST /lots',
    {
      material,
      quantity: kg(9400),
      method: 'weighed',
      owner: '{community}',
      custodian: '{community}',
      location: 'Common store',
      provenance: 'Bottles from the winter storms',
      model: 'segregated',
    },
    { save: { 'flakes-for-looms': 'id' } },
  );
  s.send(
    weaver,
    'POST /requests',
    { party: '{biolooms}', material, quantity: kg(6300), purpose: 'Sailcloth for the spring' },
    {
      save: { 'flakes-wanted': 'id' },
    },
  );
  const first = send('wet-flakes', 6300, { request: '{flakes-wanted}' });
  const second = send('dry-flakes', 2200);

  const location = 'Hall of the Biolooms';
  s.send(
    weaver,
    `POST ${first}/acceptance`,
    { arrived: kg(5400), refused: kg(1200), reason: 'Wet', location },
    {
      tell: 'A load of PET flakes reaches the Biolooms 900 kg short, and 1,200 kg of it go back wet.',
    },
  );
  s.send(weaver, `POST ${second}/acceptance`, { arrived: kg(2180), location });
  s.send(keeper, `POST ${first}/explanation`, { agrees: true, explanation: 'A bale slid off the barge at the lock.' });
  s.send(
    keeper,
    `POST ${second}/explanation`,
    { agrees: true, explanation: 'Our scales differ.' },
    {
      expect: 'NoOpenDifference',
      tell: 'The keeper answers for the lost bale. A second load is only 20 kg light, which needs no answer.',
    },
  );
}
