// What can be read of ballots: by whom, in which phase, in which event, under which privacy. Each vote is held twice, with the same people, the same totals and
// other ballots: where somebody can read a difference between the two, and only there, something tells what people have said.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { newPrivateKey, publicKeyOf, sealBallot, type Sealing } from '#governance/voting/sealing.ts';
import { catalogue } from '#registry.ts';
import { routesOf, type ApiDescription } from '../support/openapi.ts';
import { call } from '../support/requests.ts';
import { openTownWithCast, type TownWithCast } from '../support/town-with-cast.ts';
import { KINDS, type Kind } from '../tours/sight.ts';

/** One of each kind. */
const READERS: Readonly<Record<Kind, string>> = {
  public: 'the public',
  linked: 'apollo',
  member: 'mira',
  steward: 'oren',
  guardian: 'goro',
  keeper: 'kaito',
  chronicler: 'chio',
  arbiter: 'arno',
  auditor: 'anke',
};
const MEMBERS = KINDS.slice(2);

const VOTES = {
  open: { privacy: 'open' },
  'sealed for trustees': { privacy: 'sealed', trustees: ['zara', 'iva', 'oren'] },
  'sealed for the service': { privacy: 'sealed' },
  secret: { privacy: 'secret' },
} as const;
type Vote = keyof typeof VOTES;
const PHASES = ['voting', 'closed', 'opened'] as const;
type Phase = (typeof PHASES)[number];

/** Types of events that tell members, and nobody else, what ballots say; by privacy and phase. */
const TELLING: Readonly<Record<Vote, Readonly<Record<Phase, readonly string[]>>>> = {
  open: {
    voting: ['BallotCast', 'BallotWithdrawn'],
    closed: ['BallotCast', 'BallotWithdrawn', 'ClaimSettled'],
    opened: ['BallotCast', 'BallotWithdrawn', 'ClaimSettled'],
  },
  'sealed for trustees': { voting: [], closed: [], opened: ['BallotsUnsealed'] },
  'sealed for the service': { voting: [], closed: ['BallotsUnsealed'], opened: ['BallotsUnsealed'] },
  secret: { voting: [], closed: [], opened: [] },
};

/** Two ways in which the same people come to two yes, one no and one abstention; `null` withdraws. Goro votes on paper in the end, which withdraws his ballot as well. */
const BALLOTS: readonly (readonly [who: string, one: string | null, other: string | null])[] = [
  ['zara', 'yes', 'no'],
  ['oren', 'no', 'yes'],
  ['iva', 'no', 'yes'],
  ['iva', 'abstain', 'abstain'],
  ['goro', 'yes', 'no'],
  ['goro', null, null],
  ['kaito', 'yes', 'yes'],
  ['goro', 'no', 'yes'],
];
/** Who is on no roll, and claims to be: one more yes and one more no. */
const CLAIMED = [
  ['wilma', 'yes', 'no'],
  ['carla', 'no', 'yes'],
] as const;
const OFFICERS = ['kaito', 'iva'];

interface Seen {
  /** By route. */
  readonly routes: ReadonlyMap<string, string>;
  /** By type of event: all of them, in order. */
  readonly events: ReadonlyMap<string, string>;
}

let town: TownWithCast;
let routes: readonly string[];
let began: number;
const twins = new Map<Vote, readonly [string, string]>();
/** Private keys that trustees have released after the close: one can be spared. */
const released: (readonly [trustee: string, proposal: string, key: string])[] = [];
/** What everybody saw of each proposal. */
const seen = new Map<string, Seen>();
const place = (phase: Phase, proposal: string, reader: string): string => `${phase} ${proposal} ${reader}`;

