// The five scenes that `npm run story` prints. Their figures are read from the service, and their dates are checked against it.
import type { Expectation, Script } from './script.ts';

const WHEN_WIDTH = 12;

/** Such as "11 April". */
export const dayOf = (instant: string): string =>
  new Date(instant).toLocaleDateString('en-GB', { day: 'numeric', month: 'long', timeZone: 'UTC' });

const monthOf = (instant: string): string =>
  new Date(instant).toLocaleDateString('en-GB', { month: 'long', timeZone: 'UTC' });

const tell = (s: Script, when: string, what: string): void => s.scene(`   ${when.padEnd(WHEN_WIDTH)} ${what}`);

export const read = (s: Script, path: string, expected: Expectation): void =>
  s.send('iva', `GET ${path}`, undefined, expected);

/** The last noon before Iva files Meridian's accounts. */
export const LOSING_AT = '2147-04-11T12:00:00Z';
export const SOVEREIGNTY_ENACTED_AT = '2147-04-14T12:00:00.000Z';
export const BLOCKADE_ENACTED_AT = '2147-09-12T06:00:00.000Z';

export function theTown(s: Script): void {
  const foundedAt = '2147-01-05T08:00:00.000Z';
  const founders = ['{zara}', '{oren}', '{iva}', '{kaito}'];
  read(s, '/community', { answer: { foundedAt, founders }, save: { 'town-name': 'name' } });
  read(s, '/members?status=member&limit=500', { save: { 'town-members': 'rows.length' } });
  s.scene('{town-name}, 2147: a year in five scenes, played over HTTP.\n\n1. The town');
  tell(s, monthOf(foundedAt), 'Zara, Oren, Iva and Kaito start a community. Soon it has {town-members} members.');
  read(s, '/protocols', { answer: { rows: [] } });
  tell(s, monthOf(s.instant), 'Outsiders buy nearly all the bioplastic. Nothing forbids it yet.');
}

export function theVote(s: Script): void {
  s.scene('2. The vote, and the sabotage');
  read(s, `/proposals/{sovereignty}/outlook?asOf=${LOSING_AT}`, { answer: { outcome: 'NotApproved' } });
  tell(s, dayOf(LOSING_AT), 'Oren’s Waste Sovereignty is losing. Iva shows that Meridian paid the canvassers.');
  read(s, '/protocols/waste-sovereignty', { answer: { enactedAt: SOVEREIGNTY_ENACTED_AT } });
  read(s, '/proposals/{sovereignty}', { save: { 'sovereignty-yes': 'counts.yes', 'sovereignty-no': 'counts.no' } });
  read(s, '/refused-requests/{first-refusal}', { answer: { party: '{meridian}' }, save: { siphoned: 'material' } });
  tell(
    s,
    dayOf(SOVEREIGNTY_ENACTED_AT),
    'It passes, {sovereignty-yes} to {sovereignty-no}. Meridian soon asks for {siphoned}: the siphon attempt is refused.',
  );
}

export function theSabotage(s: Script): void {
  const occurredAt = '2147-08-12T00:10:00.000Z';
  read(s, '/sabotage/{overheating}', {
    answer: { state: 'confirmed', occurredAt },
    save: { 'sabotage-witnesses': 'corroborations' },
  });
  tell(
    s,
    monthOf(occurredAt),
    'Bioreactor Three is found boiling, and {sabotage-witnesses} witnesses confirm the sabotage.',
  );
}

export function theCarnival(s: Script): void {
  const convenedAt = '2147-09-11T21:00:00.000Z';
  const raisedAt = '2147-09-13T16:00:00.000Z';
  s.scene('3. The Carnival');
  read(s, '/sessions/{summit}', { answer: { convenedAt }, save: { 'summit-reasons': 'reasons' } });
  tell(s, dayOf(convenedAt), '{summit-reasons}');
  read(s, '/protocols/blockade', { answer: { enactedAt: BLOCKADE_ENACTED_AT } });
  read(s, '/proposals/{blockade}', { save: { 'blockade-yes': 'counts.yes', 'blockade-no': 'counts.no' } });
  tell(
    s,
    dayOf(BLOCKADE_ENACTED_AT),
    'An emergency meeting votes {blockade-yes} to {blockade-no}: no outsider but the carrier gets any material.',
  );
  read(s, '/barriers', { answer: { rows: [{ raisedAt }] } });
  read(s, `/lots/{canopy}?asOf=${raisedAt}`, { answer: { custodian: '{mycelial-network}' } });
  tell(s, dayOf(raisedAt), 'Kaito’s barrier closes over the mycelial network, with the great canopy inside.');
  read(s, '/dashboard?from=2147-09-14&to=2147-09-20', {
    answer: { custody: { wentOut: '0' } },
    save: { 'carnival-attempts': 'siphonAttempts.count', 'carnival-raiders': 'siphonAttempts.parties.length' },
  });
  tell(s, 'The week', '{carnival-raiders} outsiders make {carnival-attempts} requests. All are refused and recorded.');
}

export function afterwards(s: Script): void {
  const repealedAt = '2147-10-24T08:00:00.000Z';
  const amendedAt = '2147-11-12T08:00:00.000Z';
  s.scene('4. Afterwards');
  read(s, '/protocols/blockade/history', { answer: { rows: [{ endedAt: repealedAt, ending: 'repealed' }] } });
  tell(s, monthOf(repealedAt), 'The barges have gone, and the emergency rule is repealed.');
  const materials = ['biosilk', 'mycelium-board', 'bioplastic-pellets', 'glass-cullet'];
  read(s, '/protocols/waste-sovereignty', { answer: { enactedAt: amendedAt, clauses: [{ materials }] } });
  tell(s, monthOf(amendedAt), 'Waste Sovereignty is amended, and now covers glass.');
}

export function aModelForOthers(s: Script): void {
  s.scene('5. A model for others');
  tell(s, monthOf(s.instant), 'Alder Weir, a town upriver, takes a copy of the protocol.');
}

export function theLastDay(s: Script): void {
  const sinceTheVote = `from=${SOVEREIGNTY_ENACTED_AT.slice(0, 10)}&to=${s.instant.slice(0, 10)}`;
  read(s, `/dashboard?material=bioplastic-pellets&${sinceTheVote}`, { answer: { custody: { wentOut: '0' } } });
  read(s, '/breaches', {
    answer: { rows: [{ lines: [{ material: 'glass-cullet', quantity: { unit: 'KGM' } }] }] },
    save: { breaches: 'rows.length', 'breached-kg': 'rows.0.lines.0.quantity.amount' },
  });
  tell(
    s,
    dayOf(s.instant),
    'No bioplastic has left since the vote. The record has {breaches} breach: {breached-kg} kg of glass.',
  );
  tell(s, '', 'Iva publishes her documentary. Anybody can take it home and check it.');
}
