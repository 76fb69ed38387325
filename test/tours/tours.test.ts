// Walks every tour. Each answer must match the API document, and each event must reach only the readers that its tour names.
// To walk one tour: npm test -- tours -t 'tour of delegation'
import { randomUUID } from 'node:crypto';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { Feed } from '#engine/http/feed/feed.ts';
import type { Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { findUnfinishedSentences } from '../web/pages/history/record/unfinished.ts';
import { amiss, Contract } from '../support/contract.ts';
import { journey } from '../support/journey.ts';
import { endsTokens, openIn, type ApiDescription } from '../support/openapi.ts';
import type { Somebody, Townsperson } from '../support/person.ts';
import { addSentinel, exportedTo, readUpTo, type Published } from '../support/published.ts';
import { startTestService } from '../support/service.ts';
import { bearer, listen } from '../support/sse.ts';
import { openTownWithYard, type TownWithYard } from '../support/town-builders.ts';
import type { TestTown } from '../support/town.ts';
import { visibilityFaults } from './audience.ts';
import { CAST_TOURS, SIGHT, YARD_TOURS } from './index.ts';
import { findDifferentReads, inviteReader, listAllowedCommands, makeAuditorForADay } from './outside-auditor.ts';
import { audienceIn, idsIn, KINDS, sees } from './sight.ts';
import type { CastTour, Tour } from './tour.ts';
import { openWatchedTown, sendPersonalTextsBadly, type Watched, type Watcher } from './watching.ts';

journey(/the tour of /);

let contract: Contract;
/** Routes that have been sent bad requests, and how many in all. */
const probed = new Set<string>();
let badRequests = 0;
/** For each `Event.field` that names somebody: whether a reader ever saw the event for that reason alone. */
const concerned = new Map<string, boolean>();

beforeAll(async () => {
  const service = await startTestService({ argv: ['--clock', 'simulated'] });
  const document = (await (await fetch(`${service.url}/openapi.json`)).json()) as ApiDescription;
  contract = new Contract(document);
  await service.close();
});

/** Checks everything that is fetched meanwhile against the API document. */
async function checked<T>(requests: () => Promise<T>): Promise<T> {
  contract.faults.clear();
  const stop = contract.listenIn();
  const result = await requests().finally(stop);
  expect([...contract.faults]).toEqual([]);
  return result;
}

const eventsIn = ({ service }: TestTown, after = 0): Recorded[] =>
  service.service.stores.log.readAll(after).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);

/** @param since the log position after which events count as caused by the tour */
async function takeTour<Town extends TestTown>(tour: Tour<Town>, town: Town, since?: number): Promise<void> {
  const start = since ?? town.service.service.stores.log.head().position;
  await checked(() => tour.walk(town));
  await town.passes({});
  const events = eventsIn(town, start);
  const met = new Set([...events.map(({ type }) => type), ...(tour.notCaused ?? [])]);
  expect({ notCaused: Object.keys(tour.sight).filter((type) => !met.has(type)) }).toEqual({ notCaused: [] });
  expect(events.filter(({ type }) => type in SIGHT).flatMap(visibilityFaults)).toEqual([]);
  const { edge, stores } = town.service.service;
  const published = edge.app.get(Feed).toFeedEntries(stores.log.readAll(start));
  expect([...new Set(published.flatMap(({ json }) => contract.events.faultsOf(JSON.parse(json))))]).toEqual([]);
}

/** Repeats the latest success of each new route in every wrong way, and as other callers. */
async function sendBadRequests(town: TestTown, more: readonly Readonly<Record<string, string>>[]): Promise<void> {
  const stranger = await town.service.service.issuer?.mint(randomUUID(), randomUUID(), town.in({ days: 1 }));
  const outsiders: Pick<Somebody, 'token'>[] = [stranger!, await town.applicant('New'), await town.operator()];
  const callers = [...outsiders.map(bearer), ...more];
  const routes = contract.routes.toSorted((a, b) => Number(endsTokens(a)) - Number(endsTokens(b)));
  const requests = routes.flatMap(({ method, path, operation }) => {
    const route = `${method.toUpperCase()} ${path}`;
    const success = contract.successes.get(route);
    if (success?.url.origin !== town.url || probed.has(route)) return [];
    probed.add(route);
    const queries = operation.parameters.filter((one) => one.in === 'query').map(({ name }) => name);
    return [...amiss(success, queries, callers)];
  });
  badRequests += requests.length;
  const next = requests.values();
  const send = async (): Promise<void> => {
    for (const [url, init] of next)
      await (url.includes('/feed') ? fetch(url, init).then(({ body }) => body?.cancel()) : contract.ask(url, init));
  };
  await checked(() => Promise.all(Array.from({ length: 64 }, send)));
}