/** What is said, without what two votes never have in common: ids, places, moments, hashes, keys; of what is encrypted, its length. */
function plain(told: unknown, proposal: string): string {
  const persons = new Set(Object.values(town.people).map(({ id }) => id));
  return JSON.stringify(told)
    .replaceAll(proposal, 'PROPOSAL')
    .replaceAll(/(sealed|secret)\.(\d\.[0-9a-f-]{36}\.)?[\w-]{20,}/g, ({ length }) => `CIPHERTEXT ${length}`)
    .replaceAll(/[0-9a-f]{8}(?:-[0-9a-f]{4}){3}-[0-9a-f]{12}/g, (id) => (persons.has(id) ? id : 'ID'))
    .replaceAll(/\d{4}-\d\d-\d\dT[\d:.]+Z/g, 'INSTANT')
    .replaceAll(/\b[0-9a-f]{64}\b/g, 'HASH')
    .replaceAll(/"path":\[[^\]]*\]/g, '"path":PATH')
    .replaceAll(/urn:biolithic:request:[\w-]+/g, 'REQUEST')
    .replaceAll(/(?<="|trusteekey-)[\w-]{43}(?=")/g, 'KEY')
    .replaceAll(/"(position|since|revision|index|asOf|through|\w*At|\w*Revision)":\d+/g, '"$1":PLACE');
}

/** Of a page about more than one proposal, what it says of this one. */
function saidOf(page: unknown, proposal: string): unknown {
  if (Array.isArray(page)) return page.filter((one) => JSON.stringify(one).includes(proposal));
  return typeof page === 'object' && page !== null
    ? Object.fromEntries(Object.entries(page).map(([name, part]) => [name, saidOf(part, proposal)]))
    : page;
}

interface Published {
  readonly type: string;
  readonly data: { readonly proposal?: string };
}

function byType(events: readonly Published[], proposal: string): Map<string, string> {
  const types = new Map<string, string>();
  for (const { type, ...rest } of events.filter(({ data }) => data.proposal === proposal)) {
    const name = catalogue.decode(type, rest.data)?.type ?? type;
    types.set(name, `${types.get(name) ?? ''}${plain(rest, proposal)}\n`);
  }
  return types;
}

async function look(phase: Phase, name: string): Promise<void> {
  const { token } = name === READERS.public ? town.anybody : town.who(name);
  const position = town.service.service.stores.log.head().position;
  const exported = await fetch(`${town.url}/events?after=${began}&limit=10000`, {
    headers: token === undefined ? {} : { authorization: `Bearer ${token}` },
  });
  const board = await call(town.url, 'GET', `/proposals?waitFor=${position}`, { token });
  const own = await call(town.url, 'GET', `/my-page?waitFor=${position}`, { token });
  const lines = (await exported.text())
    .split('\n')
    .filter(Boolean)
    .map((line) => JSON.parse(line) as Published);
  for (const proposal of [...twins.values()].flat()) {
    const answers = new Map<string, string>();
    for (const [page, all] of Object.entries({ '/proposals': board.body, '/my-page': own.body['waiting'] ?? null }))
      answers.set(page, plain(saidOf(all, proposal), proposal));
    for (const route of routes) {
      const { status, body } = await call(
        town.url,
        'GET',
        `${route.replace('{proposal}', proposal)}?waitFor=${position}`,
        { token },
      );
      answers.set(route, `${status} ${plain(body, proposal)}`);
    }
    seen.set(place(phase, proposal, name), { routes: answers, events: byType(lines, proposal) });
  }
}

const lookAll = (phase: Phase): Promise<void[]> => Promise.all(Object.values(READERS).map((name) => look(phase, name)));

/** In which routes and events somebody can read that the twins differ. */
function told(vote: Vote, phase: Phase, reader: string): { readonly routes: string[]; readonly events: string[] } {
  const [one, other] = (twins.get(vote) ?? []).map((proposal) => seen.get(place(phase, proposal, reader)));
  if (!one || !other) throw new Error(`nobody looked at ${vote}, ${phase}`);
  const differing = (a: ReadonlyMap<string, string>, b: ReadonlyMap<string, string>) =>
    [...new Set([...a.keys(), ...b.keys()])].filter((key) => a.get(key) !== b.get(key)).toSorted();
  return { routes: differing(one.routes, other.routes), events: differing(one.events, other.events) };
}

