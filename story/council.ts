// The council settles two everyday matters, one of them at its table. The members end one of its resolutions.
import { FOUNDERS, MEMBERS } from './cast.ts';
import type { Script } from './script.ts';
import { ballot, ELECTORATE, propose } from './voting.ts';

const DOGS = { name: 'dogs', title: 'No dogs in the sorting shed', prose: 'They scatter what we have sorted.' };
const HANDCARTS = { title: 'Handcarts are back by dusk', prose: 'The night shift needs them too.' };

/** Kaito runs the carts, so he steps out. He writes it down the next morning, and two who voted vouch for it. */
function recordHandcarts(s: Script): void {
  const text = { ...HANDCARTS, decidedBy: 'council', measure: { kind: 'resolution' } };
  const meeting = { title: 'Council at the kitchen table', heldOn: '2147-08-04', council: true };
  const votes = FOUNDERS.map(({ name }) => ({ person: `{${name}}`, vote: name === 'kaito' ? 'stepped-out' : 'yes' }));
  const at = 'POST /proposals/{handcart}/council-vote';
  s.send('kaito', 'POST /sessions/past', meeting, { save: { 'kitchen-table': 'id' } });
  s.send('kaito', 'POST /proposals', text, { save: { handcart: 'id' } });
  s.send('kaito', 'POST /proposals/{handcart}/submission');
  s.send('kaito', at, { session: '{kitchen-table}', textRevision: 1, votes }, { save: { 'handcart-record': 'id' } });
  for (const witness of ['zara', 'iva', 'oren']) s.send(witness, `${at}/confirmation`, { record: '{handcart-record}' });
}

export function planCouncil(s: Script): void {
  s.plan('2147-08-04T09:00:00Z', () => {
    const times = { opensAt: '2147-08-04T16:00:00Z', closesAt: '2147-08-05T16:00:00Z' };
    const by = { proposer: 'kaito', admittedBy: 'iva', decidedBy: 'council' } as const;
    propose(s, { ...DOGS, ...times, ...by, measure: { kind: 'resolution' } });
  });
  s.plan('2147-08-04T18:00:00Z', () => {
    for (const { name: voter } of FOUNDERS) ballot(s, 'dogs', voter, voter === 'oren' ? 'no' : 'yes');
  });
  s.plan('2147-08-05T09:00:00Z', () => recordHandcarts(s));
  s.plan('2147-08-11T09:00:00Z', () => {
    s.send('iva', 'GET /proposals/{handcart}', undefined, {
      answer: { state: 'enacted', certificate: { atTable: true, yes: 3 } },
      tell: 'The four stewards are the council. Round a kitchen table, they decide that the handcarts are back by dusk.',
    });
    s.send('iva', 'GET /proposals/{dogs}', undefined, {
      answer: { state: 'enacted', certificate: { council: true, yes: 3, no: 1 } },
      tell: 'By ballot, they also ban dogs from the sorting shed.',
    });
    propose(s, {
      name: 'dogs-back',
      title: 'Let the dogs back in',
      prose: 'Since the dogs have left the shed, the rats have moved in.',
      measure: { kind: 'resolution', ends: '{dogs}' },
      proposer: MEMBERS[30]?.name as string,
      admittedBy: 'oren',
      opensAt: '2147-08-11T15:00:00Z',
      closesAt: '2147-08-12T15:00:00Z',
    });
  });
  s.plan('2147-08-11T18:00:00Z', () => {
    for (const [n, voter] of ELECTORATE.slice(0, 50).entries()) ballot(s, 'dogs-back', voter, n % 5 ? 'yes' : 'no');
  });
  s.plan('2147-08-13T09:00:00Z', () =>
    s.send('iva', 'GET /proposals/{dogs-back}', undefined, {
      answer: { state: 'enacted' },
      tell: 'The members have the last word, and let the dogs back in.',
    }),
  );
}
