// A data directory that an earlier version has left: the service of today opens it, wherever its log ends, makes its views anew, does what is owed, and goes on.
// `earlier-version.json.br` has the files of one, by name, written before the second half of governance was there: every event type of that time is in it.
// `log-format-2.json.br` was left by the tours of custody when touches were new, and `late-entries.json.br` when entries began to
// explain counts. `meetings-and-sales.json.br` has the first early close, show of hands, sales and corrected names, and
// `cases-and-defence.json.br` the first cases, incidents and gatherings, and `chronicle-and-erasure.json.br` the first stories and erasures.
// `private-and-recused.json.br` has the first private decisions, named people, recusals and alarms placed later.
// `jobs-of-a-week.json.br` has the first attachments, reminder, loan, corrected texts and changed charter text.
// `loans-and-damage.json.br` has the first extended loan, dated return, reminder of a loan, damage alarm and log of pieces.
// `weekly-meetings.json.br` has the first series, agreements, poll, ration, entered ballot, vote taken back and board.
// `co2e-factors.json.br` has the first CO₂e factors, one of them removed.
// `event-format-2.json.br` is that log after 1.0.0 first wrote to it.
// `open-election.json.br` has an election that 1.0.0 called, and one of whose winners has left.
// `edited-minutes.json.br` has minutes that 1.0.0 wrote and approved while their agenda and a proposal were edited.
// `event-format-3.json.br` has the first freed ration, and the first election that replaced a board with a seat left empty.
// `objected-minutes.json.br` has the first items with ids, secretary, apology, corrected attendance and objection.
// `signed-in.json.br` has a browser's sign-in from 1.0.0, with its cookie.
// `shared-phone.json.br` has the first shared phone with its cookie, alarm from a locked phone, and list of names.
// `prices.json.br` has the first load that names a member, priced sale, buyer's weights and invitation from a sale.
// `net-figures.json.br` has a report and quotes that 1.0.0 published in a year with a large gift from an outsider.
// `gross-figures.json.br` has the first gross report and quotes, public outflows, dated factor and rejects.
// `event-format-4.json.br` has the first joined party with its takings, renamed community, readmission and struck double.
// `corrected-sales.json.br` has two sales that their buyer weighed in 1.1.0, one of which then followed its corrected load.
// `cancelled-sale.json.br` has the first equal weight of a buyer, and the first sale that was cancelled and entered again.
// `event-format-5.json.br` has the first reports of a breach, in every state but waiting, and the first dated takings.
// `release-1.3.json.br` was left by 1.3.0, and has every event that format 5 added, and its new properties in most events.
// `release-1.4.json.br` was left by 1.4.0, and has the same of format 6.
// `returned-load.json.br` has a report that 1.6.0 published on a tonne that was sold, returned and sold again.
// Never write any of them again.
import { randomUUID } from 'node:crypto';
import { mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { DatabaseSync } from 'node:sqlite';
import { brotliDecompressSync } from 'node:zlib';
import { unzipSync } from 'fflate';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { accountsView, lotFold, lotStream, totalMassOfFlows } from '#custody';
import { checkCustody } from '#custody/ledger';
import { EVENT_FORMAT, FORMAT_RAISED_TYPE } from '#engine/event-log/event-format.ts';
import { instantOf, msOfDuration, SimulatedClock, VERSION, type Duration } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent } from '#runtime';
import { Person } from '../support/person.ts';
import { Browser } from '../support/plain-browser.ts';
import { differingViews } from '../support/rebuilt.ts';
import { startTestService, type ServiceHere } from '../support/service.ts';
import { temporaryDirectory, type TemporaryDirectory } from '../support/temporary.ts';
import { done } from '../support/requests.ts';
import { newPin, SharedBrowser } from '../support/shared-phone.ts';

const filesOf = (sample: string) =>
  JSON.parse(brotliDecompressSync(readFileSync(new URL(sample, import.meta.url))).toString()) as Readonly<
    Record<string, string>
  >;

let place: TemporaryDirectory;
let service: ServiceHere | undefined;

beforeEach(() => {
  place = temporaryDirectory();
});
afterEach(async () => {
  await service?.close();
  service = undefined;
  place.remove();
});