async function frozen(vote: Vote, keys: readonly (readonly [string, string])[]): Promise<string> {
  const proposal = await town.makes(town.mira, 'POST /proposals', {
    title: vote,
    prose: 'As told.',
    measure: { kind: 'resolution' },
    privacy: VOTES[vote].privacy,
  });
  await town.does(town.mira, `POST /proposals/${proposal}/submission`);
  await town.does(town.zara, `POST /proposals/${proposal}/admission`);
  for (const [trustee, key] of keys)
    await town.does(town.who(trustee), `POST /proposals/${proposal}/trustee-keys`, { key: publicKeyOf(key) });
  await town.does(
    town.zara,
    `POST /proposals/${proposal}/freeze`,
    VOTES[vote].privacy === 'sealed' ? { trusteeKeys: keys.map(([, key]) => publicKeyOf(key)) } : {},
  );
  return proposal;
}

async function casts(vote: Vote, proposal: string, who: string, choice: string | null): Promise<void> {
  if (choice === null) return void (await town.does(town.who(who), `DELETE /proposals/${proposal}/ballot`));
  const { body } = await call(town.url, 'GET', `/proposals/${proposal}/sealing`);
  const { vote: named, sealing } = body as unknown as { readonly vote: string; readonly sealing: Sealing };
  const said =
    VOTES[vote].privacy === 'sealed'
      ? await sealBallot(sealing, { vote: named, voter: town.who(who).id }, choice)
      : choice;
  await town.does(town.who(who), `PUT /proposals/${proposal}/ballot`, { choice: said });
}

/** Sealed votes take no provisional ballots. */
const claimedIn = (vote: Vote) => (VOTES[vote].privacy === 'sealed' ? [] : CLAIMED);

/** Goro votes on paper, and others claim a place on the roll. */
async function polls(vote: Vote, proposal: string, n: 0 | 1): Promise<void> {
  const station = `/proposals/${proposal}/stations/hall`;
  for (const steward of ['oren', 'zara'])
    await town.does(town.who(steward), `PUT ${station}`, {
      name: 'Town hall',
      officers: OFFICERS.map((name) => town.who(name).id),
    });
  for (const officer of OFFICERS) await town.does(town.who(officer), `PUT ${station}/voters/${town.goro.id}`, {});
  for (const [who, ...said] of claimedIn(vote))
    await town.does(town.who(who), `PUT /proposals/${proposal}/provisional-ballot`, {
      choice: said[n],
      grounds: 'Always here.',
    });
}

async function canvasses(vote: Vote, proposal: string, scan: string): Promise<void> {
  for (const officer of OFFICERS)
    await town.does(town.who(officer), `PUT /proposals/${proposal}/stations/hall/batches/one`, {
      papers: [{ choice: 'yes', papers: 1 }],
      scan,
    });
  for (const [who] of claimedIn(vote)) {
    for (const steward of ['zara', 'oren'])
      await town.does(town.who(steward), `POST /proposals/${proposal}/claims/${town.who(who).id}/findings`, {
        finding: 'upheld',
        reason: 'So it is.',
      });
  }
  await town.does(town.zara, `POST /proposals/${proposal}/canvass/closure`);
}

