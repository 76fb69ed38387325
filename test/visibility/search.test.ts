// The search shows each reader exactly what the things' own pages show them. Every text carries a word of its own that
// starts with "Quibble", so one search finds them all.
import { afterAll, beforeAll, describe, expect, jest, test } from '@jest/globals';
import { NameIndex } from '#community/directory/name-index.service.ts';
import { GROUPS } from '#web/finder.ts';
import { parseQuery } from '#web/site/search/query.ts';
import { wordsIn } from '#web/site/words.ts';
import { journey } from '../support/journey.ts';
import { Browser, browserOf, type PageSeen } from '../support/plain-browser.ts';
import { charterNow, positionOf } from '../support/requests.ts';
import { kg } from '../support/town-builders.ts';
import { openTownWithCast, type TownWithCast } from '../support/town-with-cast.ts';

journey();

let town: TownWithCast;
const browsers = new Map<string, Browser>();
/** The page that each marked text is on, by its mark without "Quibble". */
const pages: Record<string, string> = {};
/** A position before the erasure, the story's publication and the draft's admission. */
let earlier: number;

const head = (): number => town.service.service.stores.log.head().position;
const as = (reader: string): Browser => browsers.get(reader) as Browser;
const mainOf = ({ html }: PageSeen): string => /<main.*<\/main>/s.exec(html)?.[0] ?? '';
const marksIn = (page: PageSeen): string[] =>
  [...mainOf(page).matchAll(/Quibble([a-z]+)/g)].map(([, mark = '']) => mark);
const linksIn = (page: PageSeen): string[] =>
  [...mainOf(page).matchAll(/<li><div><a href="([^"]+)"/g)].map(([, href = '']) => href.replaceAll('&amp;', '&'));
const search = (reader: string, words: string, more = ''): Promise<PageSeen> =>
  as(reader).open(`/search?q=${encodeURIComponent(words)}${more}`);

async function enacts(title: string, measure?: object): Promise<string> {
  const proposal = await town.frozen(title, measure);
  await town.votes(proposal);
  await town.passes({ days: 2 });
  return proposal;
}

const drafts = async (title: string, prose = 'As told.'): Promise<string> =>
  town.makes(town.mira, 'POST /proposals', {
    title,
    prose,
    measure: { kind: 'resolution' },
    writtenAgainst: await charterNow(town.url),
  });

async function addDecisions(): Promise<void> {
  const { zara, makes, does } = town;
  await enacts('Quibbleprotocol', { kind: 'adopt-protocol', protocol: 'copper', clauses: [] });
  pages['protocol'] = '/protocols/copper';
  pages['decided'] = `/proposals/${await enacts('Quibbledecided: return the pallet')}`;
  pages['ally'] =
    `/proposals/${await town.admitted('Quibbleally Meridian', { kind: 'ally-party', party: town.meridian })}`;
  const draft = await drafts('Quibbledraft', 'Why? Quibbleprose.');
  pages['draft'] = pages['prose'] = `/proposals/${draft}`;
  const session = await makes(zara, 'POST /sessions', {
    title: 'Quibblemeeting',
    place: 'Hall',
    items: [{ words: 'Soup' }, { words: 'Quibblestruck' }],
    beginsAt: town.in({ days: 1 }),
    endsAt: town.in({ days: 1, hours: 2 }),
  });
  await does(zara, `PUT /sessions/${session}/agenda`, { items: [{ words: 'Quibbleitem' }] });
  await town.passes({ days: 1 });
  await does(zara, `POST /sessions/${session}/opening`);
  await does(zara, `POST /sessions/${session}/notes`, { item: 1, note: 'Oren brings the Quibblenote.' });
  const agreed = { text: 'Quibbleagreed: no more soup.' };
  pages['agreed'] = `/agreements/${await makes(zara, `POST /sessions/${session}/agreements`, agreed)}`;
  pages['meeting'] = pages['item'] = pages['note'] = pages['struck'] = `/sessions/${session}`;
}