async function expectOutsideAuditorToReadAndNoMore(town: TestTown, inside: Townsperson) {
  const city = await town.party('external', 'City of Audits');
  const [ada, colleague] = [await inviteReader(town, city, 'Ada'), await inviteReader(town, city, 'Cem')];
  for (const one of [inside, ada]) await makeAuditorForADay(town, one);
  const during = await findDifferentReads(contract, town, ada, inside);
  expect(during.different).toEqual([]);
  expect(during.tried).toBeGreaterThan(30);
  expect(await listAllowedCommands(contract, town, ada)).toEqual(await listAllowedCommands(contract, town, colleague));
  await town.passes({ days: 2 });
  // Each of them sees her own name in her party, and her own events.
  const { different } = await findDifferentReads(contract, town, ada, colleague);
  expect(different.filter((read) => !/^GET \/(parties|events) /.test(read))).toEqual([]);
  const { events } = await exportedTo(town, ada);
  expect(events.filter(({ type }) => type === 'community.member-admitted.v1')).toEqual([]);
}

const hasOwnTown = ([, { rules, found }]: readonly [string, CastTour]) => Boolean(rules ?? found);
const castTours = Object.entries(CAST_TOURS);

describe.each([
  { name: 'the shared town', tours: castTours.filter((tour) => !hasOwnTown(tour)), own: undefined },
  ...castTours.filter(hasOwnTown).map((tour) => ({ name: `the town for ${tour[0]}`, tours: [tour], own: tour[1] })),
])('in $name', ({ tours, own }) => {
  let watched: Watched;
  beforeAll(async () => {
    watched = await checked(() => openWatchedTown(own ?? {}));
  });
  afterAll(() => watched?.close());

  test.each(tours)('the tour of %s', (_, tour) => takeTour(tour, watched.town, tour.found ? 0 : undefined));

  describe('each reader', () => {
    let events: readonly Recorded[];
    let end: number;
    beforeAll(async () => {
      end = await addSentinel(watched.town);
      events = eventsIn(watched.town).filter(({ position }) => position <= end);
      for (const event of events) noteWhoIsConcerned(event, watched.watchers);
    });

    const lines = (seen: readonly Omit<Published, 'data'>[]) => seen.map(({ position, type }) => `${position} ${type}`);
    /** Of a proposal to expel or recall somebody, a non-member sees the public events only if it is about them. */
    function isKeptFrom({ kinds, id }: Watcher, event: Recorded): boolean {
      if (kinds.includes('member') || kinds.includes('auditor') || !audienceIn(SIGHT, event).isDecision) return false;
      const { proposal } = event.data as { proposal?: string };
      const drafted = events.find((one) => one.type === 'ProposalDrafted' && one.stream === `proposal-${proposal}`);
      const measure = JSON.stringify((drafted?.data as { measure?: object } | undefined)?.measure ?? {});
      return /expel-member|recall-role/.test(measure) && !measure.includes(id ?? '(nobody)');
    }
    /** @param within narrows the events that the reader should have got */
    function expectShown(
      reader: Watcher,
      got: readonly Published[],
      within: (event: Omit<Published, 'data'>) => boolean = () => true,
    ): void {
      const due = events
        .filter((event) => sees(SIGHT, reader, event) && !isKeptFrom(reader, event))
        .map(({ position, type }) => ({ position, type: catalogue.describe(type).wire }));
      expect({ [reader.name]: lines(got) }).toEqual({ [reader.name]: lines(due.filter(within)) });
    }
    const personalTextsIn = (text: string) => [...watched.personalTexts].filter((said) => text.includes(said));

    test('is of a known kind, and every kind is present', () => {
      expect(new Set(watched.watchers.flatMap(({ kinds }) => kinds))).toEqual(new Set(KINDS));
    });

    test('exports what the tours say, and no personal text', async () => {
      for (const reader of watched.watchers) {
        const { events: got, text } = await exportedTo(watched.town, reader);
        // An auditor's reading is itself recorded, after the end.
        const upToEnd = got.filter(({ position }) => position <= end);
        expectShown(reader, upToEnd);
        expect(personalTextsIn(text)).toEqual([]);
      }
    });

    test('exports the same of a past moment, and of chosen types', async () => {
      const asOf = Math.trunc((watched.watchers[0]!.since + end) / 2);
      const types = [
        'community.token-minted.v1',
        'custody.custody-offered.v1',
        'defence.siphon-attempted.v1',
        'governance.ballot-cast.v1',
        'governance.roll-sealed.v1',
      ];
      for (const reader of watched.watchers) {
        const past = await exportedTo(watched.town, reader, `&asOf=${asOf}`);
        expectShown(reader, past.events, ({ position }) => position <= asOf);
        const chosen = await exportedTo(watched.town, reader, `&asOf=${end}&types=${types.join()}`);
        expectShown(reader, chosen.events, ({ type }) => types.includes(type));
      }
    });

    test('received live what the tours say, and no personal text', async () => {
      for (const reader of watched.watchers) {
        expectShown(reader, await readUpTo(reader.feed, end), ({ position }) => position > reader.since);
        expect(personalTextsIn(JSON.stringify(reader.feed.events))).toEqual([]);
      }
    });

    test('receives the same when resuming from the beginning, in the documented form', async () => {
      for (const reader of watched.watchers) {
        await checked(async () => {
          const feed = await listen(`${watched.town.url}/feed`, { ...bearer(reader), 'last-event-id': '0' });
          const got = await readUpTo(feed, end).finally(feed.close);
          expectShown(reader, got);
          if (reader.name === 'zara') for (const event of got) contract.streamed('GET /feed', event);
        });
      }
    });
  });

  test('the record fills in every sentence, for an auditor and for the public', async () => {
    const auditor = watched.watchers.find(({ kinds }) => kinds.includes('auditor'));
    for (const token of [auditor?.token, undefined])
      expect(await findUnfinishedSentences(watched.town.url, token)).toEqual([]);
  });

  test('a bad request with personal text in it is refused', async () => {
    expect((await sendPersonalTextsBadly(watched.town)).filter((status) => status < 400)).toEqual([]);
  });

  if (!own)
    test('an outside auditor reads what an auditor reads, changes nothing, and is an outsider after her term', async () =>
      expectOutsideAuditorToReadAndNoMore(watched.town, await watched.town.member('Ines')));

  test('every bad request gets a documented answer', async () => {
    const { town, closeFeeds } = watched;
    closeFeeds();
    await town.does(town.zara, 'POST /invitations', undefined, { key: 'used' });
    const reusingKey = { ...bearer(town.zara), 'idempotency-key': 'used' };
    await sendBadRequests(town, [bearer(town.kaito), bearer(town.oren), reusingKey]);
  });

  test('no personal text or token is in a stored file, or in the service’s own log', async () => {
    const { logged, files } = await watched.remains();
    expect(logged.includes('"answered"')).toBe(true);
    expect(files.length).toBeGreaterThan(8);
    for (const said of [...watched.personalTexts, ...watched.watchers.flatMap(({ token }) => token ?? [])]) {
      const isLogged = logged.includes(said) || logged.includes(encodeURIComponent(said));
      const storedIn = files.filter(({ content }) => content.includes(said)).map(({ path }) => path);
      expect({ said, isLogged, storedIn }).toEqual({ said, isLogged: false, storedIn: [] });
    }
  });
});