beforeAll(async () => {
  town = await openTownWithCast();
  const document = (await (await fetch(`${town.url}/openapi.json`)).json()) as ApiDescription;
  routes = routesOf(document).flatMap(({ method, path }) =>
    method === 'get' && path.startsWith('/proposals/{proposal}') && path.split('{').length === 2 ? [path] : [],
  );
  await town.approves({ kind: 'change-rules', rules: { canvass: { days: 1 } } });
  const scan = (await town.uploads(town.mira, '/evidence', 'text/plain', 'a paper')).body['hash'] as string;
  began = town.service.service.stores.log.head().position;
  for (const vote of Object.keys(VOTES) as Vote[]) {
    const pair: string[] = [];
    for (const _ of ['one', 'other']) {
      const { trustees = [] } = VOTES[vote] as { readonly trustees?: readonly string[] };
      const keys = trustees.map((trustee) => [trustee, newPrivateKey()] as const);
      const proposal = await frozen(vote, keys);
      released.push(...keys.slice(1).map(([trustee, key]) => [trustee, proposal, key] as const));
      pair.push(proposal);
    }
    twins.set(vote, pair as [string, string]);
  }
  await town.passes({});
  for (const [vote, pair] of twins)
    for (const [who, ...said] of BALLOTS)
      for (const [n, proposal] of pair.entries()) await casts(vote, proposal, who, said[n] ?? null);
  for (const [vote, [one, other]] of twins)
    for (const [proposal, n] of [
      [one, 0],
      [other, 1],
    ] as const)
      await polls(vote, proposal, n);
  await lookAll('voting');
  await town.passes({ days: 1 });
  for (const [vote, pair] of twins) for (const proposal of pair) await canvasses(vote, proposal, scan);
  await town.passes({});
  await lookAll('closed');
  for (const [trustee, proposal, privateKey] of released)
    await town.does(town.who(trustee), `POST /proposals/${proposal}/trustee-keys/release`, { privateKey });
  await town.passes({ days: 1 });
  await lookAll('opened');
});
afterAll(() => town.close());

test('the twin votes have the same result, and there are many routes to read', async () => {
  expect(routes.length).toBeGreaterThan(10);
  for (const [vote, pair] of twins)
    for (const proposal of pair) {
      const counts = claimedIn(vote).length > 0 ? { yes: 4, no: 2, abstain: 1 } : { yes: 3, no: 1, abstain: 1 };
      expect((await call(town.url, 'GET', `/proposals/${proposal}`)).body).toMatchObject({
        state: 'enacted',
        certificate: counts,
      });
    }
});

describe.each(Object.keys(VOTES) as Vote[])('in a vote that is %s', (vote) => {
  test.each(PHASES)('other people’s choices can be read only as the table says, when it is %s', (phase) => {
    const types = TELLING[vote][phase];
    const events = Object.fromEntries(KINDS.map((kind) => [kind, told(vote, phase, READERS[kind]).events]));
    expect(events).toEqual(Object.fromEntries(KINDS.map((kind) => [kind, MEMBERS.includes(kind) ? types : []])));
    const telling = KINDS.filter((kind) => told(vote, phase, READERS[kind]).routes.length > 0);
    // Where events tell it, so do pages; where they do not, no page does, not even of the own ballot.
    expect({
      telling,
      of: telling.flatMap((kind) => (types.length > 0 ? [] : told(vote, phase, READERS[kind]).routes)),
    }).toEqual({ telling: types.length > 0 ? MEMBERS : [], of: [] });
  });
});

test('nobody sees a released key, not even auditors, since it would reveal replaced or withdrawn ballots', async () => {
  const exported = await fetch(`${town.url}/events?after=${began}&limit=10000`, {
    headers: { authorization: `Bearer ${town.who(READERS.auditor).token}` },
  });
  const text = await exported.text();
  expect(text).toContain('governance.trustee-key-released.v1');
  for (const [, , key] of released) expect(text).not.toContain(key);
  expect(text).not.toMatch(/"(privateKey|serviceKey)"/);
});

test('the log and its metadata reveal nothing more about a secret vote, and no two request bodies look alike', () => {
  const stored = town.service.service.stores.log.readAll(began);
  const [one, other] = (twins.get('secret') ?? []).map((proposal) =>
    stored
      .filter(({ data }) => (data as { proposal?: string }).proposal === proposal)
      .map(({ type, data, metadata }) => `${type} ${plain({ data, metadata }, proposal)}`),
  );
  expect(one?.length).toBeGreaterThan(10);
  expect(one).toEqual(other);
  const bodies = new Map(stored.map(({ commandId, metadata }) => [commandId, metadata.body]));
  expect(new Set(bodies.values()).size).toBe(bodies.size);
});