async function addMaterials(): Promise<void> {
  const { zara, kaito, merle, community, meridian, makes, does } = town;
  await does(zara, 'POST /materials', {
    material: 'copper',
    name: 'Copper Quibblematerial',
    productClass: 'reclaimed',
  });
  await town.addsMaterial('slate');
  pages['material'] = '/materials/copper';
  const lot = (material: string, provenance: string) =>
    makes(kaito, 'POST /lots', {
      material,
      provenance,
      quantity: kg(100),
      method: 'weighed',
      model: 'segregated',
      owner: community,
      custodian: community,
      location: 'yard',
    });
  const offered = await lot('slate', 'Quibbleoffered');
  await town.offer(kaito, offered, meridian);
  pages['offered'] = `/lots/${offered}`;
  pages['lot'] = `/lots/${await lot('copper', 'Quibblelot')}`;
  pages['place'] = `/places/${await makes(kaito, 'POST /places', { name: 'Quibbleplace', party: community })}`;
  pages['depot'] = `/places/${await makes(merle, 'POST /places', { name: 'Quibbledepot', party: meridian })}`;
  pages['party'] = `/parties/${await town.party('external', 'Quibbleparty')}`;
}

async function addDefence(): Promise<void> {
  const { kaito, goro, makes, does } = town;
  const site = await makes(kaito, 'POST /places', { name: 'Shed', party: town.community });
  const incident = await makes(kaito, 'POST /incidents', { site, kind: 'break-in' });
  await does(kaito, `POST /incidents/${incident}/closure`, { cause: 'A cut Quibbleincident.' });
  pages['incident'] = `/incidents/${incident}`;
  const scope = { materials: ['slate'], parties: [town.aurelia] };
  const order = { title: 'The gate', scope, reasons: 'Quibblebarrier', until: town.in({ days: 1 }) };
  pages['barrier'] = `/barriers/${await makes(goro, 'POST /barriers', order)}`;
}

beforeAll(async () => {
  town = await openTownWithCast();
  const { zara, oren, chio, makes, does } = town;
  const resigned = await town.member('Rudo Gone');
  const expelled = await town.member('Leander Gone');
  const suspended = await town.member('Quibbleperson Müller');
  const erased = await town.member('Quibbleerased');
  await addDecisions();
  await addMaterials();
  await addDefence();
  pages['person'] = `/members/${suspended.id}`;
  pages['erased'] = `/members/${erased.id}`;
  await town.admitted('Quibbleerased becomes an auditor', { kind: 'grant-role', role: 'auditor', person: erased.id });
  const story = await makes(chio, 'POST /stories', { title: 'Our year', text: 'It was a *Quibblestory*.' });
  pages['story'] = `/stories/${story}`;
  const unpublished = await makes(chio, 'POST /stories', { title: 'Quibbleunpublished', text: 'Not yet.' });
  pages['unpublished'] = `/stories/${unpublished}/draft`;
  const late = await drafts('Quibbleadmitted');
  pages['admitted'] = `/proposals/${late}`;
  earlier = head();

  await does(town.mira, `POST /proposals/${late}/submission`);
  await does(zara, `POST /proposals/${late}/admission`);
  await does(chio, `POST /stories/${story}/publication`, { byline: 'Chio' });
  await does(await town.operator(), 'POST /erasures', { person: erased.id });
  await does(resigned, 'POST /membership/resignation');
  await enacts('Expel', { kind: 'expel-member', person: expelled.id });
  pages['later'] = `/proposals/${await town.frozen('Quibblelater')}`;
  const path = `/members/${suspended.id}/suspension`;
  const charge = { ground: 'threat-or-violence', reasons: 'Threw a lantern.' };
  await does(oren, `POST ${path}/confirmation`, { motion: positionOf(await does(zara, `POST ${path}`, charge)) });

  const readers = { outsider: town.merle, resigned, expelled, suspended, member: town.arno, chronicler: chio };
  for (const [name, { id }] of Object.entries(readers)) browsers.set(name, await browserOf(town.service, id));
  browsers.set('visitor', new Browser(town.url));
});
afterAll(() => town?.close());