/** Opens what was left; `upTo`: as if that version had been stopped right after the event at this position. */
async function opened(upTo: number, sample = 'earlier-version.json.br'): Promise<ServiceHere> {
  for (const [name, content] of Object.entries(filesOf(sample))) {
    const file = join(place.path, name);
    mkdirSync(dirname(file), { recursive: true, mode: 0o700 });
    writeFileSync(file, content, { encoding: 'latin1', mode: 0o600 });
  }
  const log = new DatabaseSync(join(place.path, 'log.sqlite'));
  for (const table of ['event', 'command']) log.prepare(`DELETE FROM ${table} WHERE position > ?`).run(upTo);
  const { time } = log.prepare('SELECT max(time) AS time FROM event').get() as { readonly time: number };
  log.close();
  service = await startTestService({ data: place.path, clock: new SimulatedClock(time) });
  return service;
}

const pass = (duration: Duration): Promise<void> =>
  (service as ServiceHere).passTime(
    instantOf((service as ServiceHere).service.stores.clock.now() + msOfDuration(duration)),
  );

const OVER = [
  'enacted',
  'failed',
  'lapsed',
  'withdrawn',
  'superseded',
  'needs-rebase',
  'enactment-failed',
  'veto-upheld',
  'annulled',
  'deliberation',
];

test.each([
  ['whole', 645],
  ['in the middle of three votes', 181],
  ['while what has passed waits', 526],
  ['in the middle of a dispute', 587],
])('an old log taken %s runs to its end, gives the same counts, and accepts new votes', async (_, upTo) => {
  const { url, service: running } = await opened(upTo);
  await pass({ days: 90 });
  expect(running.obligations.status()).toMatchObject({ aside: [], ready: true });

  const history = running.stores.log.readAll(0, 2_000);
  const told = (type: string): Record<string, unknown>[] =>
    history.filter((event) => event.type === type).map(({ data }) => data as Record<string, unknown>);
  const until = instantOf(running.stores.clock.now() + msOfDuration({ days: 300 }));
  const [zara, oren] = await Promise.all(
    told('community.charter-accepted.v1').map(
      async ({ person }) => (await running.issuer?.mint(String(person), randomUUID(), until))?.token,
    ),
  );
  const list = `/proposals?limit=100&waitFor=${running.stores.log.head().position}`;
  const proposals = (await done(url, 'GET', list, { token: zara })).body['rows'] as {
    readonly proposal: string;
    readonly state: string;
  }[];
  expect(proposals.filter(({ state }) => !OVER.includes(state))).toEqual([]);
  const certified = new Set(told('governance.proposal-certified.v1').map(({ proposal }) => String(proposal)));
  expect(certified.size).toBeGreaterThan(2);
  for (const proposal of certified)
    expect((await done(url, 'GET', `/proposals/${proposal}/recount`, { token: zara })).body).toMatchObject({
      agrees: true,
    });

  const drafted = await done(url, 'POST', '/proposals', {
    token: oren,
    body: { title: 'On we go', prose: 'As before.', measure: { kind: 'resolution' } },
  });
  const path = `/proposals/${String(drafted.body['id'])}`;
  await done(url, 'POST', `${path}/submission`, { token: oren });
  for (const step of ['admission', 'freeze']) await done(url, 'POST', `${path}/${step}`, { token: zara });
  await pass({ seconds: 1 });
  await done(url, 'PUT', `${path}/ballot`, { token: zara, body: { choice: 'yes' } });
  await pass({ days: 30 });
  expect(
    (await done(url, 'GET', `${path}?waitFor=${running.stores.log.head().position}`, { token: zara })).body,
  ).toMatchObject({
    certificate: { yes: 1 },
  });
  expect(await differingViews(place.path)).toEqual([]);
});

test('a log with movements is read in full, and its books add up as before', async () => {
  const { url, service: running } = await opened(157, 'log-format-2.json.br');
  const history = running.stores.log.readAll(1).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);
  expect(history.slice(0, 156).at(-1)?.position).toBe(157);
  expect(
    checkCustody(history, (lot) => running.executor.folds.load(lotFold, lotStream(lot)).state).fault,
  ).toBeUndefined();
  const keeper = history.find(({ type }) => type === 'NoticesChosen')?.actor ?? '';
  const token = (await running.issuer?.mint(keeper, randomUUID(), instantOf(running.stores.clock.now() + 60_000)))
    ?.token;
  const read = async (path: string) => (await done(url, 'GET', `${path}?waitFor=157`, { token })).body;
  expect(totalMassOfFlows((await read('/balances'))['rows'] as never)).toEqual({ amount: '7818.5', unit: 'KGM' });
  expect(await read('/my-page/notices')).toMatchObject({ language: 'pt' });
});

