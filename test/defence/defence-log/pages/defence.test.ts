// Pages of defence, and the first page: who finds what there.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import type { Person } from '../../../support/person.ts';
import type { TestTown } from '../../../support/town.ts';
import { openTown } from '../../../support/town-builders.ts';
import { browserOf, Browser } from '../../../support/plain-browser.ts';

let town: TestTown;
let meridian: string;
let rana: Person;
let attempt: string;
let lot: string;
const browsers = new Map<string, Browser>();
const as = (name: string): Browser => browsers.get(name) as Browser;

beforeAll(async () => {
  town = await openTown();
  const { zara, oren } = town;
  const kim = await town.member('Kim', ['keeper']);
  await town.elects({ guardian: [kim.id] });
  await town.addsMaterial('silk');
  await town.addsMaterial('glass');
  lot = await town.ownLot('silk', town.oren, '80');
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

describe('a refused request', () => {
  test('tells the party what was refused, by which rule and vote, and what it can ask for instead', async () => {
    const { status, text } = await as('rana').open(`/refused-requests/${attempt}`);
    expect(status).toBe(200);
    expect(text).toContain('Silk stays here You asked for 80 kg of silk for Meridian.');
    expect(text).toContain('The rule: sovereignty');
    expect(text).toMatch(/Yes 3 No 0 Abstain 0 Not voted 1/);
    expect(text).toMatch(/What you can ask for glass Ask for material/);
  });

  test('is for members and the party that it is about, and for nobody else', async () => {
    const seen = async (name: string) => (await as(name).open(`/refused-requests/${attempt}`)).status;
    expect([await seen('oren'), await seen('rana'), await seen('other'), await seen('visitor')]).toEqual([
      200, 200, 404, 404,
    ]);
    expect((await as('oren').open('/defence')).text).toContain('1 request was refused.');
    expect((await as('rana').open('/defence')).text).toContain('1 of your requests was refused.');
    expect((await as('other').open('/defence')).text).not.toContain('Meridian');
    expect((await as('visitor').open('/defence')).status).toBe(403);
  });
});

describe('the first page', () => {
  test('shows refusals by party to members and the rules in force to visitors, and hides names from people who may not see them', async () => {
    const [member, visitor, outside, wall] = [
      await as('oren').open('/'),
      await as('visitor').open('/'),
      await as('rana').open('/'),
      await as('oren').open('/?wall'),
    ];
    expect(member.text).toContain('outsiders asked once for what stays here');
    expect(member.text).toMatch(/Who asked .* In all Meridian/);
    expect(visitor.text).toContain('Rivermouth reclaims waste, and decides by vote what happens to it.');
    expect(visitor.text).not.toMatch(/Meridian|Zara|Oren/);
    expect(outside.text).toContain('What Meridian asked for');
    expect(outside.text).not.toMatch(/Zara|Oren|Aurelia/);
    expect(wall.text).toContain('Meridian');
    expect(wall.text).not.toMatch(/Zara|Oren|Iva|Kim/);
  });

  test('shows a past moment as it was, with no actions', async () => {
    const { text, html } = await as('oren').open('/?asOf=5');
    expect(text).toContain('The community is forming: none of three founders has accepted the charter.');
    expect(html).not.toContain('class="yours');
  });
});

describe('a report of sabotage', () => {
  let page: string;

  beforeAll(async () => {
    const press = await town.party('facility', 'The press');
    const { body } = await town.zara.posts('/sabotage', {
      facility: press,
      statement: 'Somebody cut the lock.',
      evidence: [],
    });
    page = `/sabotage/${body.id}`;
    await as('oren').open(`${page}?waitFor=${body.position}`);
  });

  test('can be corroborated from its page, once, by anybody but its reporter', async () => {
    expect((await as('zara').open(page)).text).toContain('You reported this. Others have to confirm it.');
    expect((await as('oren').open(page)).text).toContain('Did you see it, too?');
    const sent = await as('oren').send(`${page}/corroborations`, { statement: 'I heard it.' });
    expect([sent.status, sent.location]).toEqual([303, page]);
    const after = await as('oren').open(page);
    expect(after.text).toContain('“I heard it.”');
    expect(after.text).toContain('You have confirmed this.');
    const again = await as('oren').send(`${page}/corroborations`, { statement: 'Still.' });
    expect([again.status, again.text.includes('You have already confirmed this report.')]).toEqual([409, true]);
  });

  test('offers next steps once it is confirmed, and offers a barrier order only to guardians', async () => {
    expect((await as('zara').open(page)).text).not.toContain('What can be done now');
    await as('kim').send(`${page}/corroborations`);
    const [steward, guardian] = [await as('zara').open(page), await as('kim').open(page)];
    expect(steward.text).toContain('Propose a barrier Propose a rally The charter does not allow emergency sessions');
    expect([steward, guardian].map(({ html }) => html.includes('href="/barriers/new"'))).toEqual([false, true]);
  });

  test('says so after a false alarm, and urges no rally', async () => {
    const [incident] = /\/incidents\/[\w-]{36}/.exec((await as('zara').open(page)).html) ?? [];
    await as('zara').send(`${incident}/false-alarm`, { reason: 'The caretaker had lost the key.' });
    const { text } = await as('zara').open(page);
    expect(text).toContain('The report of sabotage at The press was a false alarm');
    expect(text).not.toContain('rally');
  });

  test('can name a new place, and leaves Today for a member who saw nothing', async () => {
    const filled = { place: ':new', newPlace: 'Compost bays', statement: 'The fence is down.' };
    const { location } = await as('kim').send('/sabotage', filled);
    expect((await as('oren').open('/')).html).toContain(`href="${location}"`);
    expect((await as('oren').open(`${location}`)).text).toMatch(/Sabotage at Compost bays.*I saw nothing/);
    await as('oren').send(`${location}/saw-nothing`);
    expect((await as('oren').open('/')).html).not.toContain(`href="${location}"`);
    expect((await as('zara').open('/')).html).toContain(`href="${location}"`);
  });

  test('is not for outsiders', async () => {
    expect([(await as('rana').open(page)).status, (await as('visitor').open(page)).status]).toEqual([404, 404]);
  });
});

test('a denied offer is listed for members, with its lot and the rule', async () => {
  const { body } = await town.oren.posts(`/lots/${lot}/offers`, { to: meridian, passes: 'custody' });
  expect(body.name).toBe('DeniedByProtocol');
  const path = `/denied-offers?waitFor=${await town.head()}`;
  expect((await as('zara').open(path)).text).toMatch(
    /80 kg of silk Oren offered it to Meridian, .* The rule: sovereignty/,
  );
  expect((await as('rana').open(path)).status).toBe(403);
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
    const [member, visitor] = [await as('zara').open(page), await as('visitor').open(page)];
    expect(member.text).toMatch(/No glass leaves In force until .* It covers glass\. It applies to all outsiders\./);
    expect(member.text).toContain('Ordered by Kim as guardian');
    for (const kind of ['lift-barrier&amp;barrier', 'ratify-emergency&amp;decision'])
      expect(member.html).toContain(`/proposals/new?kind=${kind}=${page.split('/').at(-1)}`);
    expect(visitor.text).toContain('The lock was cut.');
    expect(visitor.text).not.toMatch(/Kim|Propose/);
    for (const list of ['/barriers', '/emergency-decisions'])
      expect((await as('visitor').open(list)).html).toContain(`href="${page}"`);
    expect((await as('kim').send('/barriers/new', order)).status).toBe(409);
  });

  test('suspends a clause, once', async () => {
    const form = '/protocols/sovereignty/clauses/silk/suspension';
    expect((await as('kim').open('/protocols/sovereignty')).html).toContain(`href="${form}"`);
    expect((await as('zara').open('/protocols/sovereignty')).text).toContain('A guardian can suspend a faulty clause');
    expect((await as('zara').open(form)).text).toContain('Only a guardian');
    expect((await as('kim').send(form, { ground: 'endangers-people' })).location).toBe('/protocols/sovereignty');
    expect((await as('kim').open(form)).text).toContain('This clause has already been suspended');
    expect((await as('zara').open('/protocols/sovereignty')).text).toContain(
      'It endangers people. Suspended by Kim. Propose extending the suspension',
    );
  });
});

test('a rally says where to come, and why', async () => {
  const until = town.in({ days: 12 });
  await town.decides({ kind: 'mandate-rally', purpose: 'Guard the press.', place: 'the north gate', until });
  expect((await as('visitor').open('/rallies')).text).toMatch(/Come to the north gate, until .* Guard the press\./);
});
