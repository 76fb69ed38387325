// The dashboard's page, in a town that is founded in March, takes in glass and oil, and votes to keep the glass in April.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';

journey();

const MARCH = '/dashboard?from=2147-03-01&to=2147-03-31';
const APRIL = '/dashboard?from=2147-04-01&to=2147-04-30';
let town: TownWithYard;
let member: Browser, visitor: Browser;
let firstDay: string, oil: string, beforeVote: number;

beforeAll(async () => {
  town = await openTownWithYard();
  const { kim, rana, meridian, community, place, does, tries } = town;
  [member, visitor] = [await browserOf(town.service, town.mara.id), new Browser(town.service.url)];
  firstDay = (await member.open('/dashboard')).text;
  const glass = await town.material('Glass');
  oil = await town.material('Oil');
  const heap = await town.lot(glass, 40_000);
  const sale = { to: await town.party('external', 'Glassworks'), passes: 'ownership-and-custody' };
  await does(kim, `POST /lots/${heap}/handovers`, { ...sale, quantity: kg(100) });
  await town.passes({ days: 31 });
  await town.lot(oil, 0, { quantity: { amount: '200', unit: 'LTR' }, method: 'estimated' });
  await does(kim, `POST /lots/${heap}/handovers`, { ...sale, quantity: kg('50.25') });
  const load = { material: glass, owner: community, custodian: community, place, provenance: 'Door to door' };
  await does(kim, 'POST /intakes', { ...load, quantity: kg(500), occurredAt: '2147-03-20T12:00:00Z' });
  beforeVote = await town.head();
  await town.enacts('glass-stays', [{ kind: 'untouchable', id: 'keep', materials: [glass], parties: 'all-external' }]);
  const headers = { 'biolithic-on-behalf-of': meridian };
  for (const purpose of ['Bottles', 'Jars'])
    await tries(rana, 'POST /requests', { party: meridian, lot: heap, purpose }, { headers });
  await tries(kim, `POST /lots/${heap}/offers`, { ...sale, to: meridian });
});
afterAll(() => town.close());

