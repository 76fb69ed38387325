// January to March: the founding, the members, the places, the catalogue, the first lots, and trade with everybody.
import {
  actsFor,
  FACILITIES,
  FOUNDERS,
  KEEPERS,
  MATERIALS,
  MEMBERS,
  OFFICES,
  OUTSIDERS,
  personOf,
  STEWARDS,
} from './cast.ts';
import { planEveryday } from './everyday/index.ts';
import { mapPlaces } from './network.ts';
import type { Script } from './script.ts';
import { adopt, ballot, ELECTORATE, propose, resolve } from './voting.ts';

const CHARTER =
  'We live on what others threw away. What we reclaim belongs to all of us until we decide otherwise, in votes that anybody can recount. ' +
  'Nothing leaves our hands unless we allow it, and every decision stays on record.';

const PLANTS = {
  biovivarium: 'biovivarium',
  biolooms: 'bioloom',
  'mycelial-network': 'other',
  'bioreactor-three': 'bioreactor',
};

const TERM = '2148-03-31T00:00:00.000Z';

export function founding(s: Script): void {
  s.on('2147-01-05T08:00:00Z');
  s.tell('January 2147. Zara founds a community on the drained estuary, with Oren, Iva and Kaito.');
  s.founder('zara');
  const rules = {
    reading: { hours: 6 },
    voting: { hours: 24 },
    membershipBeforeFreeze: { days: 7 },
    invitation: { days: 30 },
    token: { days: 365 },
    corroborations: 3,
    roomVotes: true,
    showOfHands: true,
    holds: true,
    council: { decides: ['resolutions'], reading: { hours: 6 }, voting: { hours: 24 } },
    privateDecisions: false,
    publicity: { totals: true, outflows: true, names: true, pictures: true },
    // The river rises faster than people read.
    emergency: {
      conveners: ['steward'],
      notice: { hours: 6 },
      voting: { hours: 1 },
      decision: { quorum: { n: 1, d: 2 }, threshold: { n: 2, d: 3, strict: false }, floor: { n: 0, d: 1 } },
      presence: { n: 1, d: 2 },
      effect: { days: 30 },
      every: { days: 7 },
    },
  };
  const invited = FOUNDERS.slice(1);
  s.send(
    'zara',
    'POST /community',
    {
      name: 'Biolithic Estuary',
      timeZone: 'Atlantic/Azores',
      language: 'en',
      charterText: CHARTER,
      founderName: 'Zara Telos',
      founders: 4,
      rules,
    },
    {
      save: {
        community: 'id',
        ...Object.fromEntries(
          invited.flatMap(({ name }, i) => [
            [`${name}-invitation`, `invitations.${i}.invitation`],
            [`${name}-code`, `invitations.${i}.code`],
          ]),
        ),
      },
    },
  );
  for (const { name, fullName } of invited) {
    s.pass(5);
    s.accept(name, fullName);
  }
  s.send(
    'zara',
    'POST /proposals',
    { title: 'Too early', prose: 'Nobody can decide yet.', measure: adopt('too-early') },
    { expect: 'CommunityNotInForce' },
  );
  for (const { name } of FOUNDERS) s.send(name, 'POST /charter/acceptance');
  s.send(undefined, 'GET /community', undefined, {
    answer: { name: 'Biolithic Estuary', status: 'in-force' },
    tell: 'All four have accepted the charter: the community is in force.',
  });
}

export function members(s: Script): void {
  const waves = [
    { on: '2147-01-12T09:00:00Z', from: 0, to: 40 },
    { on: '2147-02-02T09:00:00Z', from: 40, to: 90 },
    { on: '2147-02-16T09:00:00Z', from: 90, to: 120 },
  ];
  for (const { on, from, to } of waves) {
    s.on(on);
    for (const [i, { name, fullName }] of MEMBERS.slice(from, to).entries()) {
      s.member(name, fullName, STEWARDS[i % STEWARDS.length] as string, KEEPERS.includes(name) ? ['keeper'] : []);
      if (i % 5 === 4) s.pass(2);
    }
    s.tell(`${to} people have joined, each invited and admitted by a steward.`);
    if (from > 0) continue;
    places(s);
    planEveryday(s);
    offices(s);
  }
  const [late] = MEMBERS;
  s.send(
    undefined,
    `POST /invitations/{${late?.name}-invitation}/acceptance`,
    { code: `{${late?.name}-code}`, name: 'Somebody Else' },
    { expect: 'InvitationSpent' },
  );
}

/** No steward picks who vetoes, judges or reads everything: nine votes on one day. */
function offices(s: Script): void {
  s.on('2147-01-20T09:00:00Z');
  for (const [i, { name, role }] of OFFICES.entries()) {
    propose(s, {
      name: `office-${i + 1}`,
      title: `Elect ${role.startsWith('a') ? 'an' : 'a'} ${role}`,
      prose: 'They hold the office until we decide otherwise.',
      measure: { kind: 'grant-role', person: `{${name}}`, role },
      proposer: 'oren',
      admittedBy: 'zara',
      opensAt: '2147-01-20T16:00:00Z',
      closesAt: '2147-01-21T16:00:00Z',
    });
  }
  s.on('2147-01-20T18:00:00Z');
  for (const i of OFFICES.keys())
    for (const [n, voter] of ELECTORATE.slice(0, 20).entries())
      ballot(s, `office-${i + 1}`, voter, (n + i) % 7 === 6 ? 'no' : 'yes');
  s.on('2147-01-21T16:00:00Z');
  s.send('iva', `GET /members/{${OFFICES[6]?.name}}`, undefined, {
    answer: { roles: ['member', 'auditor', 'arbiter'] },
    tell: 'Everybody who has been here for a week helps to elect four guardians, two auditors, an arbiter and two chroniclers.',
  });
}

function places(s: Script): void {
  s.on('2147-01-13T10:00:00Z');
  for (const { name, title, by } of FACILITIES) s.party(name, 'facility', title, 'zara', TERM, personOf(by));
  for (const { name, kind, title, agent } of OUTSIDERS) s.party(name, kind, title, 'oren', TERM, personOf(agent));
  for (const { code, name, wasteCode, productClass } of MATERIALS) {
    s.send(KEEPERS[0], 'POST /materials', {
      material: code,
      name,
      ...(wasteCode === undefined ? {} : { wasteCode }),
      ...(productClass === undefined ? {} : { productClass }),
    });
  }
  mapPlaces(s);
  for (const [name, type] of Object.entries(PLANTS))
    s.send(actsFor(name), `PUT /facilities/{${name}}`, { type, state: 'in-use', place: `{${name}-place}` });
  s.tell(
    'The town enters its workshops, which grow and weave new materials from waste, and the five outside companies that it deals with.',
  );
}

/** The town has its first resolutions, while outsiders buy what they like. */
export function lateWinter(s: Script): void {
  s.on('2147-02-20T09:00:00Z');
  resolve(s, {
    name: 'bottle-banks',
    title: 'A bottle bank in every street',
    prose: 'Carrying glass to the common store is too much for many of us. Put a bottle bank in every street.',
    proposer: MEMBERS[9]?.name as string,
    voters: ELECTORATE.slice(0, 66),
  });
  s.on('2147-03-13T09:00:00Z');
  resolve(s, {
    name: 'repair-cafes',
    title: 'Open the repair cafés on Sundays',
    prose: 'Most of us work during the week. The repair cafés should open on Sundays too.',
    proposer: MEMBERS[27]?.name as string,
    voters: ELECTORATE.slice(50, 108),
  });
  s.tell('March. Loads come in every week, and outsiders buy nearly all the bioplastic: nothing forbids it yet.');
}
