// What the wall and the embedded charts show, and to whom.
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { journey } from '../../support/journey.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { MANY, openBusyTown, type BusyTown } from './busy-town.ts';

journey();

const EMBEDS = ['/embed/protocols', '/embed/custody'];

let town: BusyTown;
let visitor: Browser, steward: Browser;
let screenLink: string;

beforeAll(async () => {
  town = await openBusyTown();
  [visitor, steward] = [new Browser(town.url), await browserOf(town.service, town.zara.id)];
  screenLink = (await town.screenLink()).path;
});
afterAll(() => town.close());

describe('the wall', () => {
  test('shows a screen link the year, what is urgent, the votes, what is in force and the stocks', async () => {
    const { text, html } = await visitor.open(screenLink);
    expect(text).toContain('We have reclaimed 42 tonnes so far and kept 75% here.');
    expect(text).toMatch(
      /[Ss]abotage at Loom\. Since [^.]+\. Emergency decision\. “Wieder.* unless a vote ratifies it\./,
    );
    expect(text).toMatch(
      /Open votes A member – proposed as a steward Closes tomorrow, \d\d:\d\d\. 3 of 6 voted Soup on/,
    );
    expect(text).toMatch(/Soup on Sundays Closes tomorrow, \d\d:\d\d\. 3 yes, 0 no/);
    expect(text).toContain('In force Glass stays Refused in 30 days: 2 siphon attempts 2');
    expect(text).toContain('Largest stocks Glass 29.5 t');
    expect(html).toContain(`data-more="${MANY - 1} more are open"`);
  });

  test('is the same for a steward, and has no link, name, id, storage place or secret', async () => {
    const { html } = await visitor.open(screenLink);
    expect((await steward.open('/?wall')).html).toBe(html);
    expect(html).not.toMatch(/<a |Zara|Oren|Iva|Kim|Mara|Rana|East yard|The lock|[\da-f]{8}-[\da-f]{4}-/);
    expect(html).not.toContain(screenLink.split('key=')[1]);
  });

  test('tells a visitor of the votes, but not how they stand, and nothing of sabotage', async () => {
    const { text, html } = await visitor.open('/?wall');
    expect(text).toContain('A member – proposed as a steward');
    expect(text).not.toMatch(/3 yes|of \d+ voted|[Ss]abotage|Loom/);
    expect(html).not.toContain('class="roll"');
  });

  test('is not sent again until something may have changed', async () => {
    const edition = /data-edition="([^"]+)"/.exec((await visitor.open(screenLink)).html)?.[1];
    const again = () => visitor.open(`${screenLink}&edition=${edition}`);
    expect(await again()).toMatchObject({ status: 204, html: '' });
    await town.passes({ minutes: 1 });
    expect((await again()).status).toBe(200);
  });

  test('names no place of sabotage other than a facility', async () => {
    await town.does(town.oren, 'POST /sabotage', { site: town.place, statement: 'The fence is down.', evidence: [] });
    const { text } = await visitor.open(screenLink);
    expect(text).toMatch(/[Ss]abotage\. Since [^.]+\. One more incident is open\./);
    expect(text).not.toContain('East yard');
  });

  test('shows the newest alarm of any kind until it is closed, but not to a visitor', async () => {
    const { body } = await town.does(town.iva, 'POST /incidents', { kind: 'hurt' });
    const line = /Injury\. Since today, \d\d:\d\d\. Two more incidents are open\. Emergency decision/;
    expect((await visitor.open(screenLink)).text).toMatch(line);
    expect((await visitor.open('/?wall')).text).not.toContain('Injury');
    await town.does(town.iva, `POST /incidents/${body['id']}/false-alarm`, { reason: 'A slip.' });
    expect((await visitor.open(screenLink)).text).not.toContain('Injury');
  });

  test('of the first day has the charter and an invitation instead of empty cards', async () => {
    const { text } = await steward.open('/?wall&asOf=5');
    expect(text).toMatch(/^Rivermouth reclaims waste.* “What we reclaim is ours\.” Take part/);
    expect(text).not.toMatch(/Open votes|In force|Material/);
  });
});

