// Splitting, merging and writing off lots.
import { actsFor } from '../cast.ts';
import type { Script } from '../script.ts';

const kg = (amount: string) => ({ amount, unit: 'KGM' });

export function heaps(s: Script): void {
  const keeper = actsFor('community');
  const timber = {
    material: 'timber',
    method: 'weighed',
    owner: '{community}',
    custodian: '{community}',
    location: 'Quay',
    model: 'segregated',
  };
  const stack = 'POST /lots/{timber-stack}';

  s.send(keeper, 'POST /places', { name: 'Timber shed', party: '{community}' }, { save: { 'timber-shed': 'id' } });
  s.send(
    keeper,
    'POST /lots',
    { ...timber, quantity: kg('1800'), provenance: 'The old ferry pier' },
    { save: { 'timber-stack': 'id' } },
  );
  s.send(
    keeper,
    'POST /lots',
    { ...timber, quantity: kg('640'), provenance: 'The Carnival’s stages' },
    { save: { 'stage-timber': 'id' } },
  );
  s.send(keeper, `${stack}/merges`, { lots: ['{stage-timber}'] });
  s.send(
    keeper,
    `${stack}/write-offs`,
    { cause: 'taken', quantity: kg('220'), reason: 'Loaded onto an unmarked barge overnight' },
    {
      save: { 'taken-timber': 'id' },
      tell: 'Timber is taken from the quay overnight. It stays the community’s, and most of it comes back.',
    },
  );
  s.send(keeper, 'POST /lots/{taken-timber}/recoveries', {
    quantity: kg('180'),
    reason: 'Left on the mudflats when the barge ran aground',
  });
  s.send(keeper, `${stack}/moves`, { place: '{timber-shed}' });
  s.send(keeper, `${stack}/splits`, { parts: [kg('400')] }, { save: { 'bench-timber': 'id' } });
  s.send(keeper, 'POST /lots/{bench-timber}/write-offs', { cause: 'used', reason: 'Benches for the assembly hall' });
  s.send(keeper, `${stack}/write-offs`, {
    cause: 'disposed',
    quantity: kg('90'),
    operation: 'R3',
    reason: 'Rotten ends, composted',
  });
}