test('a count explained by a late ticket, and a partly met request, read as before', async () => {
  const { url, service: running } = await opened(Number.MAX_SAFE_INTEGER, 'late-entries.json.br');
  const { log, clock } = running.stores;
  const counted = log.readAll(0).find(({ type }) => type === 'custody.place-counted.v1');
  const { count, countedBy } = counted!.data as { count: string; countedBy: string };
  const token = (await running.issuer?.mint(countedBy, randomUUID(), instantOf(clock.now() + 60_000)))?.token;
  const read = async (path: string) =>
    (await done(url, 'GET', `${path}?waitFor=${log.head().position}`, { token })).body;
  expect(await read(`/counts/${count}`)).toMatchObject({ lots: [{ booked: '50' }] });
  expect(await read('/ledger')).toMatchObject({ rows: [{ intake: '320', found: '50', lost: '10', held: '360' }] });
  expect(await read('/requests')).toMatchObject({ rows: [{ state: 'open', loads: [expect.any(String)] }] });
});

test('an early close, a show of hands, sales without accounts and corrected names read as before', async () => {
  const { url, service: running } = await opened(Number.MAX_SAFE_INTEGER, 'meetings-and-sales.json.br');
  const { log, clock } = running.stores;
  const founded = log.readAll(0).find(({ type }) => type === 'community.founded.v2');
  const { firstFounder } = founded!.data as { firstFounder: string };
  const token = (await running.issuer?.mint(firstFounder, randomUUID(), instantOf(clock.now() + 60_000)))?.token;
  const read = async (path: string) =>
    (await done(url, 'GET', `${path}?waitFor=${log.head().position}`, { token })).body;
  const rows = async (path: string) => (await read(path))['rows'] as Record<string, unknown>[];

  const [bench, soup] = (await rows('/proposals')).toSorted((a, b) =>
    String(a['title']).localeCompare(String(b['title'])),
  );
  expect(soup).toMatchObject({ state: 'enacted', certificate: { yes: 6, closedEarly: true } });
  expect(bench).toMatchObject({ certificate: { yes: 4, no: 1, hands: { present: 5 } } });
  for (const one of [soup, bench])
    expect(await read(`/proposals/${one!['key']}/recount`)).toMatchObject({ agrees: true });
  expect((await rows('/transfers')).filter(({ enteredBy }) => enteredBy !== null)).toHaveLength(3);
  expect(totalMassOfFlows((await rows('/balances')) as never)).toEqual({ amount: '580', unit: 'KGM' });
  // The lots also have the 40 kg that were sold.
  expect((await rows('/lots')).reduce((sum, { amount }) => sum + Number(amount), 0)).toBe(620);
  expect(await rows('/parties')).toMatchObject([{ formerNames: ['Meridian'] }, {}, {}, { standing: 'retired' }]);
  expect((await rows('/members')).map(({ name }) => name)).toContain('Mara Lind');
});

test('cases, incidents, holds, calls for help and gatherings read as before, under the same checkpoint', async () => {
  const { url, service: running } = await opened(157, 'cases-and-defence.json.br');
  const { log, clock } = running.stores;
  const founded = log.readAll(0).find(({ type }) => type === 'community.founded.v2');
  const { firstFounder } = founded!.data as { firstFounder: string };
  const token = (await running.issuer?.mint(firstFounder, randomUUID(), instantOf(clock.now() + 60_000)))?.token;
  const read = async (path: string) => (await done(url, 'GET', `${path}?asOf=157`, { token })).body;
  const states = async (path: string) => ((await read(path))['rows'] as { state: string }[]).map(({ state }) => state);

  expect(await states('/cases')).toEqual(['upheld', 'withdrawn']);
  expect(await states('/incidents')).toEqual(['false-alarm', 'closed', 'closed', 'closed', 'false-alarm']);
  expect(await states('/calls-for-help')).toEqual(['ended']);
  expect(await states('/gatherings')).toContain('cancelled');
  expect(await read('/holds')).toMatchObject({ rows: [{ location: 'Copper shed', lifted: true }] });
  expect(await read('/reported-attempts')).toMatchObject({ rows: [{ statement: 'Cash.' }] });
  expect((await read('/record/checkpoint'))['text']).toContain('\nXplAjZ1BCle3Dl7mjBx27KqfFsE6zNgXC50i1oyVAVM=\n');
});

