// The defence pages and the front page: what each kind of reader sees.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { entryLinks } from '#web/pages/chronicle/dashboards/links.ts';
import { journey } from '../../../../support/journey.ts';
import type { Person } from '../../../../support/person.ts';
import type { TestTown } from '../../../../support/town.ts';
import { openTown } from '../../../../support/town-builders.ts';
import { LASTING_EMERGENCY } from '../../../../support/town-with-cast.ts';
import { differingViews } from '../../../../support/rebuilt.ts';
import { browserOf, Browser } from '../../../../support/plain-browser.ts';

journey();

let town: TestTown;
let meridian: string;
let rana: Person;
let attempt: string;
let lot: string;
const browsers = new Map<string, Browser>();
const as = (name: string): Browser => browsers.get(name) as Browser;

beforeAll(async () => {
  town = await openTown({ rules: { emergency: { ...LASTING_EMERGENCY, effect: { days: 14 } } } });
  const { zara, oren } = town;
  const kim = await town.member('Kim', ['keeper']);
  await town.elects({ guardian: [kim.id] });
  await town.addsMaterial('silk');
  await town.addsMaterial('glass');
  lot = await town.ownLot('silk', town.oren, '80');
  await town.ownLot('glass', town.oren, '10');
  meridian = await town.party('external', 'Meridian');
  rana = await town.representative(meridian, 'Rana');
  const other = await town.representative(await town.party('external', 'Aurelia'), 'Arno');
  await town.enacts('sovereignty', [{ kind: 'untouchable', id: 'silk', materials: ['silk'], parties: 'all-external' }]);
  attempt = (await rana.posts('/requests', { party: meridian, lot, purpose: 'To bale and ship.' })).body.details
    .attempt;
  const people = { zara, oren, kim, rana, other };
  for (const [name, { id }] of Object.entries(people)) browsers.set(name, await browserOf(town.service, id));
  browsers.set('visitor', new Browser(town.service.url));
});
afterAll(() => town.close());

describe('a siphon attempt', () => {
  test('tells the party what was refused, by which rule and vote, and what it can ask for instead', async () => {
    const { status, text } = await as('rana').open(`/refused-requests/${attempt}`);
    expect(status).toBe(200);
    expect(text).toContain('We are keeping the silk You asked for 80 kg of silk for Meridian.');
    expect(text).toContain('The protocol: sovereignty');
    expect(text).toMatch(/Yes 3 No 0 Abstain 0 Not voted 1/);
    expect(text).toMatch(/What you can ask for glass Ask for material/);
  });

  test('is shown only to members and the party concerned', async () => {
    const seen = async (name: string) => (await as(name).open(`/refused-requests/${attempt}`)).status;
    expect([await seen('oren'), await seen('rana'), await seen('other'), await seen('visitor')]).toEqual([
      200, 200, 404, 404,
    ]);
    expect((await as('oren').open('/defence')).text).toContain('Last 30 days Siphon attempts 1 Reported by members 0');
    expect((await as('rana').open('/defence')).text).toContain('One of your requests has been refused.');
    expect((await as('oren').open(`/siphon-attempts?party=${meridian}`)).location).toBe(
      `/refused-requests?party=${meridian}&outsiders=true`,
    );
    expect((await as('oren').open('/refused-requests')).text).toMatch(
      /One siphon attempt has been refused.*Meridian asked for 80 kg of silk .* Refused under “sovereignty”/,
    );
    expect((await as('other').open(`/refused-requests?party=${meridian}`)).text).not.toMatch(/Meridian|silk/);
    expect((await as('other').open('/defence')).text).not.toContain('Meridian');
    expect((await as('visitor').open('/defence')).location).toBe('/sign-in?to=%2Fdefence');
  });
});

describe('the front page', () => {
  test('shows refusals by party to members and the rules in force to visitors, and hides names from people who may not see them', async () => {
    const member = await as('oren').open('/dashboard');
    const visitor = await as('visitor').open('/');
    const outside = await as('rana').open('/');
    expect(member.text).toContain('Meridian');
    expect(visitor.text).toContain('Rivermouth reclaims waste, and decides by vote what happens to it.');
    expect(visitor.text).not.toMatch(/Meridian|Zara|Oren/);
    expect(outside.text).toContain('What was refused, and why');
    expect(outside.text).not.toMatch(/Zara|Oren|Aurelia/);
  });
});

