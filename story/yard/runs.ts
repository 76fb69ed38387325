// The last week of the year: facilities and their runs.
import { actsFor } from '../cast.ts';
import type { Json, Script } from '../script.ts';

const kg = (amount: number) => ({ amount: String(amount), unit: 'KGM' });

/** Describes a facility, and takes in its feedstock as the lot `<facility>-feed`. */
function prepare(s: Script, facility: string, type: string, feed: Readonly<Record<string, Json>>): void {
  const by = actsFor(facility);
  s.send(by, `PUT /facilities/{${facility}}`, { type, state: 'in-use', capacity: { amount: '250', unit: 'TNE' } });
  const lot = { ...feed, method: 'weighed', owner: '{community}', custodian: `{${facility}}`, location: 'Feed hopper', model: 'segregated' };
  s.send(by, 'POST /lots', lot, { save: { [`${facility}-feed`]: 'id' } });
}

function spinning(s: Script): void {
  const [by, material] = [actsFor('biolooms'), 'bioplastic-pellets'];
  const making = (silk: number, water: number) => ({ outputs: [{ material: 'biosilk', quantity: kg(silk) }], losses: [{ name: 'Water', mass: kg(water) }] });
  prepare(s, 'biolooms', 'bioloom', { material, quantity: kg(900), provenance: 'Carnival costumes, ground down' });
  const recipe = { name: 'Plain biosilk', tolerance: 4, inputs: [{ material, quantity: kg(100) }], ...making(82, 18) };
  s.send(by, 'POST /facilities/{biolooms}/recipes', recipe, { save: { 'plain-biosilk': 'id' } });
  const run = { facility: '{biolooms}', recipe: '{plain-biosilk}', inputs: [{ lot: '{biolooms-feed}', quantity: kg(300) }] };
  s.send(by, 'POST /runs', { ...run, ...making(244, 55) });
  s.send(by, 'POST /runs', { ...run, ...making(219, 78) }, { save: { 'wet-run': 'id' } });
  s.send(actsFor('community'), 'POST /runs/{wet-run}/review', { note: 'These sacks stood in the flood. The pellets were wet.' }, {
    tell: 'The Biolooms spin pellets into biosilk. One run falls short of the recipe, and a keeper finds out why.',
  });
}

function digesting(s: Script): void {
  const by = actsFor('bioreactor-three');
  s.send(by, 'POST /materials', { material: 'food-scraps', name: 'Food scraps', wasteCode: '200108' });
  s.send('zara', 'POST /materials', { material: 'garden-soil', name: 'Garden soil', productClass: 'soil improver' });
  prepare(s, 'bioreactor-three', 'bioreactor', { material: 'food-scraps', quantity: kg(6000), provenance: 'The midwinter kitchens' });
  s.send(by, 'POST /runs', {
    facility: '{bioreactor-three}',
    inputs: [{ lot: '{bioreactor-three-feed}' }],
    outputs: [{ material: 'garden-soil', quantity: kg(2000) }, { material: 'digestate', quantity: { amount: '2900', unit: 'LTR' }, mass: kg(2950) }],
    losses: [{ name: 'Off-gas', mass: kg(720) }, { name: 'Water', mass: kg(290) }],
  }, { save: { soil: 'events.0.data.outputs.0.lot' } });
}

export function runs(s: Script): void {
  spinning(s);
  digesting(s);
}