test('stories, media and live pages read as before, and erased people stay erased', async () => {
  const { url, service: running } = await opened(106, 'chronicle-and-erasure.json.br');
  const { log, secrets } = running.stores;
  const read = async (path: string) => (await done(url, 'GET', `${path}?asOf=106`)).body;
  const history = log.readAll(0);
  const told = (type: string) =>
    history.filter((event) => event.type === type).map(({ data }) => data as Record<string, never>);

  const medium = '376cc8b5f8eedad3bd00697b2519231f226a5634d3bba0f5816f2336ed446030';
  expect(await read('/stories')).toMatchObject({
    rows: [{ title: 'Our glass', quotes: [{ position: 57 }], media: [{ medium }], corrections: [{ position: 69 }] }],
  });
  expect((await fetch(`${url}/media/${medium}/file`)).status).toBe(200);
  expect(await read('/live')).toMatchObject({ rows: [{ state: 'ended', sentence: 'The hall is full.' }] });
  const erased = told('community.person-erased.v1').map(({ person }) => person);
  const links = told('community.person-linked.v1').filter(({ person }) => erased.includes(person));
  expect(links.map(({ name }) => secrets.open(name!))).toEqual([undefined, undefined]);
  expect((await read('/record/checkpoint'))['text']).toContain('\nSRdYHDrcnYNYZV+hHStAOBE3DZDlRX0fWXtNVkTYUdg=\n');
});

test('private decisions, judges who stepped aside and alarms placed later read as before', async () => {
  const { url, service: running } = await opened(Number.MAX_SAFE_INTEGER, 'private-and-recused.json.br');
  const { log, clock } = running.stores;
  const founded = log.readAll(0).find(({ type }) => type === 'community.founded.v2');
  const { firstFounder } = founded!.data as { firstFounder: string };
  const token = (await running.issuer?.mint(firstFounder, randomUUID(), instantOf(clock.now() + 60_000)))?.token;
  const rows = async (path: string, as: object = { token }) =>
    (await done(url, 'GET', `${path}?waitFor=${log.head().position}`, as)).body['rows'] as { key: string }[];
  const somebody = [expect.any(String)];

  expect(await rows('/proposals', {})).toEqual([]);
  const [soup] = await rows('/proposals');
  expect(await rows(`/proposals/${soup!.key}/disputes`)).toMatchObject([
    { named: somebody, answers: [{ statement: 'They were counted once.' }], lot: { steppedAside: somebody } },
  ]);
  expect(await rows('/cases')).toMatchObject([{ state: 'upheld', steppedAside: somebody }, { state: 'withdrawn' }]);
  expect((await rows('/incidents')).at(-1)).toMatchObject({ state: 'false-alarm', location: 'Boiler room' });
  expect(await rows('/sabotage')).toMatchObject([{ facility: null, location: 'East yard' }]);
});

/** Opens a whole sample, and reads as its first founder. */
async function openedAsFounder(sample: string, later?: Duration) {
  const { url, service: running } = await opened(Number.MAX_SAFE_INTEGER, sample);
  if (later) await pass(later);
  const { log, clock } = running.stores;
  const history = log.readAll(0);
  const { firstFounder } = history.find(({ type }) => type === 'community.founded.v2')!.data as {
    firstFounder: string;
  };
  const tokenOf = async (person: string) =>
    (await running.issuer?.mint(person, randomUUID(), instantOf(clock.now() + 60_000)))?.token;
  const token = await tokenOf(firstFounder);
  const read = async (path: string) =>
    (await done(url, 'GET', `${path}?waitFor=${log.head().position}`, { token })).body;
  const rows = async (path: string) => (await read(path))['rows'] as { key: string; title?: string }[];
  const post = async (path: string, body: object, by = firstFounder) =>
    done(url, 'POST', path, { token: await tokenOf(by), body });
  const addParty = (name: string) => post('/parties', { kind: 'external', name });
  const text = async (path: string) => (await new Person(url, { token: token! }).reads(path, log.head().position)).text;
  return { read, rows, text, post, addParty, log };
}

test('attachments, a loan, corrected texts and a changed charter read as before', async () => {
  const { read, rows } = await openedAsFounder('jobs-of-a-week.json.br');
  const truck = (await rows('/proposals')).find(({ title }) => title === 'A new pallet truck');
  expect(await rows(`/proposals/${truck!.key}/attachments`)).toMatchObject([{ name: 'Quote £850.pdf', size: 48_001 }]);
  expect(await read(`/proposals/${truck!.key}/recount`)).toMatchObject({ agrees: true });
  expect(await rows('/loans')).toEqual([]);
  expect(await rows('/lots')).toMatchObject([{ material: 'ladders', amount: '10' }, { material: 'slate' }]);
  expect(await rows('/incidents')).toMatchObject([{ cause: 'A loose clamp.' }]);
  const [dispute] = await rows('/cases');
  expect(await read(`/cases/${dispute!.key}`)).toMatchObject({
    statements: [{ wordings: [{ text: 'Half of it is concrete.' }, { text: 'A third of it is concrete.' }] }],
  });
  expect(await read('/community')).toMatchObject({
    charterText: 'What we reclaim is ours to decide on. We lend our tools to each other.',
    rules: { recovery: { days: 1 }, emergency: { rollCall: true } },
  });
});

