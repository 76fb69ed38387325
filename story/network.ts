// The estuary's places and gates, and Kaito's barrier over the mycelial network.
import { actsFor, FACILITIES, KEEPERS, placeOf } from './cast.ts';
import { isFree } from './stock.ts';
import { addPictures } from './media.ts';
import type { Script } from './script.ts';
import { ballot, ELECTORATE, propose } from './voting.ts';

const KEEPER = KEEPERS[0] as string;
const HOSTS = ['community', ...FACILITIES.map(({ name }) => name)];
const GATES = { 'quay-gate': 'Quay Gate', 'dyke-gate': 'Dyke Gate' };

const siteOf = (host: string): string => (host === 'community' ? 'common-store-place' : `${host}-place`);

/** Each place is named like the location of its lots, so the year's handovers draw the map. */
export function mapPlaces(s: Script): void {
  for (const host of HOSTS)
    s.send(KEEPER, 'POST /places', { name: placeOf(host), party: `{${host}}` }, { save: { [siteOf(host)]: 'id' } });
  for (const [gate, name] of Object.entries(GATES)) {
    s.send(KEEPER, 'POST /places', { name, party: '{community}' }, { save: { [gate]: 'id' } });
    s.send(KEEPER, `PUT /places/{${gate}}/gate`, { gate: true });
  }
}

/** Lots go to a gate's weighbridge and back. */
function weighAt(s: Script, gate: keyof typeof GATES, host: string, lots: number): void {
  for (const lot of s.lots.filter((one) => one.custodian === host && isFree(one)).slice(0, lots))
    for (const place of [gate, siteOf(host)])
      s.send(actsFor(host), `POST /lots/{${lot.name}}/moves`, { place: `{${place}}` });
}

/** From 12 to 13 September. The barrier stands until the Carnival is over. */
export function holdTheGates(s: Script): void {
  s.on('2147-09-12T08:00:00Z');
  addPictures(s);
  weighAt(s, 'quay-gate', 'community', 5);
  weighAt(s, 'quay-gate', 'carnival-ground', 2);
  weighAt(s, 'dyke-gate', 'biovivarium', 4);
  weighAt(s, 'dyke-gate', 'mycelial-network', 2);
  propose(s, {
    name: 'mycelial-barrier',
    title: 'Mycelial network barrier',
    prose:
      'The blockade lets Tidal Carriers through. Nobody at all should be able to take what we have hidden in the network.',
    measure: {
      kind: 'raise-barrier',
      scope: { materials: ['biosilk', 'mycelium-board'], parties: 'all-external', exceptions: [] },
      transit: 'return',
      reasons: 'The great canopy is in the mycelial network, and the barges are waiting for it.',
      until: '2147-09-21T12:00:00Z',
    },
    proposer: 'kaito',
    admittedBy: 'iva',
    opensAt: '2147-09-12T15:00:00Z',
    closesAt: '2147-09-13T16:00:00Z',
  });
  s.on('2147-09-12T16:00:00Z');
  for (const [i, voter] of ELECTORATE.slice(0, 60).entries())
    ballot(s, 'mycelial-barrier', voter, i % 12 === 11 ? 'no' : 'yes');
  s.on('2147-09-13T16:00:00Z');
  s.send(undefined, 'GET /proposals/{mycelial-barrier}', undefined, {
    answer: { state: 'enacted' },
    tell: '13 September. Kaito Muro’s barrier closes over the mycelial network: no biosilk and no board leaves, with anybody.',
  });
  s.on('2147-09-13T18:00:00Z');
  s.send(KEEPER, 'GET /network/gate?label={canopy}&to={tidal-carriers}', undefined, {
    answer: { answer: 'no' },
    tell: 'At the Quay Gate, a keeper checks whether the canopy could leave with Tidal Carriers. The answer is no.',
  });
}
