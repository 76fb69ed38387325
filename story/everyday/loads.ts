// What comes in through the year, and what the town builds from it.
import { actsFor, KEEPERS, placeOf } from '../cast.ts';
import { Die } from '../die.ts';
import type { Script } from '../script.ts';
import { ourLots } from '../stock.ts';

/** The size of a load in each month, in percent of the usual one. */
const SEASONS = {
  storms: [115, 120, 110, 105, 90, 85, 80, 65, 105, 110, 120, 90],
  summer: [75, 70, 80, 105, 105, 135, 130, 85, 165, 115, 105, 50],
  harvest: [80, 75, 80, 90, 95, 100, 110, 120, 140, 125, 100, 90],
};

interface Round {
  readonly material: string;
  /** The first load, and the weeks between loads. */
  readonly first: string;
  readonly weeks: number;
  readonly usualKg: number;
  readonly season?: keyof typeof SEASONS;
  readonly sources: readonly string[];
  /** By default, the common store. */
  readonly to?: string;
}

const ROUNDS: readonly Round[] = [
  {
    material: 'bioplastic-pellets',
    first: '2147-01-16T09:10:00Z',
    weeks: 1,
    usualKg: 8600,
    season: 'storms',
    sources: ['Beach clean-up', 'Dredged from the estuary', 'The old packaging plant'],
  },
  {
    material: 'food-scraps',
    first: '2147-01-17T08:20:00Z',
    weeks: 2,
    usualKg: 4800,
    season: 'harvest',
    sources: ['The town’s kitchens', 'The fish market', 'The vegetable market'],
    to: 'bioreactor-three',
  },
  {
    material: 'textile-fibre',
    first: '2147-01-24T13:30:00Z',
    weeks: 2,
    usualKg: 1300,
    sources: ['Clothes collection', 'Old nets and sails'],
  },
  {
    material: 'glass-cullet',
    first: '2147-01-18T10:40:00Z',
    weeks: 1,
    usualKg: 9600,
    season: 'summer',
    sources: ['Door-to-door collection', 'Bottle banks', 'Windows of the old arcology'],
  },
  {
    material: 'copper-scrap',
    first: '2147-01-19T14:15:00Z',
    weeks: 3,
    usualKg: 2300,
    sources: ['Cables from the old arcology', 'The repair cafés'],
  },
  {
    material: 'timber',
    first: '2147-01-26T11:00:00Z',
    weeks: 3,
    usualKg: 3400,
    season: 'storms',
    sources: ['Driftwood', 'A demolished warehouse'],
  },
  { material: 'magnet-scrap', first: '2147-02-02T15:00:00Z', weeks: 9, usualKg: 160, sources: ['The repair cafés'] },
  {
    material: 'pet-flakes',
    first: '2147-01-20T08:30:00Z',
    weeks: 1,
    usualKg: 5000,
    season: 'summer',
    sources: ['Door-to-door collection', 'The river boom', 'Beach clean-up'],
  },
];

export function planLoads(s: Script): void {
  const die = new Die(1);
  for (const { material, first, weeks, usualKg, season, sources, to = 'community' } of ROUNDS) {
    s.every(weeks, first, (n) => {
      const inSeason = season ? (SEASONS[season][new Date(s.instant).getUTCMonth()] as number) / 100 : 1;
      // The rounds take four months to reach the whole town.
      const reach = Math.min(1, 0.65 + (n * weeks) / 50);
      const amount = String(die.about(usualKg * inSeason * reach, 10));
      s.lot(die.pick(KEEPERS), material, amount, 'KGM', 'community', to, placeOf(to), die.pick(sources));
    });
  }
}

const USES = [
  ['glass-cullet', 'Foam glass for the dyke path'],
  ['pet-flakes', 'Water pipes for Salt Marsh'],
  ['bioplastic-pellets', 'Roof panels for North Quay'],
  ['glass-cullet', 'Panes for the greenhouses'],
  ['textile-fibre', 'Insulation for the school'],
  ['bioplastic-pellets', 'Crates and seed trays'],
] as const;

/** Every week from May, the oldest lot of a material in the common store is used up. */
export function planUse(s: Script): void {
  s.every(1, '2147-05-04T15:30:00Z', (n) => {
    const [material, reason] = USES[n % USES.length] as (typeof USES)[number];
    const [lot] = ourLots(s, material, 'community');
    if (!lot) return;
    s.send(actsFor('community'), `POST /lots/{${lot.name}}/write-offs`, { cause: 'used', reason });
    lot.amount = 0;
  });
}