test('an extended loan, a dated return, a damage alarm and a log of pieces read as before', async () => {
  const { rows } = await openedAsFounder('loans-and-damage.json.br');
  expect(await rows('/loans')).toMatchObject([
    { returnBy: '2026-03-20T23:00:00.000Z', extendedAt: '2026-03-08T12:00:00.000Z' },
  ]);
  expect(await rows('/lots')).toMatchObject([
    { material: 'ladder', amount: '2' },
    { material: 'ladder', amount: '1' },
    { material: 'kettle', amount: '1' },
    { material: 'kettle', amount: '1' },
  ]);
  expect(await rows('/incidents')).toMatchObject([{ kind: 'damage', location: 'Shed' }]);
});

test('weekly meetings, a poll, a ration, an entered ballot and a board read as before', async () => {
  const { read, rows } = await openedAsFounder('weekly-meetings.json.br');
  expect(await rows('/agreements')).toMatchObject([
    { text: 'Buy a new lock', state: 'done', due: '2147-03-13', approvedBy: expect.any(String) },
    { text: 'No dogs in the yard', state: 'standing', enteredAt: '2147-03-01T09:00:00.000Z' },
    { state: 'standing' },
  ]);
  expect(await rows('/sessions')).toContainEqual(
    expect.objectContaining({
      beginsAt: '2147-03-15T19:00:00.000Z',
      series: expect.objectContaining({ rhythm: 'weekly' }),
    }),
  );
  expect(await rows('/polls')).toMatchObject([{ state: 'closed', ticks: [0, 2] }]);
  expect(await rows('/protocols')).toMatchObject([{ clauses: [{ kind: 'ration' }] }]);
  const [board, shed, typo] = await rows('/proposals');
  expect([board, shed, typo]).toMatchObject([
    { state: 'enacted', certificate: { election: { seats: 3 } } },
    { state: 'enacted', certificate: { yes: 4, entered: 1 } },
    { state: 'withdrawn', title: 'Pant the shed' },
  ]);
  for (const vote of [board, shed])
    expect(await read(`/proposals/${vote!.key}/recount`)).toMatchObject({ agrees: true });
});

test('CO₂e factors read as before', async () => {
  const { read, rows } = await openedAsFounder('co2e-factors.json.br');
  expect(await rows('/carbon-factors')).toMatchObject([
    { material: 'slate', unit: 'KGM', amount: '0.25', source: 'Our own study' },
  ]);
  expect(await read('/dashboard')).toMatchObject({ custody: { co2e: { avoided: '250' } } });
});

test('an older log is told of the format once, just before this version first writes to it', async () => {
  const { addParty, log } = await openedAsFounder('co2e-factors.json.br');
  const { position } = log.head();
  for (const name of ['Ferrum', 'Obsidian']) await addParty(name);
  expect(log.readAll(0).filter(({ type }) => type === FORMAT_RAISED_TYPE)).toMatchObject([
    { position: position + 1, data: { format: EVENT_FORMAT, version: VERSION } },
  ]);
});

test('a log whose format was raised reads as before', async () => {
  const { rows } = await openedAsFounder('event-format-2.json.br');
  expect(await rows('/parties')).toContainEqual(expect.objectContaining({ name: 'Ferrum' }));
  expect(await differingViews(place.path)).toEqual([]);
});

test('an election that 1.0 called keeps its rule: if a winner has left, nobody is replaced', async () => {
  const { rows } = await openedAsFounder('open-election.json.br', { days: 2 });
  const kept = { kind: 'recall-role', isDone: false };
  expect(await rows('/proposals')).toMatchObject([
    { orders: [{ cause: 'NotAMember' }, { isDone: true }, kept, kept, kept] },
  ]);
});

test('a freed ration and a partly enacted election read as before', async () => {
  const { rows, log } = await openedAsFounder('event-format-3.json.br');
  const made = { isDone: true };
  expect((await rows('/proposals'))[0]).toMatchObject({ orders: [{ cause: 'NotAMember' }, made, made, made, made] });
  const { tables } = await service!.service.stores.views.read(accountsView, { waitFor: log.head().position });
  expect([...tables.taking.scan()]).toMatchObject([{ quantity: { amount: '1' } }]);
});

