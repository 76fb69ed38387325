// Glass leaves against Waste Sovereignty, and the record says so.
import { KEEPERS } from '../cast.ts';
import type { Script } from '../script.ts';
import { kg } from '../stock.ts';

export function breach(s: Script): void {
  const [keeper] = KEEPERS;
  const load = {
    material: 'glass-cullet',
    quantity: kg(400),
    method: 'weighed',
    provenance: 'Winter market',
    model: 'segregated',
  };
  const ours = { owner: '{community}', custodian: '{community}', location: 'Common store' };
  s.send(keeper, 'POST /lots', { ...load, ...ours }, { save: { 'market-glass': 'id' } });
  const truck = {
    to: '{recycler}',
    lines: [{ lot: '{market-glass}', quantity: kg(120), price: { amount: '60', currency: 'EUR', per: 'TNE' } }],
    occurredAt: '2147-12-30T11:00:00Z',
  };
  s.plan('2148-01-01T09:00:00Z', () => {
    s.send(keeper, 'POST /sales', truck, { expect: 'DeniedByProtocol', save: { 'blocked-glass': 'details.attempt' } });
    const explanation =
      'The driver came for cans, and took the bin of glass beside them too. The weekend shift had not heard that glass stays here now.';
    s.send(
      keeper,
      'POST /breaches',
      { ...truck, attempts: ['{blocked-glass}'], explanation },
      { save: { breach: 'id' } },
    );
    s.send('zara', 'POST /breaches/{breach}/confirmation', undefined, {
      tell: '120 kg of glass have left on a truck, against Waste Sovereignty. The keeper reports it, and Zara confirms it.',
    });
  });
}