function noteWhoIsConcerned(event: Recorded, watchers: readonly Watcher[]): void {
  if (!castTours.some(([, { sight }]) => event.type in sight)) return;
  const { kinds, parties = [], persons = [] } = audienceIn(SIGHT, event);
  const others = watchers.filter((one) => !one.kinds.some((kind) => kinds.includes(kind)));
  for (const field of [...parties, ...persons]) {
    const readers: unknown[] = others.flatMap((one) => (parties.includes(field) ? one.parties : (one.id ?? [])));
    const key = `${event.type}.${field}`;
    concerned.set(key, concerned.get(key) || idsIn(event, [field]).some((id) => readers.includes(id)));
  }
}

describe('in the town with a yard', () => {
  let town: TownWithYard;
  beforeAll(async () => {
    town = await checked(openTownWithYard);
  });
  afterAll(() => town?.close());

  test.each(Object.entries(YARD_TOURS))('the tour of %s', (_, tour) => takeTour(tour, town));

  test('the record fills in every sentence', async () => {
    expect(await findUnfinishedSentences(town.url, town.zara.token)).toEqual([]);
  });

  test('an outside auditor reads what an auditor reads, changes nothing, and is an outsider after her term', () =>
    expectOutsideAuditorToReadAndNoMore(town, town.mara));

  // Only outsiders repeat requests here. A member who repeated the subscription in the tour of alerts would be sent messages.
  test('every bad request gets a documented answer', () => sendBadRequests(town, []));
});

