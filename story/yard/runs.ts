// Facilities, runs and yields: the districts' shares are decided in December, and served in the last week of the year.
import { actsFor, KEEPERS, personOf } from '../cast.ts';
import type { Json, Script } from '../script.ts';
import { kg } from '../stock.ts';
import { adopt, ballot, ELECTORATE, propose, type Motion } from '../voting.ts';

const DISTRICTS = [
  { name: 'north-quay', title: 'North Quay', by: KEEPERS[8] as string },
  { name: 'salt-marsh', title: 'Salt Marsh', by: KEEPERS[9] as string },
] as const;

export function proposeShares(s: Script, times: Pick<Motion, 'opensAt' | 'closesAt'>): void {
  for (const { name, title, by } of DISTRICTS)
    s.party(name, 'facility', title, 'zara', '2148-03-31T00:00:00Z', personOf(by));
  s.send('zara', 'POST /materials', { material: 'garden-soil', name: 'Garden soil', productClass: 'soil improver' });
  const shares = [
    ...DISTRICTS.map(({ name }) => ({ to: `{${name}}`, share: { n: 2, d: 5 } })),
    { to: 'school-gardens', share: { n: 1, d: 5 } },
  ];
  propose(s, {
    name: 'soil-shares',
    title: 'Soil for every district',
    proposer: 'kaito',
    admittedBy: 'zara',
    ...times,
    prose:
      'North Quay and Salt Marsh each get two fifths of the soil from our bioreactors. The school gardens get the rest.',
    measure: adopt('soil-shares', { kind: 'allocation', id: 'soil', materials: ['garden-soil'], days: 90, shares }),
  });
}

export function voteOnShares(s: Script): void {
  for (const [n, voter] of ELECTORATE.slice(0, 49).entries())
    ballot(s, 'soil-shares', voter, n % 9 === 8 ? 'no' : 'yes');
}

/** Takes in a facility's feedstock as the lot `<facility>-feed`. */
function prepare(s: Script, facility: string, feed: Readonly<Record<string, Json>>): void {
  const lot = {
    ...feed,
    method: 'weighed',
    owner: '{community}',
    custodian: `{${facility}}`,
    location: 'Feed hopper',
    model: 'segregated',
  };
  s.send(actsFor(facility), 'POST /lots', lot, { save: { [`${facility}-feed`]: 'id' } });
}

function spinning(s: Script): void {
  const by = actsFor('biolooms');
  const material = 'bioplastic-pellets';
  const making = (silk: number, water: number) => ({
    outputs: [{ material: 'biosilk', quantity: kg(silk) }],
    losses: [{ name: 'Water', mass: kg(water) }],
  });
  prepare(s, 'biolooms', { material, quantity: kg(900), provenance: 'Carnival costumes, ground down' });
  const recipe = { name: 'Plain biosilk', tolerance: 4, inputs: [{ material, quantity: kg(100) }], ...making(82, 18) };
  s.send(by, 'POST /facilities/{biolooms}/recipes', recipe, { save: { 'plain-biosilk': 'id' } });
  const run = {
    facility: '{biolooms}',
    recipe: '{plain-biosilk}',
    inputs: [{ lot: '{biolooms-feed}', quantity: kg(300) }],
  };
  s.send(by, 'POST /runs', { ...run, ...making(244, 55) });
  s.send(by, 'POST /runs', { ...run, ...making(219, 78) }, { save: { 'wet-run': 'id' } });
  s.send(
    actsFor('community'),
    'POST /runs/{wet-run}/review',
    { note: 'These sacks were caught in the flood, so the pellets were wet.' },
    {
      tell: 'The Biolooms spin pellets into biosilk. One run falls short of the recipe, and a keeper finds out why.',
    },
  );
}

function digesting(s: Script): void {
  const by = actsFor('bioreactor-three');
  prepare(s, 'bioreactor-three', {
    material: 'food-scraps',
    quantity: kg(6000),
    provenance: 'The midwinter kitchens',
  });
  s.send(
    by,
    'POST /runs',
    {
      facility: '{bioreactor-three}',
      inputs: [{ lot: '{bioreactor-three-feed}' }],
      outputs: [
        { material: 'garden-soil', quantity: kg(2000) },
        { material: 'digestate', quantity: { amount: '2900', unit: 'LTR' }, mass: kg(2950) },
      ],
      losses: [
        { name: 'Off-gas', mass: kg(720) },
        { name: 'Water', mass: kg(290) },
      ],
    },
    { save: { soil: 'events.0.data.outputs.0.lot' } },
  );
}

function sharingOut(s: Script): void {
  const keeper = actsFor('bioreactor-three');
  for (const { name, by } of DISTRICTS) s.send(by, `PUT /facilities/{${name}}`, { type: 'district', state: 'in-use' });
  s.send(keeper, 'GET /yields', undefined, {
    within: 30,
    answer: { rows: [{ due: kg(800) }, { due: kg(800) }, { due: kg(400) }] },
    tell: 'Bioreactor Three turns food scraps into two tonnes of soil. Each district is due 800 kg.',
  });
  const [quay, marsh] = DISTRICTS;
  for (const [{ name, by }, amount, answer] of [
    [quay, 800, 'acceptance'],
    [marsh, 700, 'refusal'],
    [marsh, 350, 'acceptance'],
  ] as const) {
    const save = { 'soil-load': 'events.0.data.part', 'soil-offer': 'id' };
    s.send(
      keeper,
      'POST /lots/{soil}/offers',
      { to: `{${name}}`, passes: 'ownership-and-custody', quantity: kg(amount) },
      { save },
    );
    const arrival = answer === 'acceptance' ? { location: 'Community gardens' } : undefined;
    s.send(by, `POST /lots/{soil-load}/offers/{soil-offer}/${answer}`, arrival);
  }
}

export function runs(s: Script): void {
  spinning(s);
  digesting(s);
  sharingOut(s);
}
