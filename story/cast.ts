// Who and what the story is about: names of the play file for people, places and outsiders.
import { people, type Person } from './people.ts';
import type { ActsFor } from './script.ts';

export const FOUNDERS: readonly Person[] = [
  { name: 'zara', fullName: 'Zara Telos' },
  { name: 'oren', fullName: 'Oren Voss' },
  { name: 'iva', fullName: 'Iva Lumin' },
  { name: 'kaito', fullName: 'Kaito Muro' },
];

export const STEWARDS = FOUNDERS.map(({ name }) => name);

export const MEMBERS = people(120);

/** Appointed by the stewards who admit them. */
export const KEEPERS = MEMBERS.slice(0, 12).map(({ name }) => name);

/** Elected by all: who is to be what. */
export const OFFICES = [
  [12, 'guardian'],
  [13, 'guardian'],
  [14, 'guardian'],
  [15, 'guardian'],
  [16, 'auditor'],
  [17, 'auditor'],
  [17, 'arbiter'],
  [18, 'chronicler'],
]
  .map(([n, role]) => ({ ...(MEMBERS[n as number] as Person), role: role as string }))
  .concat({ ...(FOUNDERS[2] as Person), role: 'chronicler' });
const GUARDIAN = (MEMBERS[13] as Person).name;
export const AUDITOR = (MEMBERS[16] as Person).name;
export const ARBITER = (MEMBERS[17] as Person).name;

export interface Place {
  readonly name: string;
  readonly title: string;
  /** The member who acts for it. */
  readonly by: string;
}

export const FACILITIES: readonly Place[] = [
  { name: 'biovivarium', title: 'Biovivarium', by: 'zara' },
  { name: 'biolooms', title: 'Hall of the Biolooms', by: 'zara' },
  { name: 'mycelial-network', title: 'Mycelial Network', by: 'kaito' },
  { name: 'bioreactor-three', title: 'Bioreactor Three', by: KEEPERS[4] as string },
  { name: 'carnival-ground', title: 'Carnival Ground', by: KEEPERS[7] as string },
];

export interface Outsider {
  readonly name: string;
  readonly title: string;
  readonly kind: 'external' | 'carrier';
  readonly agent: string;
  readonly agentName: string;
}

export const OUTSIDERS: readonly Outsider[] = [
  {
    name: 'meridian',
    title: 'Meridian Extraction Syndicate',
    kind: 'external',
    agent: 'meridian-agent',
    agentName: 'Lucan Vane',
  },
  {
    name: 'aurelia',
    title: 'Aurelia Commodities',
    kind: 'external',
    agent: 'aurelia-agent',
    agentName: 'Sabine Croix',
  },
  {
    name: 'deepwell',
    title: 'Deepwell Minerals',
    kind: 'external',
    agent: 'deepwell-agent',
    agentName: 'Piers Holloway',
  },
  { name: 'ferrum', title: 'Ferrum Recovery', kind: 'external', agent: 'ferrum-agent', agentName: 'Tilda Brandt' },
  { name: 'tidal-carriers', title: 'Tidal Carriers', kind: 'carrier', agent: 'tidal-agent', agentName: 'Marama Tui' },
];

/** The person of a name of the play file. */
export function personOf(name: string): Person {
  const outsider = OUTSIDERS.find(({ agent }) => agent === name);
  const person = outsider
    ? { name, fullName: outsider.agentName }
    : [...FOUNDERS, ...MEMBERS].find((one) => one.name === name);
  if (!person) throw new Error(`nobody is called ${name}`);
  return person;
}

/** Somebody whom visitors of the example can be. For these people the story ends with matters that wait for them. */
export interface Part extends Person {
  readonly key: 'steward' | 'member' | 'keeper' | 'guardian' | 'arbiter' | 'chronicler' | 'outsider';
  /** The party that they act for. */
  readonly party?: string;
}

export const PARTS: readonly Part[] = [
  { key: 'steward', ...personOf('zara') },
  { key: 'member', ...personOf('rosa-quispe') },
  { key: 'keeper', ...personOf(KEEPERS[4] as string), party: 'bioreactor-three' },
  { key: 'guardian', ...personOf(GUARDIAN) },
  { key: 'arbiter', ...personOf(ARBITER) },
  { key: 'chronicler', ...personOf('iva') },
  { key: 'outsider', ...personOf('meridian-agent'), party: 'meridian' },
];

/** The outside companies. Those that ask more often are listed more often. */
export const RAIDERS = [0, 1, 0, 2, 0, 3, 1, 0].map((n) => OUTSIDERS[n] as Outsider);

export const placeOf = (holder: string): string =>
  [...FACILITIES, ...OUTSIDERS].find(({ name }) => name === holder)?.title ??
  (holder === 'community' ? 'Common store' : 'Home workshop');

/** The community's lots are moved by a keeper, a facility's and an outsider's by who acts for it, a member's by the member. */
export const actsFor: ActsFor = (party) => {
  if (party === 'community') return KEEPERS[0] as string;
  return (
    FACILITIES.find(({ name }) => name === party)?.by ?? OUTSIDERS.find(({ name }) => name === party)?.agent ?? party
  );
};

export interface Stuff {
  readonly code: string;
  readonly name: string;
  readonly wasteCode?: string;
  readonly productClass?: string;
}

export const MATERIALS: readonly Stuff[] = [
  { code: 'biosilk', name: 'Biosilk', productClass: 'spun biopolymer' },
  { code: 'mycelium-board', name: 'Mycelium board', productClass: 'grown composite' },
  { code: 'bioplastic-pellets', name: 'Bioplastic pellets', productClass: 'biopolymer' },
  { code: 'pet-flakes', name: 'PET flakes', wasteCode: '191204' },
  { code: 'copper-scrap', name: 'Copper and brass scrap', wasteCode: '170401' },
  { code: 'glass-cullet', name: 'Glass cullet', wasteCode: '191205' },
  { code: 'textile-fibre', name: 'Textile fibre', wasteCode: '191208' },
  { code: 'magnet-scrap', name: 'Scrap magnets', wasteCode: '160216' },
  { code: 'food-scraps', name: 'Food scraps', wasteCode: '200108' },
  { code: 'digestate', name: 'Liquid fertiliser', wasteCode: '190603' },
  { code: 'timber', name: 'Sorted timber', wasteCode: '191207' },
];

export const LIVING = ['biosilk', 'mycelium-board', 'bioplastic-pellets'];