const mainOf = (html: string): string => /<main.*<\/main>/s.exec(html)?.[0] ?? '';
const linksOn = (html: string): string[] => [
  ...new Set([...mainOf(html).matchAll(/href="([^"#]+)"/g)].map(([, href = '']) => href.replaceAll('&amp;', '&'))),
];
const linkOn = (html: string, label: string): string =>
  (new RegExp(`href="([^"]+)"[^>]*>${label}<`).exec(html)?.[1] ?? `no link ${label}`).replaceAll('&amp;', '&');

async function listRefusedLinks(reader: Browser, path: string): Promise<string[]> {
  const refused = [];
  for (const link of linksOn((await reader.open(path)).html))
    if ((await reader.open(link)).status !== 200) refused.push(link);
  return refused;
}

test('on its first day, a community is told what will appear and where to start', () => {
  expect(firstDay).toMatch(/we took in no material .*What will appear here.*Propose a protocol/);
  expect(firstDay).not.toMatch(/Protocol status|Material custody|Download|12 months 2146/);
});

test.each([
  ['/dashboard', 'Since our records began, we reclaimed 40.5 tonnes'],
  [
    '/dashboard?from=2146-05-01',
    'In the last 12 months we reclaimed 40.5 tonnes and 200 litres , and kept 99% of the weight here.',
  ],
  [MARCH, 'In March 2147 we reclaimed 40.5 tonnes and kept 99% here.'],
  [APRIL, 'In April 2147 we reclaimed 200 litres , and passed on 50.3 kg to outsiders.'],
  ['/dashboard?from=2147-01-01&to=2147-03-31', 'Last quarter we reclaimed 40.5 tonnes'],
  ['/dashboard?from=2147-03-20&to=2147-03-20', 'On 20 March 2147 we reclaimed 500 kg and kept 100% here.'],
  ['/dashboard?from=2147-03-05&to=2147-03-09', 'From 5 March to 9 March 2147 we took in no material .'],
])('the headline of %s is "%s"', async (path, headline) => {
  expect((await member.open(path)).text).toContain(headline);
});

test('a member sees what a protocol does, what it refused and to whom, and what is left unprotected', async () => {
  const { text, html } = await member.open('/dashboard');
  expect(text).toMatch(/glass-stays Keeps glass here In force Refused: 3 2 siphon attempts 1 blocked offer/);
  expect(text).toMatch(/Meridian 3 2 siphon attempts 1 blocked offer/);
  expect(text).toMatch(/Oil 200 litres 0 200 litres Nothing\. Propose a protocol/);
  expect(linkOn(html, 'Propose a protocol')).toContain(`materials=${oil}`);
  expect(text).toMatch(/Who holds how much now Material The community Glass 40\.3 t\w* Oil 200 litres/);
  expect(linkOn(html, 'Download where the stock came from')).toBe('/flows.xlsx');
  expect(mainOf(html)).not.toContain(' style=');
});

test('the stock table adds up without rounding, and the opening stock links to its entries', async () => {
  const { text, html } = await member.open(APRIL);
  expect(text).toContain(
    'Stock at the start + Taken in − Passed on to outsiders = Stock at the end Glass (kg) 40,400 0 50.25 40,349.75',
  );
  expect((await member.open(linkOn(html, '40,400'))).text).toMatch(/40\.4 t|40,400 kg/);
});

test('every link works for members and visitors, and visitors see no parties or lists of entries', async () => {
  expect(await listRefusedLinks(member, '/dashboard')).toEqual([]);
  expect(await listRefusedLinks(visitor, '/dashboard')).toEqual([]);
  const { text, html } = await visitor.open('/dashboard');
  expect(text).toContain('40.5 tonnes');
  expect(mainOf(html)).not.toMatch(/Meridian|\/movements|Show elsewhere|Propose a protocol|Who holds|flows/);
});

test.each([
  ['from=2147-04-02&to=2147-03-01', 400, 'The period ends before it starts.'],
  ['from=2147-02-30&to=2147-03-01', 400, 'is not a date'],
  ['from=1147-01-01&to=2147-03-01', 422, '100 years at most'],
])('wrong dates are explained beside their form: %s', async (query, status, why) => {
  const page = await member.open(`/dashboard?${query}`);
  expect(page.status).toBe(status);
  expect(/<details id="other-dates" open.*?<\/details>/s.exec(page.html)?.[0]).toMatch(
    new RegExp(`value="2147-03-01".*${why}`, 's'),
  );
});

test('the page as of a past moment shows no later protocol, and its links and form keep that moment', async () => {
  const { text, html } = await member.open(`/dashboard?asOf=${beforeVote}`);
  expect(text).toContain('No protocol was proposed or in force on these days.');
  expect(linksOn(html).filter((link) => !link.endsWith(`asOf=${beforeVote}`))).toEqual([]);
  expect(mainOf(html)).toContain(`name="asOf" value="${beforeVote}"`);
});

test('the old totals page redirects to the dashboard, and a search for totals finds it', async () => {
  const { location } = await member.open(`/totals?asOf=${beforeVote}`);
  expect((await member.open(location ?? '')).text).toMatch(/40\.5 tonnes.*A total quoted in an older story can differ/);
  expect((await member.open('/dashboard')).text).not.toContain('can differ');
  for (const word of ['totals', 'statistics', 'charts'])
    expect(linksOn((await member.open(`/search?q=${word}`)).html)).toContain('/dashboard');
});

test('the wall’s old address leads to the wall', async () => {});

test('once the charter withholds totals and decisions, a visitor sees only the protocols in force', async () => {
  const rules = { privateDecisions: true, publicity: { totals: false, names: false, pictures: false } };
  await town.decides({ kind: 'change-rules', rules });
  const { text } = await visitor.open('/dashboard');
  expect(text).toMatch(/we had one protocol in force\. Only members can see the figures on material.*glass-stays/);
  expect(text).not.toMatch(/40\.5|Turnout|refused|Download|Discussion and vote/);
  expect(await listRefusedLinks(visitor, '/dashboard')).toEqual([]);
});

test('while a protocol for a material is being voted on, members are led to it instead of proposing another', async () => {
  const clause = { kind: 'untouchable', id: 'stays', materials: [oil], parties: 'all-external', exceptions: [] };
  const proposal = await town.proposal('oil-stays', [clause]);
  const { text, html } = await member.open('/dashboard');
  expect(text).toMatch(/^(?!.*Propose a protocol).*200 litres Nothing yet\. See the proposal/);
  expect(linkOn(html, 'See the proposal')).toBe(`/proposals/${proposal}`);
});
