// Stories over HTTP: how they are written, what a quote shows, and what a visitor never gets.
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import type { HeldLot } from '#custody';
import { add, type Quantity, type Recorded } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import type { QuotedTotal } from '#chronicle/stories';
import { foldInto, randomActs } from '../../../../custody/random-acts.ts';
import { addPicture, EVERYTHING_PUBLIC } from '../../../../chronicle/media/pictures.ts';
import { journey } from '../../../../support/journey.ts';
import { Browser, browserOf } from '../../../../support/plain-browser.ts';
import { SEED } from '../../../../support/seed.ts';
import { kg, openTownWithYard, type TownWithYard } from '../../../../support/town-builders.ts';
import { fieldsOn } from '../../../form-fields.ts';

journey();

const ANYBODY = { id: '', token: undefined };
let town: TownWithYard;
let zara: Browser, mara: Browser, visitor: Browser;
let silk: string, lot: string, vote: string;

beforeAll(async () => {
  town = await openTownWithYard();
  [zara, mara] = [await browserOf(town.service, town.zara.id), await browserOf(town.service, town.mara.id)];
  visitor = new Browser(town.service.url);
  silk = await town.material('Silk');
  lot = await town.lot(silk, '312.5');
  const clause = { kind: 'untouchable', id: 'silk', materials: [silk], parties: 'all-external' };
  await town.enacts('silk-stays', [clause]);
  vote = (await town.reads(ANYBODY, '/protocols/silk-stays'))['proposal'] as string;
});
afterAll(() => town.close());

const head = () => town.service.service.stores.log.head().position;
const fetched = async (path: string) => (await fetch(town.service.url + path)).text();

async function refusal(): Promise<string> {
  const asked = { party: town.meridian, lot, purpose: 'Urgent order' };
  const headers = { 'biolithic-on-behalf-of': town.meridian };
  const { body } = await town.tries(town.rana, 'POST /requests', asked, { headers });
  return (body['details'] as { attempt: string }).attempt;
}

async function drafted(wording: object, ...quotes: readonly object[]): Promise<string> {
  const path = `/stories/${await town.makes(town.zara, 'POST /stories', { title: 'A story', ...wording })}`;
  for (const quote of quotes) await town.does(town.zara, `POST ${path}/draft/quotes`, { position: head(), ...quote });
  return path;
}

async function published(...draft: Parameters<typeof drafted>): Promise<string> {
  const path = await drafted(...draft);
  await town.does(town.zara, `POST ${path}/publication`);
  return path;
}

/** Opens a form and sends it with these changes. */
async function submits(path: string, changes: Record<string, string> = {}) {
  const action = path.startsWith('/stories/quote') ? path : (path.split('?')[0] as string);
  const fields = fieldsOn((await zara.open(path)).html, action.replaceAll('&', '&amp;'));
  return zara.send(action, { ...fields, ...changes });
}

const linkOn = (html: string, label: string): string =>
  (new RegExp(`href="([^"]+)"[^>]*>${label}<`).exec(html)?.[1] ?? `no link ${label}`).replaceAll('&amp;', '&');
const quoteThisOn = async (page: string) => linkOn((await zara.open(page)).html, 'Quote this');

/** Everything that somebody without an account can get about a story. */
async function allPublicAbout(path: string, asOf = head()): Promise<string> {
  const id = path.split('/')[2] as string;
  const pages = [
    '/',
    '/stories',
    path,
    `${path}/draft`,
    `${path}/edit`,
    '/dashboard',
    '/record',
    `/record?about=${id}`,
  ];
  const data = ['/stories', path, `${path}/draft`, '/story-drafts', '/stories.atom', '/events'];
  const then = (one: string) => `${one}${one.includes('?') ? '&' : '?'}asOf=${asOf}`;
  const seen = await Promise.all([
    ...pages.map(async (one) => (await visitor.open(then(one))).html),
    ...data.map((one) => fetched(then(one))),
  ]);
  return seen.join('\n');
}

