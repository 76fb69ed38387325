// The example as people meet it: made at the first start, with something to do for everybody, and going on by itself.
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { Operator } from '#cli/operator.ts';
import { ServiceClient } from '#cli/service-client.ts';
import { readExample } from '#cli/story/example.ts';
import { readConfig } from '#app/config.ts';
import type { ExamplePart } from '#http';
import { EventChecker } from '../support/event-checker.ts';
import { journey } from '../support/journey.ts';
import type { ApiDescription } from '../support/openapi.ts';
import { exportedTo, type Published } from '../support/published.ts';
import { EXAMPLE_TOWN } from '#web/site/reference/start/setup.ts';
import { Person, told } from '../support/person.ts';
import { copyExample, startExample } from '../support/example.ts';
import { followStartHere, shellTest } from '../support/shell.ts';
import { temporaryDirectory } from '../support/temporary.ts';
import type { Running } from './biolithic.ts';

journey();

type Key = ExamplePart['key'];

const files = temporaryDirectory();
const data = join(files.path, 'example');
let running: Running;
let url = '';
let operator: Operator;
const people = {} as Record<Key, Person>;

async function opened(): Promise<void> {
  running = startExample(data);
  url = (await running.seen(/^Open (http:\S+)\/ .* kept in \//))[1] as string;
  operator = new Operator(readConfig(['--data', data], {}), new ServiceClient(url));
}

beforeAll(async () => {
  await copyExample(files.path);
  await opened();
  for (const { key, person } of readExample(data)?.cast ?? []) {
    const { token } = await operator.requestTokenFor(person, `token-${key}`);
    people[key] = new Person(url, { token, person });
  }
  // Half a minute, and many times that on a machine that is busy with other things.
}, 900_000);
afterAll(async () => {
  running.interrupt();
  await running.ended;
  files.remove();
});

const rowsOf = async (person: Person, path: string): Promise<Record<string, string>[]> =>
  (await person.reads(path)).body.rows;
const titled = async (title: string): Promise<string> =>
  (await rowsOf(people.steward, '/proposals')).find((row) => row['title'] === title)?.['key'] as string;

describe('the example’s log, as /events sends it to an auditor', () => {
  let events: Published[];
  let checker: EventChecker;
  beforeAll(async () => {
    const members = await rowsOf(people.steward, '/members?limit=500');
    const auditor = members.find(({ roles }) => roles?.includes('auditor'))?.['person'] ?? '';
    ({ events } = await exportedTo({ url }, await operator.requestTokenFor(auditor, 'token-auditor')));
    checker = new EventChecker((await (await fetch(`${url}/openapi.json`)).json()) as ApiDescription);
  });

  test('is whole, and matches the published schemas', () => {
    // The first entry only opens the log, and is not sent.
    expect(events.length).toBeGreaterThan(5_000);
    expect(events.at(-1)?.position).toBe(events.length + 1);
    expect([...new Set(events.flatMap((event) => checker.faultsOf(event)))]).toEqual([]);
  });

  test.each<[string, (data: object) => object, string[]]>([
    ['an unknown property', (data) => ({ ...data, weather: 'fine' }), []],
    // A heartbeat has no required properties.
    ['no properties', () => ({}), ['governance.availability-confirmed.v1']],
    ['values of the wrong type', (data) => Object.fromEntries(Object.keys(data).map((name) => [name, [[null]]])), []],
  ])('no longer matches if an event’s data has %s', (_, corrupt, exceptions) => {
    const oneOfEachType = [...new Map(events.map((event) => [event.type, event])).values()];
    const accepted = oneOfEachType.filter(
      (event) => checker.faultsOf({ ...event, data: corrupt(event.data) }).length === 0,
    );
    expect(accepted.map(({ type }) => type)).toEqual(exceptions);
  });
});

describe('the example', () => {
  test('leaves no stray files behind', () => {
    expect(existsSync(`${data}.making`)).toBe(false);
    expect(existsSync(join(data, 'half'))).toBe(false);
  });

  test.each<[Key, string, Record<string, number>]>([
    [
      'steward',
      'Zara Telos',
      { ballots: 6, sessions: 2, offers: 1, sabotage: 1, applications: 1, proposals: 1, freezes: 1 },
    ],
    ['member', 'Rosa Quispe', { ballots: 6, sessions: 2, offers: 1, sabotage: 1 }],
    ['keeper', 'Emre Castellanos', { ballots: 6, sessions: 2, offers: 1, requests: 2, sabotage: 1 }],
    ['outsider', 'Lucan Vane', { offers: 1 }],
  ])('has something to do for the %s, %s', async (key, name, expected) => {
    const { body } = await people[key].reads('/my-page');
    const lists = Object.entries(body.waiting as Record<string, unknown[] | null>);
    expect(body.name).toBe(name);
    expect(Object.fromEntries(lists.flatMap(([kind, list]) => (list?.length ? [[kind, list.length]] : [])))).toEqual(
      expected,
    );
  });

  test('has a price on all that it sold in its year, except for one load of slate', async () => {
    const { body } = await people.member.reads('/sales/totals?from=2147-01-01&to=2147-12-31');
    expect(body).toMatchObject({
      total: [{ amount: '126502.03', currency: 'EUR' }],
      withoutPrice: [{ amount: '560', unit: 'KGM' }],
    });
  });

  test('has a vote that a single ballot decides', async () => {
    const market = await titled('Saturday market on the quay');
    const outlook = async (): Promise<string> =>
      (await people.member.reads(`/proposals/${market}/outlook`)).body.outcome;
    expect(await outlook()).toBe('NotApproved');
    const cast = await people.member.puts(`/proposals/${market}/ballot`, { choice: 'yes' });
    expect(told(cast)).toBe('200 BallotCast');
    expect((await people.member.reads(`/proposals/${market}/outlook`, cast)).body.outcome).toBe('passed');
  });

  test('has a proposal under discussion, which a steward puts to the vote', async () => {
    const bridge = await titled('A footbridge over the inlet');
    const said = await people.member.posts(`/proposals/${bridge}/comments`, { text: 'I would pull the rope, too.' });
    expect((await people.outsider.reads(`/proposals/${bridge}/comments`, said)).body.rows).toHaveLength(4);
    expect(told(await people.steward.posts(`/proposals/${bridge}/freeze`, { textRevision: 1 }))).toMatch(
      /^200 ProposalFrozen/,
    );
  });

  test('has loads to accept', async () => {
    for (const key of ['steward', 'member', 'keeper', 'outsider'] as const) {
      const [offer] = (await people[key].awaits('offers')) as { readonly key: string; readonly lot: string }[];
      expect(told(await people[key].posts(`/lots/${offer?.lot}/offers/${offer?.key}/acceptance`))).toBe(
        '200 OfferAccepted',
      );
    }
  });

  test('has a request to answer, and the requester accepts the load', async () => {
    const asked = (await people.keeper.awaits('requests')) as {
      readonly key: string;
      readonly lot: string;
      readonly party: string;
      readonly purpose: string;
    }[];
    const { key: request, lot, party } = asked.find(({ purpose }) => purpose === 'For our terraces') ?? {};
    const offered = await people.keeper.posts(`/lots/${lot}/offers`, {
      to: party,
      passes: 'ownership-and-custody',
      request,
    });
    expect(told(await people.outsider.posts(`/lots/${lot}/offers/${offered.body.id}/acceptance`))).toBe(
      '200 OfferAccepted',
    );
  });

  test('has sabotage to corroborate', async () => {
    const [report] = (await people.member.awaits('sabotage')) as { readonly sabotage: string }[];
    const corroborate = async (key: Key): Promise<string> =>
      told(await people[key].posts(`/sabotage/${report?.sabotage}/corroborations`));
    expect(await corroborate('member')).toBe('200 SabotageCorroborated');
    expect(await corroborate('keeper')).toBe('200 SabotageCorroborated, SabotageConfirmed');
  });

  test('closes its votes by itself, and resumes after a restart', async () => {
    const copper = await titled('Copper stays here');
    await operator.moveClock('2148-01-21T19:59:59Z');
    const state = async (): Promise<string> => (await people.steward.reads(`/proposals/${copper}`)).body.state;
    // It passed, and can be disputed for a day.
    while ((await state()) !== 'contestable') await sleep(50);
    running.interrupt();
    expect((await running.ended).code).toBe(0);
    await opened();
    const now = async (): Promise<string> => (await new Person(url).reads('/clock')).body.now;
    const then = await now();
    expect(then > '2148-01-21T20:00:00' && then < '2148-01-21T21:00:00').toBe(true);
    await sleep(20);
    expect((await now()) > then).toBe(true);
  });

  shellTest('lets a newcomer follow “Start here”, up to a chart of a year’s stock', async () => {
    const { responses, programOutput } = await followStartHere(EXAMPLE_TOWN, { url, data });
    const failed = Object.entries(responses).filter(([, text]) =>
      /^$|urn:biolithic:rejection|"state": null/.test(text),
    );
    expect(failed.map(([id]) => id)).toEqual(['request']);
    expect(responses['feed']).toContain('event: defence.siphon-attempted.v1');
    expect(programOutput).toEqual([
      'Refused by waste-sovereignty',
      ...Array(2).fill(expect.stringMatching(/^In force: .*waste-sovereignty.* Lot: \d/)),
      'In the case file: true',
      ...Array(12).fill(expect.stringContaining('█')),
      'On record: glass-cullet',
    ]);
  });
});

describe('a directory', () => {
  test('that holds something else is left alone', async () => {
    const other = join(files.path, 'commons');
    mkdirSync(other);
    writeFileSync(join(other, 'log.sqlite'), '');
    const { code, stderr } = await startExample(other).ended;
    expect({ code, stderr }).toEqual({
      code: 2,
      stderr: expect.stringContaining(`${other} holds something else than an example`),
    });
    expect(readFileSync(join(other, 'log.sqlite'), 'utf8')).toBe('');
  });

  test('that holds the example of another story is recreated', () => {
    const older = join(files.path, 'older');
    mkdirSync(older);
    writeFileSync(join(older, 'example.json'), JSON.stringify({ story: 'of another version', cast: [] }));
    expect(readExample(older)).toBeUndefined();
  });
});
