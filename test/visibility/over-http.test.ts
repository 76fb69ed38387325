// What each reader gets of a whole history, on the live feed, on a resumed one and in exports, against the table; and that no personal
// text is in the clear where it should not be.
import { readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { readConfig } from '#app/config.ts';
import { createLogger } from '#engine/http/opening';
import type { Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { startService, type Service } from '#app/service.ts';
import { follow, listen, type Listening } from '../support/sse.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import { call, done } from '../support/requests.ts';
import { History, PERSONAL, type Teller } from './history.ts';
import { TOURED } from '../tours/index.ts';
import { KINDS, sees, SIGHT } from './sight.ts';
import { until } from '../support/until.ts';

const NAMES = [
  'the public',
  'the operator',
  'zara',
  'oren',
  'iva',
  'mira',
  'goro',
  'kaito',
  'chio',
  'arno',
  'anke',
  'apollo',
  'formerly',
  'wilma',
  'carla',
  'merle',
  'aurel',
  'rudo',
] as const;

type Followed = Awaited<ReturnType<typeof follow>>;

const data = temporaryDirectory();
let service: Service;
let history: History;
let events: readonly Recorded[];
/** Log positions between which the live feed was listened to. */
let [began, ended] = [0, 0];
const live = new Map<string, Followed>();
let logged = '';

beforeAll(async () => {
  const config = readConfig(['--port', '0', '--data', data.path, '--clock', 'simulated', '--rate-limit', '0'], {});
  service = await startService(config, createLogger('trace', { write: (line: string) => void (logged += line) }));
  await service.ready;
  history = await History.begin(service);
  await history.comingAndGoing();
  await history.pass();
  began = service.stores.log.head().position;
  for (const reader of history.readers)
    live.set(reader.name, await follow(`${service.url}/feed?after=${began}`, bearer(reader)));
  await history.deeds();
  ended = await history.sentinel('the-end');
  events = service.stores.log.readAll(0).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);
});
afterAll(async () => {
  for (const { close } of live.values()) close();
  await service.close();
  data.remove();
});

const bearer = ({ token }: { readonly token: string | undefined }): Record<string, string> =>
  token === undefined ? {} : { authorization: `Bearer ${token}` };
const reader = (name: string): Teller => {
  const found = history.readers.find((one) => one.name === name);
  if (!found) throw new Error(`nobody reads as ${name}`);
  return found;
};
/** As lines that can be told apart when they differ. */
const told = (seen: readonly { readonly position: number; readonly type: string }[]): string[] =>
  seen.map(({ position, type }) => `${position} ${type}`);
const expected = (name: string, after = 0, upTo = ended): string[] =>
  told(
    events
      .filter((event) => event.position > after && event.position <= upTo && sees(reader(name), event))
      .map(({ position, type }) => ({ position, type: catalogue.describe(type).wire })),
  );

interface Published {
  readonly position: number;
  readonly type: string;
}

/** All pages of an export; gives its text as well. */
async function exported(of: Teller, query = ''): Promise<{ seen: Published[]; text: string }> {
  let [text, path] = ['', `/events?limit=37${query}` as string | undefined];
  while (path !== undefined) {
    const response = await fetch(service.url + path, { headers: bearer(of) });
    expect(response.status).toBe(200);
    text += await response.text();
    path = /<([^>]+)>; rel="next"/.exec(response.headers.get('link') ?? '')?.[1];
  }
  return {
    seen: text
      .split('\n')
      .filter(Boolean)
      .map((line) => JSON.parse(line) as Published),
    text,
  };
}

/** What a feed has given up to a position that everybody sees: that an auditor reads on is on record after it. */
async function read(feed: Followed, to: number): Promise<string[]> {
  await until(() => feed.events.some(({ id }) => Number(id) >= to));
  return feed.events
    .filter(({ id }) => Number(id) <= to)
    .map(({ id, event, data: { position, type } }) => {
      expect([Number(id), event]).toEqual([position, type]);
      return `${position} ${type}`;
    });
}

// The post is held where there are several replicas, and a proposal expires after a year and lapses after 90 days.
// A taking is corrected only along with events that the tours check, and only browsers renew a sign-in.
// sight.test.ts has these five.
const NOT_IN_HISTORY = ['PostHeld', 'ProposalExpired', 'ProposalLapsed', 'SignInRenewed', 'TakingCorrected', ...TOURED];

test('the history has every type of event, and every kind of reader', () => {
  expect([...new Set(events.map(({ type }) => type))].filter((type) => !TOURED.includes(type)).toSorted()).toEqual(
    catalogue
      .types()
      .filter((type) => !NOT_IN_HISTORY.includes(type))
      .toSorted(),
  );
  expect(history.readers.map(({ name }) => name).toSorted()).toEqual(NAMES.toSorted());
  expect(new Set(history.readers.flatMap(({ kinds }) => kinds))).toEqual(new Set(KINDS));
});

test('every party and person that the table says is concerned is one of the readers at least once', () => {
  const untold = [...SIGHT]
    .filter(([type]) => !NOT_IN_HISTORY.includes(type))
    .flatMap(([type, { kinds, parties, persons }]) => {
      const of = events.filter((event) => event.type === type);
      const reads = (field: string, is: (one: Teller) => readonly (string | undefined)[]): boolean =>
        of.some((event) =>
          history.readers.some(
            (one) =>
              !one.kinds.some((kind) => kinds.has(kind)) &&
              is(one).includes((event.data as Record<string, string>)[field]),
          ),
        );
      return [
        ...parties.filter((field) => !reads(field, (one) => one.parties)).map((field) => `${type}.${field}`),
        ...persons.filter((field) => !reads(field, ({ person }) => [person])).map((field) => `${type}.${field}`),
      ];
    });
  // As what a reader is does not show it already. Who is restored is a member from that event on, and sees it as such.
  expect(untold).toEqual(['MemberReinstated.person']);
});

describe.each(NAMES)('%s', (name) => {
  test('exports what the table says, and nothing else', async () => {
    const { seen } = await exported(reader(name));
    expect(told(seen.filter(({ position }) => position <= ended))).toEqual(expected(name));
  });

  test('exports the same of a past moment and of chosen types', async () => {
    const asOf = Math.trunc((began + ended) / 2);
    expect(told((await exported(reader(name), `&asOf=${asOf}`)).seen)).toEqual(expected(name, 0, asOf));
    const types = [
      'community.token-minted.v1',
      'custody.custody-offered.v1',
      'defence.siphon-attempted.v1',
      'governance.ballot-cast.v1',
      'governance.roll-sealed.v1',
    ];
    expect(told((await exported(reader(name), `&asOf=${ended}&types=${types.join()}`)).seen)).toEqual(
      expected(name).filter((line) => types.some((type) => line.endsWith(` ${type}`))),
    );
  });

  test('received live what the table says, and nothing else', async () => {
    expect(await read(live.get(name) as Followed, ended)).toEqual(expected(name, began));
  });

  test('receives the same when it resumes from the beginning', async () => {
    const feed = await listen(`${service.url}/feed`, { ...bearer(reader(name)), 'last-event-id': '0' });
    expect(await read(feed, ended)).toEqual(expected(name));
    feed.close();
  });

  test('gets no personal text in the clear', async () => {
    const { text } = await exported(reader(name));
    const feed = JSON.stringify(live.get(name)?.events);
    for (const said of Object.values(PERSONAL)) for (const where of [text, feed]) expect(where).not.toContain(said);
  });
});

describe('for events about a party', () => {
  const offered = 'custody.custody-offered.v1';
  let lot: string;
  let carts: string;
  let sentinels = 0;
  /** Offers a lot to the carts and takes it back: shown to the carts, and nobody's standing changes by it. */
  async function offer(): Promise<void> {
    await history.does('kaito', 'POST', `/lots/${lot}/offers/${await history.offer('kaito', lot, carts)}/withdrawal`);
  }
  async function deputy(end: string): Promise<Teller> {
    const invitation = (
      await history.does('zara', 'POST', `/parties/${carts}/invitations`, { scope: ['transfers'], until: end })
    ).body;
    const { body } = await done(service.url, 'POST', `/invitations/${String(invitation['invitation'])}/acceptance`, {
      body: { code: invitation['code'], name: 'Deputy' },
    });
    return {
      name: 'deputy',
      kinds: ['linked'],
      person: body['person'] as string,
      parties: [carts],
      token: body['token'] as string,
    };
  }
  const feedOf = (of: Teller, from = service.stores.log.head().position): Promise<Listening> =>
    listen(`${service.url}/feed?after=${from}&types=${offered},custody.material-registered.v1`, bearer(of));
  const offersTold = async (feed: Listening): Promise<number> => {
    await read(feed, await history.sentinel(`sentinel-${(sentinels += 1)}`));
    return feed.events.filter(({ event }) => event === offered).length;
  };
  const offersExported = async (of: Teller, after: number): Promise<number> =>
    (await exported(of, `&types=${offered}`)).seen.filter(({ position }) => position > after).length;

  beforeAll(async () => {
    carts = history.party('carts');
    const community = history.party('community');
    lot = await history.lot(community, community);
  });

  test('its representative sees them live and later, and a removed one no longer does, even on an open feed', async () => {
    const from = service.stores.log.head().position;
    const agent = await deputy(history.in({ days: 30 }));
    const feed = await feedOf(agent);
    await offer();
    expect([await offersTold(feed), await offersExported(agent, from)]).toEqual([1, 1]);
    await history.does('zara', 'DELETE', `/parties/${carts}/representatives/${agent.person}`);
    await offer();
    expect([await offersTold(feed), await offersExported(agent, from)]).toEqual([1, 0]);
    feed.close();
  });

  test('a representative whose term is over sees neither new nor past ones', async () => {
    const from = service.stores.log.head().position;
    const agent = await deputy(history.in({ days: 30 }));
    await offer();
    const before = await feedOf(agent, from);
    expect([await offersTold(before), await offersExported(agent, from)]).toEqual([1, 1]);
    before.close();
    await history.pass({ days: 30 });
    await offer();
    const later = await feedOf(agent, from);
    expect([await offersTold(later), await offersExported(agent, from)]).toEqual([0, 0]);
    later.close();
  });
});

describe('personal texts', () => {
  const malformed = async (): Promise<void> => {
    const { url } = service;
    const token = history.who('mira').token;
    const facility = history.party('works');
    const said = PERSONAL.reported;
    const headers = {
      authorization: `Bearer ${token}`,
      'idempotency-key': 'malformed',
      'content-type': 'application/json',
    };
    await fetch(`${url}/sabotage`, {
      method: 'POST',
      headers,
      body: `{"facility":"${facility}","statement":"${said}"`,
    });
    for (const body of [
      { facility, statement: said, evidence: ['no hash'] },
      { facility, statement: said, evidence: [], more: said },
      { facility, statement: said.repeat(1_000), evidence: [] },
      { facility, statement: [said], evidence: [] },
      { facility: said, statement: said, evidence: [] },
      { facility: history.party('carts'), statement: said, evidence: [] },
    ]) {
      expect((await call(url, 'POST', '/sabotage', { token, body })).status).toBeGreaterThanOrEqual(400);
    }
    await call(url, 'GET', `/members?name=${encodeURIComponent(PERSONAL.mira)}`, { token });
    await call(url, 'GET', `/members/${encodeURIComponent(PERSONAL.mira)}`, { token });
    await call(url, 'GET', `/${encodeURIComponent(PERSONAL.mira)}`, { token });
    await call(url, 'GET', '/members', { token: PERSONAL.mira });
  };

  test('are shown to people who may see them, which proves that they are stored', async () => {
    const { body } = await call(service.url, 'GET', `/members?waitFor=${ended}`, { token: history.who('mira').token });
    expect((body['rows'] as { name: string }[]).map(({ name }) => name)).toContain(PERSONAL.goro);
    const reports = await call(service.url, 'GET', `/sabotage?waitFor=${ended}`, { token: history.who('wilma').token });
    expect(reports.body).toMatchObject({ rows: [{ statement: PERSONAL.reported }] });
  });

  test('appear in no log, view or other stored file, and never in the service’s own log', async () => {
    await malformed();
    for (const { close } of live.values()) close();
    await service.close();
    expect(logged).toContain('"answered"');
    const files = readdirSync(data.path, { recursive: true, encoding: 'utf8' })
      .map((name) => join(data.path, name))
      .filter(
        // Letters are what has left the service, by a transport that writes files.
        (path) => statSync(path).isFile() && !path.startsWith(join(data.path, 'mail')),
      );
    expect(files.length).toBeGreaterThan(8);
    const tokens = history.readers.flatMap(({ token }) => token ?? []);
    for (const said of [...Object.values(PERSONAL), ...tokens]) {
      expect({ said, isLogged: logged.includes(said) || logged.includes(encodeURIComponent(said)) }).toEqual({
        said,
        isLogged: false,
      });
      expect({ said, in: files.filter((path) => readFileSync(path).includes(said)) }).toEqual({ said, in: [] });
    }
  });
});