test('a steward answers a claim with quotes, and readers see what has changed since', async () => {
  const attempt = await refusal();
  const edit = (await submits(await quoteThisOn(`/proposals/${vote}`), { title: 'Our answer' })).location as string;
  const path = edit.replace('/edit', '');
  for (const page of ['/protocols/silk-stays', '/refused-requests', `/refused-requests/${attempt}`])
    expect((await submits(await quoteThisOn(page))).location).toBe(edit);

  const writing = { text: 'We voted: [1]. We count [3].', 'claim.by': 'A newspaper', 'claim.text': '' };
  const incomplete = await submits(edit, writing);
  expect(incomplete.text).toContain('What did they say? Fill this in.');
  expect(fieldsOn(incomplete.html, edit)).toMatchObject(writing);
  await submits(edit, { ...writing, 'claim.text': 'Nobody was refused.' });
  const publishing = linkOn((await zara.open(`${path}/draft`)).html, 'Publish the story');
  expect((await submits(publishing, { byline: 'Z. O.' })).location).toBe(path);

  await refusal();
  const { text, html } = await visitor.open(path);
  for (const said of [
    'By Z. O., ',
    'A newspaper says “Nobody was refused.” The record shows',
    'We voted: 3 for, 0 against . We count 1 siphon attempt .',
    'Since then: It now stands at 2 siphon attempts.',
    '312.5 kg of silk Meridian asked for this on',
  ])
    expect(text).toContain(said);
  expect(html).toContain('<meta property="og:description" content="We voted: 3 for, 0 against. We count 1 siphon');
  const links = [...html.matchAll(/href="([^"]+)">Open (?:it|the protocol) as it was then/g)].map(([, href = '']) =>
    href.replaceAll('&amp;', '&'),
  );
  const opened = await Promise.all(links.map((href) => visitor.open(href)));
  expect(opened.map(({ status }) => status)).toEqual([200, 200, 200, 200]);
  expect(opened.at(-1)?.text).toContain('Refused 1 time 1 siphon attempt');
  expect((await visitor.open('/')).text).toContain('Our answer');

  const everything = [await allPublicAbout(path), ...opened.map((page) => page.html)].join();
  for (const secret of ['East yard', 'Rana', 'Zara', 'Urgent order', lot]) expect(everything).not.toContain(secret);
});

test('a denied offer is quoted and counted apart from requests, without its lot, place or member', async () => {
  const person = town.iva.id;
  const { page } = await town.decides({ kind: 'grant-role', person, role: 'keeper' });
  expect(page).toMatchObject({ state: 'enacted' });
  const iva = await browserOf(town.service, person);
  const before = await town.reads(ANYBODY, '/dashboard');
  const offer = `/lots/${lot}/offers`;
  const form = fieldsOn((await iva.open(`/lots/${lot}`)).html, offer);
  const denied = await iva.send(offer, { ...form, to: town.meridian, passes: 'custody' });
  expect(denied.text).toContain('This refusal is on record.');
  const [blocked = ''] = /\/denied-offers\/[\w-]{36}/.exec((await zara.open('/denied-offers')).html) ?? [];
  for (const link of [linkOn(denied.html, 'Quote this'), await quoteThisOn(blocked)])
    expect((await zara.open(link)).text).toContain('312.5 kg of silk This was to be sold or handed over to Meridian');

  const subject = /subject=([^&]+)/.exec(await quoteThisOn(blocked))?.[1];
  const path = await published(
    { text: 'We count [2].' },
    { kind: 'refusal', subject },
    { kind: 'total', subject: 'deniedOffers' },
  );
  expect((await visitor.open(path)).text).toMatch(/We count 1 blocked offer.*It was refused under/);
  expect(await town.reads(ANYBODY, '/dashboard')).toMatchObject({
    siphonAttempts: before['siphonAttempts'] as object,
    blockedOffers: { count: 1 },
  });
  const totals = await zara.open(linkOn((await zara.open('/dashboard')).html, 'Quote a total'));
  expect(totals.text).toMatch(/the dashboard’s figures.*Blocked offers in all 1/);
  expect((await zara.open(linkOn(totals.html, 'Silk: In stock'))).text).toContain('312.5 kg');
  expect((await visitor.open('/protocols/silk-stays/share')).text).toContain('It has blocked 1 offer.');
  const everything = await allPublicAbout(path);
  for (const secret of ['East yard', /\bIva\b/, lot]) expect(everything).not.toMatch(secret);
});