test('minutes that 1.0 stored have every note, under the item as it stood, and their approval is marked', async () => {
  const { rows, text } = await openedAsFounder('edited-minutes.json.br');
  const [, round] = await rows('/sessions');
  const lines = (await text(`/sessions/${round!.key}/minutes`))
    .split(/\n+/)
    .map((line) => line.replace(/ \(position \d+\)$/, ''));
  expect(lines.slice(lines.indexOf('## Agenda') + 1, -1)).toEqual([
    '### 1. Buy a kettle',
    expect.stringContaining('(proposal '),
    '- Too dear.',
    '- Everybody is in favour.',
    '### 2. Cash report',
    '- No outcome was noted.',
    '### Cash reprot',
    '- This item was taken off the agenda by Zara on 2 March 2026, 10:00.',
    '- 200 euros are missing.',
    '- We agreed: Count the cash once',
    '- Changed by Zara on 3 March 2026, 10:00. Before, it read: “Count the cash twice”',
    '## Approval',
    '- Approved at “Quick one” on 3 March 2026, confirmed by Oren.',
    expect.stringContaining('fewer than two members had checked themselves in'),
  ]);
});

test('minutes with a secretary, an apology and an objection read as before', async () => {
  const { rows, text } = await openedAsFounder('objected-minutes.json.br');
  const [, round] = await rows('/sessions');
  expect(await text(`/sessions/${round!.key}/minutes`)).toMatch(
    /taken by Iva.*present: Iva, Zara.*apologies: Oren.*Cash report.*200 euros are missing.*We said twice.*Approved at/s,
  );
});

const browserOfSample = (sample: string) => SharedBrowser.with(service!.url, filesOf(sample)['cookie.txt']!);

test('a browser that 1.0 signed in reads and acts without a PIN, and can be shared', async () => {
  await (await openedAsFounder('signed-in.json.br')).rows('/members');
  const browser = browserOfSample('signed-in.json.br');
  expect((await browser.send('/my-page/tokens')).text).toContain('Here is your token');
  await browser.send('/phone/sharing', newPin('1111'));
  expect((await browser.open('/phone')).text).toContain('Who is using this phone? Zara');
});

test('a shared phone keeps its PINs, its wait and its alarm', async () => {
  const { rows, read } = await openedAsFounder('shared-phone.json.br');
  await rows('/members');
  const phone = browserOfSample('shared-phone.json.br');
  const [iva, oren, zara] = (await phone.open('/phone')).html.match(/(?<=\/phone\/people\/)[\w-]+/g) ?? [];
  expect((await phone.open(`/phone/people/${iva}`)).text).toContain('5 times in a row');
  await phone.unlock(oren!, '2222');
  expect(await phone.reader()).toBe(oren);
  const [incident] = await rows('/incidents');
  expect(await read(`/incidents/${incident!.key}`)).toMatchObject({ alarms: [{ lockedPhoneOf: zara }] });
});

test('prices, the buyer’s weights and who brought a load read as before', async () => {
  const { rows, read } = await openedAsFounder('prices.json.br');
  expect(await rows('/brought/loads')).toMatchObject([{ amount: '280', names: { member: 'Lee' } }]);
  expect(await read('/sales/totals')).toMatchObject({ total: [{ amount: '638.03', currency: 'BRL' }] });
});

test('a sale from before there were prices is listed, and can be given one', async () => {
  const { read, post } = await openedAsFounder('meetings-and-sales.json.br');
  const { sale, lot } = ((await read('/sales'))['rows'] as { sale: string; lot: string }[])[0]!;
  const lines = [{ lot, price: { amount: '12', currency: 'EUR', per: 'line' } }];
  const members = (await read('/members'))['rows'] as { person: string; roles: string[] }[];
  await post(`/sales/${sale}/corrections`, { lines }, members.find(({ roles }) => roles.includes('keeper'))!.person);
  expect(await read(`/sales/${sale}`)).toMatchObject({ waiting: { lines } });
});

test('sales that 1.1 stored keep their values, list what changed them, and follow today’s rule from now on', async () => {
  const { read, post } = await openedAsFounder('corrected-sales.json.br');
  const [weighed, followed] = (await read('/sales'))['rows'] as { sale: string; lot: string }[];
  expect(await read(`/sales/${followed!.sale}`)).toMatchObject({
    total: [{ amount: '2000.00' }],
    changes: [{ formerValue: { amount: '200.00' }, value: { amount: '2000.00' } }],
  });
  const members = (await read('/members'))['rows'] as { person: string; roles: string[] }[];
  const keeper = members.find(({ roles }) => roles.includes('keeper'))!.person;
  const { body } = await post(
    `/lots/${weighed!.lot}/corrections`,
    { quantity: { amount: '400', unit: 'KGM' } },
    keeper,
  );
  await post(`/corrections/${body['id']}/confirmation`, {});
  const undoing = await post(
    `/lots/${followed!.lot}/corrections`,
    { quantity: { amount: '100', unit: 'KGM' } },
    keeper,
  );
  await post(`/corrections/${undoing.body['id']}/confirmation`, {});
  expect(await read(`/sales/${followed!.sale}`)).toMatchObject({ total: [{ amount: '200.00' }] });
  expect(await read(`/sales/${weighed!.sale}`)).toMatchObject({
    total: [{ amount: '80.00' }],
    lines: [{ sent: '400' }],
  });
});

