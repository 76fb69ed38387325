// Counting stock.
import { KEEPERS } from '../cast.ts';
import type { Script } from '../script.ts';

const SHED = [
  { material: 'glass-cullet', book: '8400', counted: '7650' },
  { material: 'pet-flakes', book: '2200', counted: '2235' },
  { material: 'textile-fibre', book: '640', counted: '640' },
];

export function counts(s: Script): void {
  const [keeper, second] = KEEPERS;
  const held = {
    owner: '{community}',
    custodian: '{community}',
    location: 'Salt shed',
    provenance: 'Autumn collection',
    model: 'segregated',
  };
  s.send(keeper, 'POST /places', { name: held.location, party: '{community}' }, { save: { 'salt-shed': 'id' } });
  for (const { material, book } of SHED) {
    const lot = { ...held, material, quantity: { amount: book, unit: 'KGM' }, method: 'estimated' };
    s.send(keeper, 'POST /lots', lot, { save: { [`counted-${material}`]: 'id' } });
  }
  const lots = SHED.map(({ material, counted }) => ({
    lot: `{counted-${material}}`,
    quantity: { amount: counted, unit: 'KGM' },
  }));
  s.send(keeper, 'POST /counts', { place: '{salt-shed}', lots }, { save: { 'shed-count': 'id' } });
  s.send(second, 'POST /counts/{shed-count}/lots/{counted-glass-cullet}/confirmation', undefined, {
    tell: 'The count of the salt shed comes up 750 kg of glass short. A second keeper checks before the loss is booked.',
  });
}
