// Correcting entries.
import { KEEPERS } from '../cast.ts';
import type { Script } from '../script.ts';

const [first, second] = KEEPERS as [string, string];
const kg = (amount: string) => ({ amount, unit: 'KGM' });

function takeIn(s: Script, name: string, amount: string): void {
  s.send(
    first,
    'POST /lots',
    {
      material: 'glass-cullet',
      quantity: kg(amount),
      method: 'weighed',
      owner: '{community}',
      custodian: '{community}',
      location: 'Common store',
      provenance: 'Door-to-door collection',
      model: 'segregated',
    },
    { save: { [name]: 'id' } },
  );
}

export function corrections(s: Script): void {
  takeIn(s, 'mistyped-glass', '12500');
  s.send(
    first,
    'POST /lots/{mistyped-glass}/corrections',
    { quantity: kg('12.5'), reason: 'The scale showed grams.' },
    {
      save: { 'glass-correction': 'id' },
      tell: 'A crate of glass goes on the books at a thousand times its weight. One keeper corrects it, and a second confirms.',
    },
  );
  s.send(first, 'POST /corrections/{glass-correction}/confirmation', undefined, { expect: 'MayNotSecondCorrection' });
  s.send(second, 'POST /corrections/{glass-correction}/confirmation');
  takeIn(s, 'doubled-glass', '12.5');
  s.send(first, 'POST /lots/{doubled-glass}/corrections', { reason: 'The same crate, entered twice.' });
}
