// A resend storm over two replicas on one EventStoreDB: each copy of a command goes to either of them, some connections are cut before the
// reply, and the server loses replies of its own. Nothing is in effect twice, all answers are equal, and both replicas tell one history.
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { logFileIn, openLogReader, type StoredEvent } from '#event-log';
import { instantOf } from '#kernel';
import { everything } from '../contract/requests.ts';
import { SteeredClock } from '../engine/runtime/service.ts';
import { Store, TestServer } from '../support/eventstoredb-server/index.ts';
import { journey } from '../support/journey.ts';
import { differingViews } from '../support/rebuilt.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { expectAccepted, expectEqualAnswers, inStorms, storm, type Copy } from '../support/storm.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import type { Townsperson } from '../support/person.ts';
import { call, dataOf, done, positionOf, showing, type Reply } from '../support/requests.ts';
import { TestTown } from '../support/town.ts';

journey();

/** It stands still while people vote, however long a busy machine takes over that. */
const clock = new SteeredClock(instantOf(Date.now()));
let server: TestServer;
let place: TemporaryDirectory;
let replicas: ServiceHere[];
let urls: string[];
let town: TestTown;
let voters: Townsperson[];

beforeAll(async () => {
  server = await TestServer.start({ store: new Store(undefined, () => clock.now()) });
  place = temporaryDirectory();
  replicas = [];
  for (const name of ['one', 'two']) {
    const shared = ['--shared', '--secrets', join(place.path, 'secrets'), '--evidence', join(place.path, 'evidence')];
    replicas.push(
      await startTestService({
        data: join(place.path, name),
        argv: ['--event-log', server.connectionString, ...shared],
        clock,
      }),
    );
  }
  urls = replicas.map(({ url }) => url);
  town = await TestTown.found(replicas[0] as ServiceHere, { reading: { seconds: 0 }, voting: { seconds: 1 } });
  await town.addsMaterial('pet-flakes');
  voters = [
    town.zara,
    town.oren,
    town.iva,
    ...(await Promise.all(['Kaito', 'Mira', 'Noor', 'Tomas'].map((name) => town.member(name)))),
  ];
});

afterAll(async () => {
  for (const replica of replicas ?? []) await replica.close();
  await server?.stop();
  place?.remove();
});

const send = (by: Townsperson, method: string, path: string, body: object, copies: readonly Copy[]): Promise<Reply[]> =>
  storm(urls, method, path, by.token, body, copies);

/** What a page of a list has, read from both replicas as of when they show what was answered. */
async function rowsOnBoth(path: string, replies: readonly Reply[]): Promise<Record<string, unknown>[]> {
  const pages = await Promise.all(
    urls.map((url) => call(url, 'GET', showing(path, replies), { token: town.zara.token })),
  );
  const [one, two] = pages.map(({ body }) => body['rows'] as Record<string, unknown>[]);
  expect(two).toEqual(one);
  return one ?? [];
}

/** Holds the vote on a protocol, until it is in force. Gives the proposal's path. */
async function enacted(protocol: string, clauses: readonly object[], vote: (ballot: string) => Promise<unknown>) {
  const path = `/proposals/${await town.proposal(protocol, clauses)}`;
  await town.until(path, town.zara.token, ({ state }) => state === 'voting');
  await vote(`${path}/ballot`);
  clock.pass(1_000);
  await Promise.all(replicas.map(({ service }) => service.obligations.clockMoved()));
  await town.until(path, town.zara.token, ({ state }) => state === 'enacted');
  return path;
}

