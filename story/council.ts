// The council settles two everyday matters. The members end one of its resolutions.
import { FOUNDERS, MEMBERS } from './cast.ts';
import type { Script } from './script.ts';
import { ballot, ELECTORATE, propose } from './voting.ts';

const RESOLUTIONS = [
  { name: 'dogs', title: 'No dogs in the sorting shed', prose: 'They scatter what we have sorted.' },
  { name: 'handcart', title: 'Handcarts are back by dusk', prose: 'The night shift needs them too.' },
];

export function planCouncil(s: Script): void {
  s.plan('2147-08-04T09:00:00Z', () => {
    const times = { opensAt: '2147-08-04T16:00:00Z', closesAt: '2147-08-05T16:00:00Z' };
    const by = { proposer: 'kaito', admittedBy: 'iva', decidedBy: 'council' } as const;
    for (const text of RESOLUTIONS) propose(s, { ...text, ...times, ...by, measure: { kind: 'resolution' } });
  });
  s.plan('2147-08-04T18:00:00Z', () => {
    for (const { name: voter } of FOUNDERS) {
      ballot(s, 'dogs', voter, voter === 'oren' ? 'no' : 'yes');
      ballot(s, 'handcart', voter, 'yes');
    }
  });
  s.plan('2147-08-11T09:00:00Z', () => {
    s.send('iva', 'GET /proposals/{dogs}', undefined, {
      answer: { state: 'enacted', certificate: { council: true, yes: 3, no: 1 } },
      tell: 'The four stewards are the council. They want the handcarts back by dusk, and no dogs in the sorting shed.',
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
