// December: a protocol that nobody passes copper on alone, the night on which it stood in the way, and the guardian who said so.
import { actsFor, MEMBERS } from './cast.ts';
import { keep, ourLot } from './stock.ts';
import type { Lot, Script } from './script.ts';
import { adopt, ELECTORATE, propose, vote } from './voting.ts';

/** A member, the next one, a keeper who confirms, and a guardian. */
const [taker, other, confirming, guardian] = [MEMBERS[40], MEMBERS[41], MEMBERS[5], MEMBERS[12]].map(
  (one) => one?.name ?? '',
) as [string, string, string, string];

const to = ({ name }: Lot, transfer: string): string => `POST /lots/{${name}}/offers/{${transfer}}`;

/** @returns the copper that it is tried on */
export function twoSignatures(s: Script): Lot {
  s.on('2147-12-13T08:00:00Z');
  propose(s, {
    name: 'copper-signatures',
    title: 'Two signatures for copper',
    prose: 'Copper has gone missing twice. From now on, a keeper has to confirm every handover of it.',
    proposer: 'iva',
    admittedBy: 'zara',
    measure: adopt('copper-signatures', {
      kind: 'two-person',
      id: 'copper',
      materials: ['copper-scrap'],
      second: 'keeper',
    }),
    opensAt: '2147-12-14T09:00:00Z',
    closesAt: '2147-12-15T10:00:00Z',
  });
  s.on('2147-12-14T10:00:00Z');
  vote(s, 'copper-signatures', ELECTORATE.slice(0, 70), { yes: 80, no: 10 }, 1);
  s.on('2147-12-15T10:00:00Z');
  s.send(undefined, 'GET /protocols/copper-signatures', undefined, { answer: { suspended: [] } });

  const copper = keep(ourLot(s, 'copper-scrap', 'community'));
  const from = actsFor(copper.custodian);
  const first = s.offer(copper, taker, from, 'custody');
  s.send(
    taker,
    `${to(copper, first)}/acceptance`,
    {},
    {
      expect: 'DeniedByProtocol',
      tell: 'A member comes to collect some copper, and has to fetch a second keeper first.',
    },
  );
  s.send(from, `${to(copper, first)}/confirmation`, undefined, { expect: 'OwnOffer' });
  s.send(confirming, `${to(copper, first)}/confirmation`);
  s.take(copper, first, taker, taker, 'custody');
  return copper;
}

export function flood(s: Script, copper: Lot): void {
  s.on('2147-12-16T23:00:00Z');
  s.send(
    taker,
    'POST /protocols/copper-signatures/clauses/copper/suspension',
    { ground: 'endangers-people' },
    { expect: 'GuardianRequired' },
  );
  s.send(
    guardian,
    'POST /protocols/copper-signatures/clauses/copper/suspension',
    { ground: 'endangers-people', until: '2147-12-17T11:00:00Z' },
    {
      tell: 'A flood at night: the copper is under water, and no keeper is awake. A guardian suspends the clause for twelve hours.',
    },
  );
  s.send(undefined, 'GET /protocols/copper-signatures', undefined, {
    answer: { suspended: [{ clause: 'copper', ground: 'endangers-people' }] },
  });
  const second = s.offer(copper, other, taker, 'custody');
  s.take(copper, second, other, other, 'custody', 'On the dyke');

  s.on('2147-12-17T11:00:00Z');
  s.send(undefined, 'GET /protocols/copper-signatures', undefined, { answer: { suspended: [] } });
  const back = s.offer(copper, 'community', other, 'custody');
  s.send(
    actsFor('community'),
    `${to(copper, back)}/acceptance`,
    {},
    {
      expect: 'DeniedByProtocol',
      tell: 'At eleven in the morning the clause applies again, and it cannot be suspended twice.',
    },
  );
  s.send(
    guardian,
    'POST /protocols/copper-signatures/clauses/copper/suspension',
    { ground: 'endangers-people' },
    { expect: 'SuspendedBefore' },
  );
  s.send(confirming, `${to(copper, back)}/confirmation`);
  s.take(copper, back, 'community', actsFor('community'), 'custody', 'Common store');
}