test.each(['asOf=5', `at=${encodeURIComponent('2147-03-02T10:00')}`])(
  'a member’s Today at %s leads to the dashboard of that moment',
  async (moment) => {
    expect((await steward.open(`/?${moment}`)).location).toBe(`/dashboard?${moment}`);
  },
);

describe('an embedded chart', () => {
  const ask = (path: string, headers: Record<string, string> = {}) =>
    fetch(town.url + path, { headers: { accept: 'text/html', ...headers } });

  test.each(EMBEDS)('at %s is the same whatever the cookie or token, and has no script or link', async (path) => {
    const page = await (await ask(path)).text();
    expect(page).toContain('Rivermouth');
    expect(page).not.toMatch(/<script|<a |<form|Meridian|Glassworks/);
    const credentials: Record<string, string>[] = [
      { cookie: steward.cookie },
      { authorization: `Bearer ${town.zara.token}` },
      { authorization: 'Bearer expired' },
    ];
    for (const headers of credentials) {
      const response = await ask(path, headers);
      expect([await response.text(), response.headers.get('set-cookie')]).toEqual([page, null]);
    }
  });

  test('can be framed, unlike any other page', async () => {
    const forbidsFrames = async (path: string) =>
      (await ask(path)).headers.get('content-security-policy')?.includes('frame-ancestors');
    expect(await Promise.all([...EMBEDS, '/?wall', '/dashboard'].map(forbidsFrames))).toEqual([
      false,
      false,
      true,
      true,
    ]);
  });

  test('shows the period that it is asked for, and refuses one that makes no sense', async () => {
    const opened = (query: string) => visitor.open(`/embed/custody?${query}`);
    expect((await opened('from=2147-03-01&to=2147-03-01')).text).toMatch(/1 March 2147.* 42 t 10\.5 t/);
    expect((await opened('from=2147-03-02&to=2147-03-03')).text).toContain('No weighed material came in');
    expect((await opened('from=soon')).status).toBe(400);
  });

  test('loses what the charter comes to withhold, also from the past, and says so', async () => {
    await town.opens('Copper stays', { kind: 'adopt-protocol', protocol: 'copper', clauses: [] });
    const whilePublic = await town.head();
    expect((await visitor.open('/embed/protocols')).text).toMatch(/Glass stays.* 2 siphon attempts.*Copper stays/);

    const rules = { privateDecisions: true, publicity: { totals: false, names: false, pictures: false } };
    const proposal = await town.opens('Keep to ourselves', { kind: 'change-rules', rules });
    for (const voter of [...town.founders, town.kim, town.lee, town.mara])
      await town.does(voter, `PUT /proposals/${proposal}/ballot`, { choice: 'yes' });
    await town.passes({ days: 9 });
    await town.opens('A private matter');

    for (const past of ['', `&asOf=${whilePublic}`]) {
      const protocols = await steward.open(`/embed/protocols?${past}`);
      expect(protocols.text).toMatch(/only members see proposals, votes and what the protocols refused.*Glass stays/);
      expect(protocols.html).not.toMatch(/\d<span> refused|class="(refusals|proposed)"|Copper stays/);
      const custody = await steward.open(`/embed/custody?${past}`);
      expect(custody.text).toMatch(/The charter of Rivermouth keeps these figures for its members\.$/);
      expect(custody.html).not.toContain('<svg');
      const wall = await visitor.open(`/?wall${past}`);
      expect(wall.text).toContain('Protocol 11');
      expect(wall.text).not.toMatch(/tonnes|29\.5|refused|Copper stays|Vote \d|A private matter/);
    }
    expect((await visitor.open(screenLink)).text).toMatch(/42 tonnes.*A private matter/);
  });
});