/** The marks on the results page, and on the page of each group. Every result must open for the reader. */
async function marksFound(reader: string, moment = ''): Promise<string[]> {
  const results = [await search(reader, 'quibble', moment)];
  for (const group of GROUPS) results.push(await search(reader, 'quibble', `&in=${group}${moment}`));
  for (const link of new Set(results.flatMap(linksIn)))
    expect({ link, opens: (await as(reader).open(link)).status < 400 }).toEqual({ link, opens: true });
  // An excerpt shows only one passage, so ask for those that share a result too.
  for (const mark of ['prose', 'item', 'note', 'struck', 'lot'])
    results.push(await search(reader, `quibble${mark}`, moment));
  return [...new Set(results.flatMap(marksIn))].toSorted();
}

async function marksOnOwnPages(reader: string, moment = ''): Promise<string[]> {
  const shown: string[] = [];
  for (const [mark, path] of Object.entries(pages)) {
    const paths = mark === 'story' ? [path, `${path}/draft`] : [path];
    for (const one of paths) if (marksIn(await as(reader).open(`${one}?${moment}`)).includes(mark)) shown.push(mark);
  }
  return [...new Set(shown)].toSorted();
}

const marks = (...lists: readonly string[]): string[] => lists.join(' ').split(' ').toSorted();
const PUBLIC = 'barrier material protocol story';
const DECISIONS = 'admitted agreed ally decided item later meeting note';
const INTERNAL = 'depot draft incident lot offered party person place prose';

function testReaders(expected: Readonly<Record<string, readonly string[]>>): void {
  test.each(Object.keys(expected))('the %s finds what their pages show, now and in the past', async (reader) => {
    expect(await marksFound(reader)).toEqual(expected[reader]);
    expect(await marksOnOwnPages(reader)).toEqual(expected[reader]);
    const past = `&asOf=${earlier}`;
    expect(await marksFound(reader, past)).toEqual(await marksOnOwnPages(reader, past));
  });
}

/** A search for a hidden word must look just like one for a word that is nowhere. */
async function expectNoTrace(reader: string, word: string, more = ''): Promise<void> {
  const pageFor = async (typed: string) => mainOf(await search(reader, typed, more)).replaceAll(typed, '…');
  expect(await pageFor(word)).toEqual(await pageFor('zeppelin'));
}

describe('while decisions are public', () => {
  testReaders({
    visitor: marks(PUBLIC, DECISIONS),
    outsider: marks(PUBLIC, DECISIONS, 'depot'),
    resigned: marks(PUBLIC, DECISIONS),
    suspended: marks(PUBLIC, DECISIONS, 'party', 'person'),
    member: marks(PUBLIC, DECISIONS, INTERNAL),
    chronicler: marks(PUBLIC, DECISIONS, INTERNAL, 'unpublished'),
  });

  test('a hidden thing leaves no trace, whether it is asked for by a word, a similar word or a number', async () => {
    const number = (pages['lot'] as string).slice('/lots/'.length).slice(0, 8);
    for (const word of ['quibbledraft', 'quibledraft', 'quibbleincident', 'quibbleperson', number])
      for (const reader of ['visitor', 'outsider']) await expectNoTrace(reader, word);
  });

  test('an erased name is found by nobody, not even in the past', async () => {
    for (const moment of ['', `&asOf=${earlier}`]) await expectNoTrace('chronicler', 'quibbleerased', moment);
  });

  test('only members are told how much of a material there is', async () => {
    expect((await search('member', 'copper')).text).toContain('100 kg in 1 lot');
    for (const reader of ['visitor', 'outsider']) expect((await search(reader, 'copper')).text).not.toContain('100 kg');
  });
});

