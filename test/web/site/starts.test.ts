// In a community that was just founded, only content brings a tab, and everything else can still be started.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { openTown } from '../../support/town-builders.ts';
import type { TestTown } from '../../support/town.ts';

const ROLES = ['member', 'keeper', 'steward'] as const;
let town: TestTown;
let as: Record<(typeof ROLES)[number], Browser>;

beforeAll(async () => {
  town = await openTown();
  as = {
    member: await browserOf(town.service, (await town.member('Mara')).id),
    keeper: await browserOf(town.service, (await town.member('Kim', ['keeper'])).id),
    steward: await browserOf(town.service, town.zara.id),
  };
});
afterAll(() => town.close());

const SECTIONS = /<nav class="sections".*?<\/nav>/s;
const TABS = /<nav class="tabs".*?<\/nav>/s;
const MAIN = /<main.*?<\/main>/s;
const START_SOMETHING = /<summary>Start something<.*?<\/details>/s;
const MORE = /<summary>More<.*?<\/details>/s;

/** The links in one part of a page, as paths and their labels. */
async function linksOn(who: Browser, path: string, part: RegExp): Promise<Map<string, string>> {
  const html = part.exec((await who.open(path)).html)?.[0] ?? '';
  const links = html.matchAll(/<a [^>]*?href="(\/[^"#]*)"[^>]*>([^<]*)/g);
  return new Map([...links].map(([, href = '', label = '']) => [href, label]));
}

const labelsOn = async (who: Browser, path: string, part: RegExp) => [...(await linksOn(who, path, part)).values()];

/** Goes from Today along the pages, each of which the one before must link to. */
async function walk(who: Browser, ...paths: readonly string[]): Promise<void> {
  let here = '/';
  for (const path of paths) {
    expect([...(await linksOn(who, here, /<body.*/s)).keys()]).toContain(path);
    expect((await who.open(path)).status).toBe(200);
    here = path;
  }
}

test('a founder sees six sections and ten tabs', async () => {
  const tabs: Record<string, string[]> = {};
  for (const [path, section] of await linksOn(as.steward, '/', SECTIONS))
    tabs[section] = await labelsOn(as.steward, path, TABS);
  expect(tabs).toEqual({
    Today: ['For you'],
    Decisions: ['Open', 'In force', 'Charter'],
    Materials: ['Stock'],
    Defence: ['Overview'],
    People: ['Members', 'Invitations'],
    Record: ['History', 'Check a file'],
  });
});

test('each role is offered what it may start', async () => {
  const ofMembers = ['Ask the group', 'Plan a gathering'];
  expect(await labelsOn(as.member, '/', START_SOMETHING)).toEqual(ofMembers);
  expect(await labelsOn(as.keeper, '/', START_SOMETHING)).toEqual([
    ...ofMembers,
    'Add a place',
    'Add an outside party',
    'Alarm labels and plans',
  ]);
  expect(await labelsOn(as.steward, '/', START_SOMETHING)).toEqual([
    'Call a meeting',
    'Enter an earlier meeting',
    ...ofMembers,
    'Write a story',
    'Make a report',
    'Add a facility',
    'Add an outside party',
    'Add a neighbour',
    'Alarm labels and plans',
  ]);
  expect((await new Browser(town.url).open('/')).text).not.toContain('Start something');
});

test('a plain member can report something from Today', async () => {
  const links = await linksOn(as.member, '/', /<summary>Report something<.*?<\/details>/s);
  expect([...links.keys()]).toEqual(['/sabotage/new', '/thefts/new', '/reported-attempts/new']);
  await walk(as.member, '/sabotage/new');
  await walk(as.member, '/reported-attempts/new');
});

test.each(ROLES)('every start of a %s leads to its form', async (role) => {
  for (const path of (await linksOn(as[role], '/', START_SOMETHING)).keys()) {
    const { status, html } = await as[role].open(path);
    expect([path, status]).toEqual([path, 200]);
    expect(MAIN.exec(html)?.[0]).toMatch(path === '/incidents/plans' ? /emergency-number/ : /<form[^>]* method="post"/);
  }
});

test.each([
  ['steward', ['/sessions/new', '/sessions']],
  ['steward', ['/sessions/past']],
  ['steward', ['/stories/new', '/stories']],
  ['steward', ['/documentaries/new', '/documentaries']],
  ['steward', ['/parties/new-facility', '/facilities']],
  ['steward', ['/parties/new', '/parties']],
  ['steward', ['/neighbours']],
  ['steward', ['/incidents/plans', '/incidents']],
  ['steward', ['/incidents/plans', '/places']],
  ['keeper', ['/places']],
  ['keeper', ['/parties/new', '/parties']],
  ['keeper', ['/incidents/plans', '/incidents']],
  ['member', ['/polls/new', '/polls']],
  ['member', ['/gatherings/new', '/gatherings']],
  ['member', ['/defence', '/reported-attempts/new', '/refused-requests']],
] as const)('a %s follows links from Today to %j', (role, paths) => walk(as[role], ...paths));

test('a section’s first page offers its starts under More, and no other page does', async () => {
  expect(await labelsOn(as.steward, '/proposals', MORE)).toEqual([
    'Call a meeting',
    'Enter an earlier meeting',
    'Ask the group',
  ]);
  expect(await labelsOn(as.member, '/proposals', MORE)).toEqual(['Ask the group']);
  expect(await labelsOn(as.keeper, '/lots', MORE)).toContain('Add a place');
  expect(await labelsOn(as.steward, '/lots', MORE)).toContain('Add a facility');
  expect(await labelsOn(as.keeper, '/defence', MORE)).toEqual(['Alarm labels and plans']);
  expect(await labelsOn(as.steward, '/members', MORE)).toContain('Add an outside party');
  expect(await labelsOn(as.steward, '/stories', MORE)).toEqual([
    'Plan a gathering',
    'Make a report',
    'Add a neighbour',
  ]);
  for (const path of ['/protocols', '/proposals?show=decided', `/proposals?asOf=${await town.head()}`])
    expect((await as.steward.open(path)).text).not.toContain('Ask the group');
});

test('once there is a chronicler, stories and reports are hers to start, and no longer a steward’s', async () => {
  const own = await openTown();
  try {
    const noor = await own.member('Noor');
    await own.elects({ chronicler: [noor.id] });
    const startsOf = async ({ id }: { id: string }) => labelsOn(await browserOf(own.service, id), '/', START_SOMETHING);
    expect(await startsOf(noor)).toEqual(['Ask the group', 'Plan a gathering', 'Write a story', 'Make a report']);
    expect(await startsOf(own.zara)).not.toContain('Write a story');
    expect(await startsOf(own.zara)).not.toContain('Make a report');
  } finally {
    await own.close();
  }
});