describe('a report of sabotage', () => {
  let press: string, report: string, section: string, incident: string;

  beforeAll(async () => {
    press = await town.party('facility', 'The press');
    const { body } = await town.zara.posts('/sabotage', {
      facility: press,
      statement: 'Somebody cut the lock.',
      evidence: [],
    });
    report = `/sabotage/${body.id}`;
    section = (await as('oren').open(`${report}?waitFor=${body.position}`)).location ?? '';
    incident = section.replace(/#.*/, '');
  });

  test('is shown on its incident’s page, where anybody but its reporter can confirm it, once', async () => {
    expect(section).toMatch(new RegExp(`^/incidents/.+#report-${report.split('/').at(-1)}$`));
    expect((await as('zara').open(incident)).text).not.toContain('Did you see it too?');
    expect((await as('oren').open(incident)).text).toMatch(
      /Two more witnesses are needed .* not who did it\. “Somebody cut the lock.” .* Did you see it too\?/,
    );
    const sent = await as('oren').send(`${report}/corroborations`, { statement: 'I heard it.' });
    expect(sent.location).toContain(`${incident}#report-`);
    const after = await as('oren').open(incident);
    expect(after.text).toContain('“I heard it.” Confirmed by Oren');
    expect(after.html).toContain(`href="${report}/evidence"`);
    const again = await as('oren').send(`${report}/corroborations`, { statement: 'Still.' });
    expect(again.status).toBe(409);
    expect(again.text).toMatch(/You have already confirmed this report.*I’m on my way/);
  });

  test('has a page of its own for the facility’s representative, who may not see the incident', async () => {
    const operator = await browserOf(town.service, (await town.representative(press, 'Pia')).id);
    const { text } = await operator.open(report);
    expect(text).toMatch(/Suspected sabotage at The press .*“Somebody cut the lock.”/);
    expect(text).not.toMatch(/Zara|on my way|Did you see/);
    expect((await operator.open(incident)).status).toBe(404);
  });

  test('suggests a barrier once it is confirmed, and lets only guardians order one', async () => {
    expect((await as('zara').open(incident)).text).not.toContain('Propose a barrier');
    await as('kim').send(`${report}/corroborations`);
    const steward = await as('zara').open(incident);
    const guardian = await as('kim').open(incident);
    expect(steward.text).toMatch(/Witnesses have confirmed the damage.*Propose a barrier/);
    expect([steward, guardian].map(({ html }) => html.includes('href="/barriers/new"'))).toEqual([false, true]);
  });

  test('says that it was a false alarm, and then suggests no barrier', async () => {
    await as('zara').send(`${incident}/false-alarm`, { reason: 'The caretaker had lost the key.' });
    const { text } = await as('zara').open(incident);
    expect(text).toContain('False alarm at The press');
    expect(text).not.toContain('Propose a barrier');
  });

  test('can name a new place, is linked from each member’s task, and leaves the tasks of a member who saw nothing', async () => {
    const filled = { place: ':new', newPlace: 'Compost bays', statement: 'The fence is down.' };
    const own = (await as('kim').send('/sabotage', filled)).location ?? '';
    const href = (await as('kim').open(own)).location ?? '';
    const asked = async (who: Person) =>
      (await town.reads<{ tasks: { kind: string }[] }>(who, '/my-page')).tasks.filter(
        ({ kind }) => kind === 'sabotage',
      );
    expect(await asked(town.oren)).toEqual([
      {
        kind: 'sabotage',
        urgency: 'high',
        title: 'Suspected sabotage at Compost bays',
        action: 'Did you see it too?',
        href: own.replace(/[?#].*/, ''),
      },
    ]);
    expect((await as('oren').open(href)).text).toMatch(/Suspected sabotage at Compost bays.*I saw nothing/);
    await as('oren').send(`${own}/saw-nothing`);
    expect([(await asked(town.oren)).length, (await asked(town.zara)).length]).toEqual([0, 1]);
  });

  test('is no longer listed after its false alarm, although the overview leads to all others', async () => {
    for (const statement of ['A belt is cut.', 'A fuse is gone.'])
      await town.zara.posts('/sabotage', { facility: press, statement, evidence: [] });
    const { html } = await as('oren').open(`/defence?waitFor=${await town.head()}`);
    expect(html).not.toContain(`href="${report}"`);
    expect(html).toContain('href="/sabotage"');
    const all = await as('oren').open('/sabotage');
    expect(all.html).not.toContain(`href="${report}"`);
    expect(all.text).toMatch(/There are 3 reports of sabotage\..*Compost bays/);
    expect(all.text).not.toContain('Somebody cut the lock');
  });

  test('is hidden from outsiders', async () => {
    expect([(await as('rana').open(report)).status, (await as('visitor').open(report)).status]).toEqual([404, 404]);
  });
});

test('a blocked offer is listed for members and says why, and only its maker is invited to dispute it', async () => {
  const { body } = await town.oren.posts(`/lots/${lot}/offers`, { to: meridian, passes: 'custody' });
  expect(body.name).toBe('DeniedByProtocol');
  const path = `/denied-offers?waitFor=${await town.head()}`;
  const { text, html } = await as('zara').open(path);
  expect(text).toMatch(/Oren offered 80 kg of silk to Meridian .* Blocked by “sovereignty”/);
  const [page = ''] = /\/denied-offers\/[\w-]{36}/.exec(html) ?? [];
  const maker = await as('oren').open(page);
  const other = await as('kim').open(page);
  expect(maker.text).toMatch(/The protocol: sovereignty .*silk/);
  expect([maker, other].map((one) => one.html.includes('/cases/new'))).toEqual([true, false]);
  expect([(await as('rana').open(path)).status, (await as('rana').open(page)).status]).toEqual([403, 403]);
});

describe('a guardian', () => {
  test('orders a barrier, which anybody can read and members can propose to lift or ratify', async () => {
    expect((await as('zara').open('/barriers/new')).text).toContain('Only a guardian');
    const { html } = await as('kim').open('/barriers/new');
    const until = /name="until"[^>]* value="(.+?)"/.exec(html)?.[1] ?? '';
    const order = {
      title: 'No glass leaves',
      reasons: 'The lock was cut.',
      'materials.glass': 'on',
      transit: 'return',
      until,
    };
    const page = (await as('kim').send('/barriers/new', order)).location ?? '';
    const member = await as('zara').open(page);
    const visitor = await as('visitor').open(page);
    expect(member.text).toMatch(/No glass leaves In force until .* It applies to glass going to any outsider\./);
    expect(member.text).toContain('Ordered by Kim as guardian');
    for (const kind of ['lift-barrier&amp;barrier', 'ratify-emergency&amp;decision'])
      expect(member.html).toContain(`/proposals/new?kind=${kind}=${page.split('/').at(-1)}`);
    expect(visitor.text).toContain('The lock was cut.');
    expect(visitor.text).not.toMatch(/Kim|Propose/);
    const locked = await as('visitor').open('/barriers');
    expect(locked.text).toMatch(/One barrier is in force.*Locked now No glass leaves/);
    expect(locked.html.split(`href="${page}"`)).toHaveLength(2);
    expect((await as('visitor').open('/emergency-decisions')).location).toBe('/barriers');
    expect((await as('kim').send('/barriers/new', order)).status).toBe(409);
  });

  test('suspends a clause, once', async () => {
    const form = '/protocols/sovereignty/clauses/silk/suspension';
    expect((await as('kim').open('/protocols/sovereignty')).html).toContain(`href="${form}"`);
    expect((await as('zara').open('/protocols/sovereignty')).html).not.toContain(`href="${form}"`);
    expect((await as('zara').open(form)).text).toContain('Only a guardian');
    expect((await as('kim').send(form, { ground: 'endangers-people' })).location).toBe('/protocols/sovereignty');
    expect((await as('kim').open(form)).text).toContain('This clause has already been suspended');
    expect((await as('zara').open('/protocols/sovereignty')).text).toContain(
      'It endangers people. Suspended by Kim. Propose extending the suspension',
    );
  });
});

test('anybody sees where and why help is called for, and a barrier shows as expired everywhere but on its past refusals', async () => {
  const glass = await town.ownLot('glass', town.oren, '10');
  const { body } = await rana.posts('/requests', { party: meridian, lot: glass, purpose: 'To melt.' });
  const until = town.in({ days: 12 });
  await town.decides({ kind: 'mandate-rally', purpose: 'Guard the press.', place: 'the north gate', until });
  expect((await as('visitor').open('/rallies')).location).toBe('/calls-for-help');
  expect((await as('visitor').open('/calls-for-help')).text).toMatch(
    /Come to the north gate, until .* Guard the press\./,
  );
  await town.passes({ days: 3 });
  expect((await as('visitor').open('/barriers')).text).toMatch(/No barrier is in force.*No glass leaves Expired on/);
  const { text } = await as('rana').open(`/refused-requests/${body.details.attempt}`);
  expect(text).toMatch(/No glass leaves .* It was in force at the time, and due to end on/);
  expect(text).not.toContain('Expired');
});

test('a call for help that was voted in an emergency awaits ratification, and does not count as locked', async () => {
  const { zara, oren, iva } = town;
  const measure = { kind: 'mandate-rally', purpose: 'Soup.', place: 'the quay', until: town.in({ days: 12 }) };
  const draft = { title: 'To the quay', prose: 'As told.', measure, writtenAgainst: 1 };
  const proposal = (await oren.posts('/proposals', draft)).body.id;
  await oren.posts(`/proposals/${proposal}/submission`);
  await zara.posts(`/proposals/${proposal}/admission`);
  const meeting = { kind: 'emergency', title: 'The blockade', place: 'Hall', proposals: [proposal] };
  const session = `/sessions/${(await zara.posts('/sessions', meeting)).body.id}`;
  await zara.posts(`${session}/opening`);
  for (const who of [zara, oren, iva]) await who.puts(`${session}/presence`, {});
  await zara.posts(`${session}/votes`, { proposal });
  await town.passes({ seconds: 1 });
  for (const who of [zara, oren, iva]) await who.puts(`/proposals/${proposal}/ballot`, { choice: 'yes' });
  const { text } = await as('oren').open(`/barriers?waitFor=${await town.passes({ minutes: 2 })}`);
  expect(text).toMatch(/Nothing is locked now.*Awaiting ratification To the quay/);
  expect(text).not.toContain('Locked now');
});

describe('the lists behind a dashboard’s figures', () => {
  let today: { from: string; to: string };
  const figuresOf = (period: typeof today) =>
    town.reads<Record<string, { count: number }>>(town.zara, `/dashboard?from=${period.from}&to=${period.to}`);
  const open = async (path: string, who = 'zara') => as(who).open(`${path}&waitFor=${await town.head()}`);

  beforeAll(async () => {
    const { zara, oren } = town;
    const mill = await town.party('facility', 'The mill');
    const miller = await town.representative(mill, 'Milo');
    await town.enacts('not-the-mill', [{ kind: 'untouchable', id: 'silk', materials: ['silk'], parties: [mill] }]);
    await town.passes({ days: 2 });
    const { today: day } = await town.reads<{ today: string }>(zara, '/dashboard');
    today = { from: day, to: day };
    for (let n = 0; n < 12; n += 1) await rana.posts('/requests', { party: meridian, lot, purpose: 'Again.' });
    expect(
      (await miller.posts('/requests', { party: mill, lot, purpose: 'To spin.' })).body.details.attempt,
    ).toBeDefined();
    await oren.posts(`/lots/${lot}/offers`, { to: meridian, passes: 'custody' });
    for (const occurredAt of [undefined, town.in({ days: -2 })]) {
      await zara.posts('/reported-attempts', { channel: 'gate', statement: 'A van.', occurredAt });
      await zara.posts('/sabotage', { newPlace: 'Quay', statement: 'A cut rope.', evidence: [], occurredAt });
    }
  });

  test.each([
    ['siphonAttempts', 12, '12 siphon attempts were refused on'],
    ['blockedOffers', 1, 'One offer was blocked on'],
    ['reportedAttempts', 1, 'Members have reported one attempt made on'],
    ['sabotageReports', 1, 'There is one report of sabotage on'],
  ] as const)('have exactly the %s that were counted, and say so', async (figure, count, headline) => {
    const link = entryLinks[figure](today);
    expect((await figuresOf(today))[figure]?.count).toBe(count);
    expect((await town.reads<{ rows: unknown[] }>(town.zara, link)).rows).toHaveLength(count);
    const { text, html } = await open(link);
    expect(text).toContain(headline);
    expect(html).toContain(`<a href="${link.split('?')[0]}">Show the whole list</a>`);
    const refused = await town.zara.reads(`${link.split('?')[0]}?from=yesterday`);
    expect([refused.status, refused.body.name]).toEqual([400, 'InvalidDay']);
  });

  test('keep their filters on the next page and in the download', async () => {
    const link = `${entryLinks.siphonAttempts(today, { protocol: 'sovereignty', party: meridian })}&material=silk`;
    const first = await open(link);
    expect(first.text).toContain('12 siphon attempts by Meridian to get silk were refused under “sovereignty” on');
    const follow = (pattern: RegExp) => (pattern.exec(first.html)?.[0] ?? '').replaceAll('&amp;', '&');
    const next = await open(follow(/\/refused-requests\?[^"]*cursor=[^"]+/));
    expect(next.text.match(/Meridian asked for/g)).toHaveLength(2);
    const download = follow(/\/refused-requests\.xlsx[^"]+/).replace('.xlsx', '');
    expect(await town.reads(town.zara, `${download}&limit=5`)).toMatchObject({ total: 12 });
    expect((await open(link, 'rana')).text).toContain('12 of your requests for silk were refused under');
    expect((await open(link, 'other')).text).not.toContain('Meridian');
  });

  test('leave out a facility’s refused request, which the whole list still has', async () => {
    const totalOf = async (query: string) =>
      (await town.reads<{ total: number }>(town.zara, `/refused-requests?protocol=not-the-mill${query}`)).total;
    expect([await totalOf(''), await totalOf('&outsiders=true')]).toEqual([1, 0]);
    expect(await town.reads(town.zara, '/siphon-attempts?protocol=not-the-mill')).toEqual({ rows: [], total: 0 });
  });

  test('come from views that equal a rebuild', async () => {
    expect(await differingViews(town.service.data, ['defence-log', 'siphoning'])).toEqual([]);
  });
});