test('a sale that was cancelled and entered again counts once', async () => {
  const { read, rows } = await openedAsFounder('cancelled-sale.json.br');
  expect(await read('/sales/totals')).toMatchObject({ total: [{ amount: '240.00' }] });
  expect(await rows('/transfers')).toMatchObject([{ state: 'accepted' }, { state: 'cancelled' }]);
});

/** What a visitor reads of a sample's report and story. */
async function readPublications(sample: string) {
  const { rows, read } = await openedAsFounder(sample);
  const [[report], [story]] = [await rows('/documentaries'), await rows('/stories')];
  const textOf = async (path: string) => (await new Browser(service!.url).open(path)).text;
  const zip = await (await fetch(`${service!.url}/documentaries/${report!.key}/zip`)).arrayBuffer();
  const { figures } = JSON.parse(Buffer.from(unzipSync(new Uint8Array(zip))['proof/record.json']!).toString());
  return {
    read,
    chart: [
      ...(await new Browser(service!.url).open(`/documentaries/${report!.key}/report`)).html.matchAll(
        /dy="[^"]+">([^<]+)/g,
      ),
    ].map(([, label]) => label),
    report: await textOf(`/documentaries/${report!.key}/report`),
    story: await textOf(`/stories/${story!.key}`),
    signed: (figures as { text: string }[]).map(({ text }) => text.split('2025. ')[1]),
  };
}

test('a report and quotes that 1.0 published keep their numbers, and say which are net', async () => {
  const { report, chart, story, signed } = await readPublications('net-figures.json.br');
  expect(chart).toEqual(['2,620', '−2,000', '500', '600']);
  expect(signed).toEqual([
    'Taken in: 2,620 kg',
    'Made: 0 kg',
    'Went to outsiders, net: -900 kg',
    'In stock: 7,980 kg',
    'Siphon attempts: 0',
    'Blocked offers in all: 0',
  ]);
  for (const figures of [
    'Taken in 2,620 kg Made 0 kg Went to outsiders, net -900 kg In stock 7,980 kg',
    'When Taken in Went to outsiders, net January 2025 0 kg 0 kg February 2025 2,620 kg 0 kg',
    'April 2025 0 kg −2,000 kg May 2025 0 kg 500 kg June 2025 0 kg 600 kg',
    'Steel 0 kg 0 kg -1,500 kg 1,500 kg Timber 2,620 kg 0 kg 600 kg 6,480 kg',
  ])
    expect(report).toContain(figures);
  expect(story).toMatch(/We took in 12,980 kg , and -900 kg went out\..*Went to outsiders, net \(by weight\) As of/);
});

test('a gross report and quotes, a dated factor and rejects read as before', async () => {
  const { read, signed, story } = await readPublications('gross-figures.json.br');
  expect(signed).toEqual(
    expect.arrayContaining(['Passed on to outsiders: 1,100 kg', 'Diverted from disposal: 22% by weight']),
  );
  expect(story).toContain('We took in 10,980 kg , and 1,100 kg went out.');
  expect(await read('/carbon-factors')).toMatchObject({ rows: [{ from: null }, { from: '2026-01-01' }] });
  expect(await read('/dashboard')).toMatchObject({ custody: { destroyed: '3780', usedHere: '300' } });
});

test('a report of 1.6 that counted a returned load twice keeps its figures, and says what has changed', async () => {
  const { rows, read } = await openedAsFounder('returned-load.json.br');
  const [report] = await rows('/documentaries');
  await read('/ledger');
  const { text } = await new Browser(service!.url).open(`/documentaries/${report!.key}/report`);
  expect(text).toContain('Later entries have changed this period');
  expect(text).toMatch(/Weight diverted from disposal 2,000\skg 1,000\skg/);
  expect(text).toMatch(/Diverted from disposal 100% \(2,000\skg\)/);
  expect(await read('/dashboard')).toMatchObject({ custody: { divertedAmount: '1000', co2e: { avoided: '9000' } } });
  expect(await differingViews(place.path)).toEqual([]);
});