describe('somebody who has read nothing', () => {
  test.each([
    ['en', 'decision about the pallets'],
    ['en', 'What did we decide last spring about returning broken pallets?'],
    ['de', 'Entscheidung über die Paletten'],
    ['pt', 'decisão sobre as paletes'],
  ])('finds a decision by asking in %s: %s', async (language, question) => {
    const browser = new Browser(town.url, { 'accept-language': language });
    const page = await browser.open(`/search?q=${encodeURIComponent(question)}`);
    expect(linksIn(page)).toEqual([pages['decided']]);
    expect(page.html).toContain('<b>pallet</b>');
  });

  test('is led to the page that answers their question, if they may open it', async () => {
    const question = 'why was the sale refused';
    expect(linksIn(await search('member', question))).toEqual(['/denied-offers', '/refused-requests']);
    expect(linksIn(await search('outsider', question))).toEqual(['/protocols', '/transfers']);
    expect(linksIn(await search('visitor', question))).toEqual(['/protocols']);
    const page = await search('visitor', 'what is locked now', `&asOf=${earlier}`);
    expect(linksIn(page)).toEqual([`/barriers?asOf=${earlier}`]);
    expect(page.text).not.toContain('Nothing was found');
    expect(linksIn(await search('member', 'charter'))[0]).toBe('/charter');
  });

  test.each([
    ['de', 'Warum wurde der Verkauf abgelehnt?', '/denied-offers'],
    ['de', 'Was ist jetzt gesperrt?', '/barriers'],
    ['de', 'unerlaubte Anfragen', '/refused-requests'],
    ['de', 'Postensperre', '/barriers'],
    // Pages no longer use these words, but people may have learnt them.
    ['de', 'Abschöpfversuch', '/refused-requests'],
    ['de', 'Abweisung', '/refused-requests'],
    ['de', 'Sicherstellung', '/barriers'],
    ['de', 'sichergestellt', '/barriers'],
    ['de', 'Wächter', '/members'],
    ['de', 'Zeugenaussagen', '/incidents'],
    ['de', 'Rückerhalt', '/incidents'],
    ['pt', 'Porque foi recusada a venda?', '/denied-offers'],
    ['pt', 'O que está trancado agora?', '/barriers'],
    ['pt-BR', 'Por que a venda foi recusada?', '/denied-offers'],
  ])('is led to a page by asking in %s: %s', async (language, question, path) => {
    const browser = new Browser(town.url, { 'accept-language': language, cookie: as('member').cookie });
    expect(linksIn(await browser.open(`/search?q=${encodeURIComponent(question)}`))[0]).toBe(path);
  });

  test.each([
    ['galpão', '/yard'],
    ['galpao', '/yard'],
    ['pesagem', '/yard'],
    ['triagem', '/lots'],
    ['fardo', '/lots'],
    ['rateio', '/brought'],
    ['cooperado', '/members'],
    ['cooperadas', '/members'],
    ['assembléia', '/sessions'],
    ['reunião', '/sessions'],
  ])('keeps the yard of a cooperative in Brazil, and is led by %s to %s', async (word, path) => {
    const { cookie } = await browserOf(town.service, town.kaito.id);
    const browser = new Browser(town.url, { 'accept-language': 'pt-BR', cookie });
    expect(linksIn(await browser.open(`/search?q=${encodeURIComponent(word)}`))[0]).toBe(path);
  });

  test('has a word searched for whole and by its stem, but a number only whole', () => {
    const vocabularies = [wordsIn('en').search.vocabulary, wordsIn('de').search.vocabulary];
    const { words } = parseQuery('pallets 12ab34ed 12ab345e', vocabularies);
    expect(words).toEqual([['pallets', 'pallet'], ['12ab34ed'], ['12ab345e']]);
  });

  test('costs one pass through the names, however many words they type', async () => {
    const passes = jest.spyOn(NameIndex.prototype, 'find');
    const links = linksIn(await search('member', 'Müller Quibbleperson'));
    const count = passes.mock.calls.length;
    passes.mockRestore();
    expect({ links, count }).toEqual({ links: [pages['person']], count: 1 });
  });

  test('learns who holds the copper', async () => {
    const page = await search('member', 'who holds the copper');
    expect(linksIn(page)).toEqual([pages['material'], pages['lot'], pages['protocol']]);
    expect(page.text).toMatch(/Held by .* since .* yard/);
  });

  test('is shown what matches most when no result has every word, and is told so', async () => {
    const page = await search('member', 'return zeppelin pallets');
    expect(linksIn(page)).toEqual([pages['decided']]);
    expect(page.text).toContain('only some of your words');
  });

  test('finds a lot by the number on its label, or by its address', async () => {
    for (const [reader, path = ''] of [
      ['member', pages['lot']],
      ['outsider', pages['offered']],
    ] as const) {
      const id = path.slice('/lots/'.length);
      for (const typed of [`Lot ${id.slice(0, 4)} ${id.slice(4, 8)}`, id.slice(0, 8).toUpperCase(), id])
        expect(linksIn(await search(reader, typed))[0]).toBe(path);
    }
  });

  test('finds a person in either spelling, and an incident in their own language', async () => {
    expect(linksIn(await search('member', 'mueller'))).toEqual([pages['person']]);
    const german = new Browser(town.url, { 'accept-language': 'de', cookie: as('member').cookie });
    expect(linksIn(await german.open('/search?q=Einbruch'))).toEqual([pages['incident']]);
  });

  test('is led from the best few of a group to all of them, each once', async () => {
    const added: string[] = [];
    for (let n = 0; n < 26; n += 1) added.unshift(`/proposals/${await drafts(`Footbridge ${n}`, 'Meridian')}`);
    const seen: string[][] = [];
    for (let path: string | undefined = '/search?q=footbridge'; path !== undefined;) {
      const page = await as('member').open(path);
      seen.push(linksIn(page));
      path = /href="([^"]+)">More decisions/.exec(page.html)?.[1]?.replaceAll('&amp;', '&');
    }
    expect(seen).toEqual([added.slice(0, 3), added.slice(0, 20), added.slice(20)]);
    // The drafts neither crowd out what a visitor may see, nor give them a link to more.
    const { html } = await search('visitor', 'meridian');
    expect([html.includes(pages['ally'] as string), html.includes('More decisions')]).toEqual([true, false]);
  });

  test.each([
    '',
    'q=',
    'q=%20%22*%5E(%00',
    'q=%FF%F0%9F%AA%B5',
    'q=the&q=a',
    'q=NEAR(a+b)+OR+NOT+x*',
    'q=%3Cscript%3Ealert(1)%3C/script%3E',
    'q=%E9%8A%85%E3%81%AE+%D7%A0%D7%97%D7%95%D7%A9%D7%AA',
    'q=copper&in=constructor&from=-1',
    'q=copper&in=lots&from=1e99',
    'q=copper&asOf=1',
    `q=${'a+b1+ccc+'.repeat(900)}`,
    `q=${'x'.repeat(199)}%F0%9F%AA%B5`,
  ])('gets a page for the odd query %#', async (query) => {
    const { status, html } = await as('member').open(`/search?${query}`);
    expect({ status, hasScript: html.includes('<script>alert') }).toEqual({ status: 200, hasScript: false });
  });
});

describe('while decisions are kept to members', () => {
  beforeAll(async () => {
    await enacts('Go private', { kind: 'change-rules', rules: { privateDecisions: true } });
  });

  testReaders({
    visitor: marks(PUBLIC),
    outsider: marks(PUBLIC, 'ally depot'),
    resigned: marks(PUBLIC),
    expelled: marks(PUBLIC, 'decided'),
    suspended: marks(PUBLIC, DECISIONS, 'party', 'person'),
    member: marks(PUBLIC, DECISIONS, INTERNAL),
  });

  test('a decision leaves no trace for those who may not read it', async () => {
    for (const word of ['quibblelater', 'quibblenote'])
      for (const reader of ['visitor', 'outsider', 'expelled']) await expectNoTrace(reader, word);
  });
});