test('a correction is marked, and nothing of it is public before it is published', async () => {
  const path = await published({ text: 'It was Monday.' });
  await submits(`${path}/edit`, { text: 'It was Shrove Tuesday.' });
  expect(await allPublicAbout(path)).not.toContain('Shrove');
  await submits(`${path}/corrections`, { note: 'The day was wrong.' });
  const { text, html } = await visitor.open(path);
  expect(text).toMatch(/Corrected on .+: The day was wrong\. .+ It was Shrove Tuesday\./);
  expect((await visitor.open(linkOn(html, 'Read the earlier version'))).text).toContain('It was Monday.');
  expect(await fetched('/stories.atom')).toMatch(/It was Shrove Tuesday\. Corrected on .+: The day was wrong\./);
});

test('a draft is for writers only, and an edit never overwrites one that its writer has not seen', async () => {
  const path = await drafted({ title: 'Embargoed', text: 'Embargoed too.' }, { kind: 'total', subject: 'made' });
  const medium = await addPicture(town.service.url, town.zara, 'Embargoed as well.');
  await town.does(town.zara, `POST ${path}/draft/media`, { medium });
  expect(await allPublicAbout(path)).not.toContain('Embargoed');
  expect((await fetch(`${town.service.url}/media/${medium}/file`)).ok).toBe(false);
  for (const page of ['/stories', `${path}/draft`, `${path}/edit`, '/record'])
    expect((await mara.open(page)).html).not.toContain('Embargoed');
  expect((await mara.open('/stories/new')).text).toContain('Zara');
  expect((await mara.open(`/proposals/${vote}`)).text).not.toContain('Quote this');

  const stale = fieldsOn((await zara.open(`${path}/edit`)).html, `${path}/edit`);
  await town.does(town.oren, `PUT ${path}/draft`, { title: 'Embargoed', text: 'By Oren.' });
  const { text } = await zara.send(`${path}/edit`, { ...stale, text: 'By Zara.' });
  expect(text).toMatch(/By Oren\..+By Zara\./);

  await submits(`${path}/discarding`);
  expect((await zara.open('/stories')).text).not.toContain('Embargoed');
});

test('what cannot be quoted is refused before anything is typed', async () => {
  const statusOf = async (query: string) => (await zara.open(`/stories/quote?${query}`)).status;
  expect(await statusOf(`kind=vote&subject=${vote}&position=3`)).toBe(422);
  expect(await statusOf(`kind=total&subject=happiness&position=${head()}`)).toBe(422);
  expect(await statusOf('kind=vote')).toBe(400);
});

test('what authors write stays text in pages, previews and the feed', async () => {
  const text = '"><b x>]]>&amp;\u0008';
  const claim = { by: text, text, source: text };
  const path = await drafted({ title: text, text, claim }, { kind: 'total', subject: 'made' });
  await town.does(town.zara, `POST ${path}/publication`, { byline: text });
  await town.does(town.zara, `PUT ${path}/draft`, { title: text, text: `${text}!`, claim });
  await town.does(town.zara, `POST ${path}/corrections`, { note: text });
  for (const page of ['/', '/stories', path, `${path}/draft`, `${path}/edit`, '/record'])
    expect((await zara.open(page)).html).not.toContain('<b x');
  const feed = await fetched('/stories.atom');
  expect(feed).toContain('<title type="html"><![CDATA["&gt;&lt;b x&gt;]]&gt;&amp;amp; ]]></title>');
  for (const raw of ['<b x', '\u0008']) expect(feed).not.toContain(raw);
});