test('a joined party, a renamed community and a readmitted member read as before', async () => {
  const { read, rows } = await openedAsFounder('event-format-4.json.br');
  expect(await read('/community')).toMatchObject({ name: 'Rivermouth Commons' });
  expect(await rows('/quotas')).toMatchObject([{ taken: { amount: '60' } }]);
  expect(await rows('/sales')).toMatchObject([{ amount: '60', names: { to: 'Oliveira' } }]);
  expect((await rows('/members')).slice(-2)).toMatchObject([
    { name: 'Kim', status: 'left', gone: 'entered-twice' },
    { name: 'Rosa Dias', status: 'member' },
  ]);
  expect(await differingViews(place.path)).toEqual([]);
});

test('reports, a marked sale and its share of a quota read as before', async () => {
  const { rows } = await openedAsFounder('event-format-5.json.br');
  expect(await rows('/breaches')).toMatchObject([
    { state: 'booked', explanation: 'The driver loaded the wrong bin.' },
    { state: 'cancelled' },
    { state: 'declined', reason: 'Weigh the heap first.' },
    { state: 'withdrawn' },
  ]);
  expect(await rows('/sales')).toMatchObject([{ amount: '120', broke: [{ protocol: 'little-brass-leaves' }] }]);
  expect(await rows('/denied-offers')).toEqual([]);
  expect(await rows('/quotas')).toMatchObject([{ taken: { amount: '120' } }]);
  expect(await differingViews(place.path)).toEqual([]);
});

test('a log of 1.3.0 has every new event, and reads as before', async () => {
  const { read, rows, log } = await openedAsFounder('release-1.3.json.br');
  const history = log.readAll(0).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);
  expect(history.map(({ type }) => type)).toEqual(
    expect.arrayContaining([
      'BreachReported',
      'BreachExplained',
      'BreachReportConfirmed',
      'BreachReportDeclined',
      'BreachReportWithdrawn',
      'BreachRecorded',
      'IncidentReportAdded',
      'SabotageReportCorrected',
      'SabotageStatementWithdrawn',
      'TheftLinked',
      'TheftUnlinked',
    ]),
  );
  expect(await read('/protocols/little-brass-leaves/since-the-vote')).toMatchObject({
    sinceFirstCovered: { groups: [{ totals: [{ whole: '580', inStock: '460', leftAgainst: '120' }] }] },
  });
  expect(await rows('/open-matters')).toMatchObject([{ typedParty: 'Alder Metal' }]);
  expect(await rows('/sabotage')).toMatchObject([
    { statement: 'The belt was cut.', correctedAt: expect.any(String), isWithdrawn: false },
    { location: 'Boiler room', outcome: 'closed' },
  ]);
  expect(await rows('/cases')).toMatchObject([
    { about: 'handover', state: 'open', answeredBy: expect.any(String) },
    { isLoad: true, state: 'upheld' },
    { isLoad: true, state: 'withdrawn' },
  ]);
  expect(await rows('/proposals')).toMatchObject([{ title: 'Soap', state: 'withdrawn' }, { state: 'enacted' }]);
  expect(await differingViews(place.path)).toEqual([]);
});

test('a log of 1.4.0 has every new event, and reads as before', async () => {
  const { read, rows, log } = await openedAsFounder('release-1.4.json.br');
  const history = log.readAll(0).flatMap((stored) => toRecordedEvent(catalogue, stored) ?? []);
  expect(history.map(({ type }) => type)).toEqual(
    expect.arrayContaining([
      'CouncilListed',
      'ResolutionDone',
      'ResolutionReopened',
      'PledgeConfirmed',
      'StoryWithdrawn',
      'EarlierVersionsWithdrawn',
      'RemedyOpened',
      'RemedyClosed',
    ]),
  );
  const proposals = await rows('/proposals');
  for (const title of ['Brass stays', 'A fee of two', 'A scale']) {
    const { key } = proposals.find((one) => one.title === title)!;
    expect(await read(`/proposals/${key}/recount`)).toMatchObject({ agrees: true });
  }
  expect(await rows('/resolutions')).toMatchObject([
    { title: 'A fee of two', decidedBy: 'council', state: 'ended' },
    { state: 'replaced' },
    { state: 'done', note: 'Bought at last.' },
    { state: 'in-force', replaces: expect.any(String) },
    { title: 'A scale', state: 'in-force' },
  ]);
  expect(await rows('/gatherings')).toMatchObject([{ programme: [{ isCancelled: true }] }, { where: 'The hall' }]);
  expect((await rows('/stories')).map(({ title }) => title)).toEqual(['Our glass']);
  expect(await (await fetch(`${service!.url}/events`)).text()).not.toContain('Mill Lane');
  expect(await differingViews(place.path)).toEqual([]);
});