describe('in a resend storm over two replicas', () => {
  test('every lot is taken in, offered and accepted once', async () => {
    const { zara, oren } = town;
    await inStorms(90, 2, async (storms) => {
      const take = async (n: number): Promise<Reply[]> => {
        const [taking = [], offering = [], accepting = []] = storms.slice(n * 3);
        const taken = await send(
          zara,
          'POST',
          '/lots',
          {
            material: 'pet-flakes',
            quantity: { amount: '1', unit: 'TNE' },
            method: 'weighed',
            owner: zara.id,
            custodian: zara.id,
            location: `place ${n}`,
            provenance: 'collected',
            model: 'segregated',
          },
          taking,
        );
        expectAccepted(taken);
        const { lot } = dataOf(taken[0] as Reply);
        const offered = await send(zara, 'POST', `/lots/${lot}/offers`, { to: oren.id, passes: 'custody' }, offering);
        expectAccepted(offered);
        const accepted = await send(
          oren,
          'POST',
          `/lots/${lot}/offers/${dataOf(offered[0] as Reply)['transfer']}/acceptance`,
          {},
          accepting,
        );
        expectAccepted(accepted);
        return accepted;
      };
      const places = Array.from({ length: storms.length / 3 }, (_, n) => n);
      const replies = (await Promise.all(places.map(take))).flat();
      const lots = await rowsOnBoth('/lots?limit=500', replies);
      expect(lots.map(({ location }) => location).toSorted()).toEqual(places.map((n) => `place ${n}`).toSorted());
      expect(lots.every(({ custodian }) => custodian === oren.id)).toBe(true);
    });
  });

  test('every ballot counts once, and the polls are closed once, by whichever replica', async () => {
    const proposal = await enacted('keep-it', [], (ballot) =>
      inStorms(voters.length, 2, async (storms) => {
        const all = await Promise.all(
          voters.map((voter, n) => send(voter, 'PUT', ballot, { choice: 'yes' }, storms[n] ?? [])),
        );
        for (const replies of all) expectAccepted(replies);
      }),
    );
    const { position } = (replicas[0] as ServiceHere).service.stores.log.head();
    const { body } = await call(urls[1] as string, 'GET', `${proposal}?waitFor=${position}`);
    expect(body['counts']).toEqual({ yes: voters.length, no: 0, abstain: 0 });
  });

  test('a report is made once, although each replica encrypts its text differently', async () => {
    const facility = await town.party('facility', 'Bioreactor');
    await inStorms(12, 2, async (storms) => {
      const all = await Promise.all(
        storms.map((copies, n) =>
          send(town.oren, 'POST', '/sabotage', { facility, statement: `valve ${n}`, evidence: [] }, copies),
        ),
      );
      for (const replies of all) expectAccepted(replies);
      const reports = await rowsOnBoth('/sabotage?limit=500', all.flat());
      expect(reports.map(({ statement }) => statement).toSorted()).toEqual(
        storms.map((_, n) => `valve ${n}`).toSorted(),
      );
    });
  });

  test('a refused request is on record once', async () => {
    const party = await town.party('external', 'Helix Corporation');
    const agent = await town.representative(party, 'Agent');
    const lot = await town.ownLot('pet-flakes', town.zara);
    const clause = {
      kind: 'untouchable',
      id: 'flakes',
      materials: ['pet-flakes'],
      parties: 'all-external',
      exceptions: [],
    };
    await enacted('untouchable', [clause], (ballot) =>
      Promise.all(voters.map(({ token }) => done(town.url, 'PUT', ballot, { token, body: { choice: 'yes' } }))),
    );
    await inStorms(6, 2, async (storms) => {
      const all = await Promise.all(
        storms.map((copies, n) => send(agent, 'POST', '/requests', { party, lot, purpose: `resale ${n}` }, copies)),
      );
      for (const replies of all) {
        expect(replies[0]).toMatchObject({ status: 422, body: { name: 'DeniedByProtocol' } });
        expectEqualAnswers(replies);
      }
      expect(await rowsOnBoth('/refused-requests?limit=500', all.flat())).toHaveLength(storms.length);
    });
  });

  test('a lot is taken in once, even when the server loses replies after committing', async () => {
    server.fault({ loseRepliesOften: 0.2 });
    try {
      await inStorms(20, 2, async (storms) => {
        const all = await Promise.all(
          storms.map((copies, n) =>
            send(
              town.zara,
              'POST',
              '/lots',
              {
                material: 'pet-flakes',
                quantity: { amount: '1', unit: 'TNE' },
                method: 'weighed',
                owner: town.zara.id,
                custodian: town.zara.id,
                location: `shed ${n}`,
                provenance: 'collected',
                model: 'segregated',
              },
              copies,
            ),
          ),
        );
        for (const replies of all) {
          // One that never learned the outcome says so by name, and is no other answer.
          const known = replies.filter(({ status }) => status !== 503);
          for (const { body } of replies)
            expect([undefined, 'OutcomeUnknown', 'LogUnavailable', 'TooMuchContention']).toContain(body['name']);
          if (known.length > 0) expectAccepted(known);
        }
        server.fault({ loseRepliesOften: 0 });
        const known = all.flat().filter(({ status }) => status === 200);
        const sheds = (await rowsOnBoth('/lots?limit=500', known))
          .map(({ location }) => location as string)
          .filter((location) => location.startsWith('shed'));
        expect(new Set(sheds).size).toBe(sheds.length);
        expect(sheds.length).toBeGreaterThanOrEqual(
          all.filter((replies) => replies.some(({ status }) => status === 200)).length,
        );
      });
    } finally {
      server.fault({ loseRepliesOften: 0 });
    }
  });

  test('both replicas have the same history, in which every command is one append', async () => {
    const last = await call(urls[0] as string, 'POST', '/parties', {
      token: town.zara.token,
      body: { kind: 'carrier', name: 'Tidal' },
    });
    const history = async (url: string): Promise<string> => {
      let told = '';
      for (let path: string | undefined = `/events?limit=10000&asOf=${positionOf(last)}`; path !== undefined;) {
        const response: Response = await fetch(url + path, { headers: { authorization: `Bearer ${town.zara.token}` } });
        expect(response.status).toBe(200);
        told += await response.text();
        path = /<([^>]+)>; rel="next"/.exec(response.headers.get('link') ?? '')?.[1];
      }
      return told;
    };
    const [one, two] = await Promise.all(urls.map(history));
    expect(two).toBe(one);
    const events = (one ?? '')
      .trim()
      .split('\n')
      .map(
        (line) =>
          JSON.parse(line) as { position: number; commandId: string; type: string; data: { proposal?: string } },
      );
    expect(events.length).toBeGreaterThan(150);
    for (const of of Map.groupBy(events, ({ commandId }) => commandId).values()) {
      expect(of.map(({ position }) => position)).toEqual(of.map((_, n) => (of[0]?.position ?? 0) + n));
    }
    const steps = events
      .filter(({ type, data }) => data.proposal !== undefined && !type.startsWith('governance.ballot'))
      .map(({ type, data }) => `${type} ${data.proposal}`);
    expect(new Set(steps).size).toBe(steps.length);
  });

  test('the copies are the same to the last row, and so are views and rebuilds', async () => {
    for (const replica of replicas) await replica.close();
    const copy = (name: string): StoredEvent[] => {
      const log = openLogReader(logFileIn(join(place.path, name)));
      try {
        return everything(log);
      } finally {
        log.close();
      }
    };
    const one = copy('one');
    const two = copy('two');
    const shared = Math.min(one.length, two.length);
    expect(one.slice(0, shared)).toEqual(two.slice(0, shared));
    for (const name of ['one', 'two']) expect(await differingViews(join(place.path, name))).toEqual([]);
  });
});