test('a withdrawn picture leaves the story, its preview and its past', async () => {
  const path = await drafted({ text: 'Look.' });
  const medium = await addPicture(town.service.url, town.zara);
  const fields = { 'medium.file': medium, 'medium.description': 'Noor lifts a bale.', 'medium.consent': 'agreed' };
  await zara.send(`${path}/draft/media`, fields);
  await submits(`${path}/publication`, { byline: '' });
  const before = head();
  expect((await visitor.open(path)).html).toMatch(new RegExp(`og:image" content="[^"]+/media/${medium}/file`));
  const { withdrawal } = await town.reads<{ withdrawal: string }>(town.zara, `/media/${medium}`);
  await town.does(ANYBODY, `POST ${new URL(withdrawal).pathname}`, {});
  for (const moment of [before, head()]) expect(await allPublicAbout(path, moment)).not.toMatch(/Noor|\/file"/);
});

test('on a random history, a quoted total equals the books as of its moment', async () => {
  const dealing = Object.assign(town, { dealer: await town.party('external', 'Dealer') });
  const materials = [silk, await town.material('Glass')];
  for (const material of materials) await town.lot(material, 1000, { custodian: town.loom });
  const history: Recorded[] = [];
  const lots: Map<string, HeldLot> = new Map();
  const moments: number[] = [];
  const throws = await fc.sample(fc.array(fc.noBias(fc.nat()), { minLength: 41, maxLength: 41 }), {
    seed: SEED,
    numRuns: 80,
  });
  for (const [step, [first = 0, ...dice]] of throws.entries()) {
    const stored = town.service.service.stores.log.readAll(history.at(-1)?.position ?? 0, 10_000);
    for (const event of stored.flatMap((one) => toRecordedEvent(catalogue, one) ?? [])) {
      history.push(event);
      foldInto(lots, event);
    }
    const acts = Object.values(randomActs(dealing, materials, history, [...lots.values()], dice));
    const [who, request, body] = acts[first % acts.length]!;
    await town.tries(who, request, body);
    if (step % 20 === 19) moments.push(head());
    else if (step % 20 === first % 19) await refusal();
  }

  const outsiders = [town.meridian, dealing.dealer];
  for (const [n, position] of moments.entries()) {
    const material = [undefined, ...materials][n % 3];
    const masses = ['takenIn', 'made', 'inStock'].map((subject) => ({ subject, material }));
    const quotes = [...masses, { subject: 'refusals' }].map((one) => ({ kind: 'total', position, ...one }));
    const path = await published({ text: '[1]' }, ...quotes);
    const story = await town.reads<{ quotes: { original: QuotedTotal }[] }>(ANYBODY, path);
    const figures = story.quotes.map(({ original }) => original.figure);

    const asOf = `asOf=${position}&limit=500`;
    const books = await town.reads<{ rows: Record<string, string>[] }>(town.zara, `/ledger?${asOf}`);
    const accounts = books.rows.filter(
      (row) => row['unit'] === 'KGM' && (material ?? row['material']) === row['material'],
    );
    const sum = (rows: typeof accounts, term: string) =>
      rows.map((row): Quantity => kg(row[term] ?? '')).reduce(add, kg(0));
    const ours = accounts.filter(({ owner = '' }) => !outsiders.includes(owner));
    const refused = await town.reads<{ rows: unknown[] }>(town.zara, `/refused-requests?${asOf}`);
    expect(figures).toEqual([sum(ours, 'intake'), sum(ours, 'made'), sum(ours, 'held'), refused.rows.length]);

    const { html } = await visitor.open(path);
    const source = linkOn(html, 'Open it as it was then');
    expect(source).toMatch(new RegExp(`^/dashboard\\?.*asOf=${position}$`));
    expect(await town.reads(ANYBODY, source)).toMatchObject({ custody: { takenIn: sum(ours, 'intake').amount } });
  }
});

test('data that the charter stops publishing disappears from stories, including their past versions', async () => {
  const spared = await town.material('Wool');
  const clause = { kind: 'untouchable', id: 'wool', materials: [spared], parties: 'all-external' };
  await town.enacts('wool-stays', [{ ...clause, exceptions: [town.meridian, town.loom] }]);
  await town.lot(spared, '4711.25');
  lot = await town.lot(silk, 10);
  const path = await published(
    { text: 'We have [1].' },
    { kind: 'total', subject: 'inStock', material: spared },
    { kind: 'refusal', subject: await refusal() },
    { kind: 'protocol', subject: 'wool-stays' },
  );
  const before = head();
  const releases = (publicity: object) =>
    town.decides({ kind: 'change-rules', rules: { publicity: { ...EVERYTHING_PUBLIC, ...publicity } } });
  const told = async () => {
    const paths = [path, `${path}?asOf=${before}`, ...['/dashboard', '/stories'].map((one) => `${one}?asOf=${before}`)];
    const all = paths.flatMap((one) => [fetched(one), visitor.open(one).then(({ html }) => html)]);
    return (await Promise.all([...all, fetched(`/stories.atom?asOf=${before}`)])).join();
  };
  expect(await told()).toMatch(/Meridian/);
  expect(await told()).not.toContain('Loom');

  await releases({ names: false });
  expect(await told()).not.toContain('Meridian');
  expect((await visitor.open(path)).text).toContain('We have 4,711.25 kg of wool');

  await releases({ totals: false });
  await town.decides({ kind: 'repeal-protocol', protocol: 'wool-stays' });
  expect(await told()).not.toContain('711.25');
  const { text } = await visitor.open(path);
  for (const said of ['We have (figure not public)', 'Since then: It is no longer in force.'])
    expect(text).toContain(said);
  expect((await zara.open('/stories/quote/totals')).text).toContain('Only members can see these totals');
  expect((await zara.open(await quoteThisOn('/refused-requests'))).text).toContain(
    'does not make totals or refusals public',
  );
});

test('a direction mark in a title reaches no page or feed, and stays in the data', async () => {
  const title = 'Silk\u202e stays';
  const path = await published({ title, text: `${title}.` });
  for (const page of [path, '/stories'])
    expect((await visitor.open(page)).html).toMatch(/^[^\u202e]*Silk stays[^\u202e]*$/);
  expect(await fetched('/stories.atom')).toMatch(/^[^\u202e]*Silk stays[^\u202e]*$/);
  expect(await town.reads(ANYBODY, path)).toMatchObject({ title });
});

test('link previewers get the page, unless they ask for data; other programs get data', async () => {
  const path = await published({ text: 'Silk stays here.' });
  const typeFor = async (agent: string, extension = '') =>
    (await fetch(town.service.url + path + extension, { headers: { 'user-agent': agent } })).headers.get(
      'content-type',
    );
  const previewers = [
    'WhatsApp/2.23.20.0',
    'TelegramBot (like TwitterBot)',
    'facebookexternalhit/1.1 (+http://www.facebook.com/externalhit_uatext.php)',
    'Slackbot-LinkExpanding 1.0 (+https://api.slack.com/robots)',
    'Mozilla/5.0 (compatible; Discordbot/2.0; +https://discordapp.com)',
  ];
  for (const agent of previewers) expect(await typeFor(agent)).toContain('text/html');
  for (const agent of ['curl/8.5.0', 'python-requests/2.32', 'Mozilla/5.0'])
    expect(await typeFor(agent)).toContain('json');
  expect(await typeFor('WhatsApp/2', '.json')).toContain('json');
});

test.each([
  '/stories/new',
  '/gatherings/new',
  '/materials/new',
  '/parties/new',
  '/neighbours',
  '/sessions/new',
  '/proposals/new?kind=resolution',
])('the form at %s says that its text will be public', async (path) => {
  expect((await zara.open(path)).text).toContain('will be public.');
});