describe('all tours together', () => {
  const routes = () => contract.routes.map(({ method, path }) => `${method.toUpperCase()} ${path}`);

  test('call every documented route successfully', () => {
    expect({ inNoTour: routes().filter((route) => !contract.successes.has(route)) }).toEqual({ inNoTour: [] });
  });

  // Each answer has been checked against its schema, so no route promises an id that it does not give.
  test('get an id every time only from commands that promise one', () => {
    const unpromised = contract.routes.flatMap(({ method, path, operation }) => {
      const route = `${method.toUpperCase()} ${path}`;
      const name = String(operation.responses[200]?.content?.['application/json']?.schema['$ref']).split('/').at(-1);
      const required = [contract.schemas[name ?? '']?.['required']].flat();
      return contract.alwaysHadId.get(route) && !required.includes('id') ? route : [];
    });
    // A write-off creates a lot only if a part was stolen. A return creates no transfer if the loan was never accepted.
    const sometimes = ['POST /lots/{lot}/write-offs', 'POST /loans/{lot}/return'];
    expect(unpromised.filter((route) => !sometimes.includes(route))).toEqual([]);
    expect(contract.alwaysHadId.get('POST /proposals')).toBe(true);
  });

  test('send bad requests to every route, and meet the rarer problems', () => {
    expect([...contract.successes.keys()].filter((route) => !probed.has(route))).toEqual([]);
    expect(badRequests).toBeGreaterThan(2_000);
    const met = new Set([...contract.problems].map((one) => one.split(' ')[2]));
    for (const name of [
      'HeadersTooLarge',
      'ListTooLong',
      'IdempotencyKeyReused',
      'StreamChanged',
      'InvalidCursor',
      'OperatorOnly',
    ])
      expect(met).toContain(name);
  });

  test('show each event to a party or person who sees it only because it concerns them', () => {
    // Somebody who is reinstated is a member from that event on, and sees it as one.
    expect([...concerned].filter(([, isMet]) => !isMet).map(([key]) => key)).toEqual(['MemberReinstated.person']);
  });
});

test('every property of an answer is documented, except event data and what other standards define', () => {
  const answers = contract.routes.flatMap(({ method, path, operation }) =>
    Object.entries(operation.responses).flatMap(([status, { content }]) =>
      Object.values(content ?? {}).flatMap(({ schema }) => [
        ...openIn(schema, `${method.toUpperCase()} ${path} ${status}`),
      ]),
    ),
  );
  const components = Object.entries(contract.schemas).flatMap(([name, schema]) => [...openIn(schema, name)]);
  expect([...answers, ...components].toSorted()).toEqual([
    'AcknowledgedEvent data',
    'EpcisDocument @context',
    'EpcisDocument epcisBody',
    'ForetoldEvent data',
    'ForetoldRefusal details',
    'GateCheck lots refusal details',
    'OpenApiDocument',
    'OwnData entries data',
    'Problem details',
    'ProtocolMatch draft',
    'StatedProtocolFile record',
  ]);
});
