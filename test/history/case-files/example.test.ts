// The case files of a whole year, downloaded by the example's people and checked as a mediator would. The example has no paper or
// provisional ballots: test/journeys checks the files of those votes.
import { readFileSync, readdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { lotStream } from '#custody';
import { caseFileEntries, smallCaseFileEntries, verifyCaseFile, type FileKind } from '#history/case-files';
import { readExample } from '#cli/story/example.ts';
import { loadViewer } from '#community';
import { logFileIn, openLogReader, type LogReader } from '#event-log';
import { instantOf, maySee, RunningClock, type Recorded, type Viewer } from '#kernel';
import { catalogue } from '#registry.ts';
import { toRecordedEvent, readLogAsOf, type WholeLog } from '#runtime';
import { biolithic } from '../../cli/biolithic.ts';
import { keyShownTo } from '../../support/case-file.ts';
import { copyExample } from '../../support/example.ts';
import { Browser, browserOf } from '../../support/plain-browser.ts';
import { startTestService, type ServiceHere } from '../../support/service.ts';
import { temporaryDirectory } from '../../support/temporary.ts';
import { sample, SAMPLE_KEY } from './samples.ts';
import { SEED } from '../../support/seed.ts';

const directory = temporaryDirectory();
let here: ServiceHere;
let reader: LogReader;
let log: WholeLog;
let key: string;
let cast: Readonly<Record<string, string>>;
let member: Browser;

beforeAll(async () => {
  await copyExample(directory.path);
  const data = join(directory.path, 'example');
  cast = Object.fromEntries(readExample(data)?.cast.map((part) => [part.key, part.person]) ?? []);
  reader = openLogReader(logFileIn(data));
  log = readLogAsOf(reader, catalogue, reader.head().position);
  here = await startTestService({ data, clock: new RunningClock(reader.head().time) });
  member = await browserOf(here, cast['member'] as string);
  key = await keyShownTo(member);
});

afterAll(async () => {
  reader.close();
  await here.close();
  directory.remove();
});

const eventsOf = (...types: string[]) =>
  [...log.events(types, 0, Infinity)] as (Recorded & { readonly data: Readonly<Record<string, string>> })[];
const idsIn = (property: string, ...types: string[]): string[] => [
  ...new Set(eventsOf(...types).map(({ data }) => data[property] as string)),
];
const subjects = (): Record<FileKind, string[]> => ({
  vote: idsIn('proposal', 'ProposalCertified'),
  lot: [...idsIn('lot', 'LotRegistered'), ...idsIn('part', 'LotSplit')],
  handover: idsIn('transfer', 'CustodyOffered'),
  refusal: idsIn('attempt', 'SiphonAttempted', 'OfferDenied'),
  case: idsIn('case', 'CaseOpened'),
  meeting: idsIn('session', 'SessionOpened'),
});
const viewerFor = (person: string | undefined): Viewer => ({
  ...loadViewer(person, (fold, stream) => log.fold(fold, stream), instantOf(reader.head().time)),
  decisionsArePublic: true,
});

const outsiders = () => idsIn('person', 'RepresentativeAppointed').filter((person) => !viewerFor(person).member);

async function taken(browser: Browser, kind: FileKind, id: string) {
  const { status, html, text } = await browser.open(`/case-files/${kind}/${id}`);
  expect([kind, id, status]).toEqual([kind, id, 200]);
  return { html, text, ...verifyCaseFile(Buffer.from(html), key, catalogue) };
}

async function summariesOfEvery(kind: FileKind, ids = subjects()[kind]) {
  const summaries = [];
  for (const id of ids) summaries.push((await taken(member, kind, id)).summary);
  return summaries;
}

const findingsOfEvery = async (kind: FileKind, ids?: string[]) =>
  (await summariesOfEvery(kind, ids)).map(({ findings }) => findings);

describe('a member’s file verifies', () => {
  test('for every vote, however it was held, with every round counted again', async () => {
    const files = await findingsOfEvery('vote');
    const votes = files.flatMap(({ votes: rounds = [] }) => rounds);
    expect(votes).toHaveLength(eventsOf('ProposalCertified').length);
    const secret = eventsOf('ProposalFrozen').filter(({ data }) => data['privacy'] === 'secret');
    expect(votes.filter(({ checked }) => checked !== 'ballots')).toHaveLength(secret.length);
    const ways = votes.flatMap(({ certificate }) => Object.keys(certificate));
    expect(ways).toEqual(expect.arrayContaining(['hands', 'spoiled', 'election']));
    expect(votes.some(({ certificate }) => certificate.delegation?.carried)).toBe(true);
    expect(files).toContainEqual({
      votes: [expect.objectContaining({ checked: 'ballots' }), expect.objectContaining({ checked: 'ballots' })],
      rulings: [expect.objectContaining({ status: 'upheld', isChecked: true, recount: 'same' })],
    });
  });

  test('for every meeting, with the votes that it held', async () => {
    const meetings = await findingsOfEvery('meeting');
    expect(meetings.length).toBeGreaterThan(2);
    const entries = meetings.flatMap(({ meeting }) => meeting!.votes).flatMap((vote) => vote.entries);
    expect(entries).toContainEqual(
      expect.objectContaining({ what: { type: 'ProposalCertified', data: expect.objectContaining({ yes: 39 }) } }),
    );
  });

  test('for every lot', async () => {
    const lots = await findingsOfEvery('lot');
    expect(lots.length).toBeGreaterThan(300);
    expect(lots.filter(({ lot }) => !lot?.held)).toEqual([]);
  });

  test('for every refusal, which the verifier reproduces from the rules in the file, and tells in plain words', async () => {
    const refusals = await summariesOfEvery('refusal');
    expect(refusals.length).toBeGreaterThan(100);
    expect(refusals.filter(({ findings, wording }) => !findings.refusal?.isChecked || !wording?.grounds[0])).toEqual(
      [],
    );
    const grounds = refusals.flatMap(({ wording }) => wording?.grounds ?? []);
    expect(grounds).toContainEqual(expect.stringMatching(/^The barrier: .* mycelium board .* 21 September 2147/));
    expect(grounds.filter((ground) => /\dT\d|mycelium-board/.test(ground))).toEqual([]);
  });

  test('for every handover whose difference was answered', async () => {
    const handovers = await findingsOfEvery('handover', idsIn('transfer', 'DifferenceExplained'));
    expect(handovers.length).toBeGreaterThan(0);
    for (const { handover } of handovers) {
      expect(handover).toMatchObject({ state: 'accepted', isOfferChecked: true, answer: expect.any(String) });
      expect(handover?.arrived).not.toEqual(handover?.offered);
    }
  });

  test('for every case, including the matter in dispute', async () => {
    const cases = await findingsOfEvery('case');
    expect(cases.length).toBeGreaterThan(1);
    for (const { rulings, handover, lot, refusal } of cases) {
      expect(rulings).toHaveLength(1);
      expect(handover ?? lot ?? refusal).toBeDefined();
    }
  });
});

test('the public gets a vote’s certificate without its ballots, and is told so', async () => {
  const { summary, excerpt, text } = await taken(new Browser(here.url), 'vote', subjects().vote[0] as string);
  expect(summary.findings.votes).toMatchObject([{ checked: 'certificate' }]);
  expect(excerpt.events.filter(({ type }) => type.includes('ballot'))).toEqual([]);
  expect(text).toContain('Only a member’s file has the ballots.');
});

test('an outside party gets its handover, with no conclusion drawn from its partial view of the lot’s history', async () => {
  const received = outsiders().flatMap((person) => {
    const { parties } = viewerFor(person);
    const accepted = eventsOf('OfferAccepted').find(({ data }) => parties.includes(data['to'] as string));
    return accepted ? [{ person, data: accepted.data }] : [];
  });
  const { person, data } = received[0] as (typeof received)[number];
  const browser = await browserOf(here, person);
  const handover = await taken(browser, 'handover', data['transfer'] as string);
  expect(handover.summary.findings.handover).toMatchObject({ state: 'accepted', isOfferChecked: false });
  const { summary, text } = await taken(browser, 'lot', data['lot'] as string);
  expect(summary.findings.lot?.held).toBeUndefined();
  expect(text).toMatch(/only part of the lot’s history.*\d+ entr(y|ies) that the person who downloaded/);
});

test('no file holds an entry that its reader may not see, or that members may not', async () => {
  const people = [undefined, ...Object.values(cast), ...outsiders()];
  const all = subjects();
  const anyMember: Viewer = { linked: true, member: true, roles: [], parties: [] };
  const aboutTheirParty = ({ parties }: Viewer) =>
    eventsOf('CustodyOffered', 'SiphonAttempted')
      .filter(({ data }) => parties.includes(data['to'] ?? data['party'] ?? ''))
      .flatMap(({ type, data }) => [
        type === 'CustodyOffered' ? `handover/${data['transfer']}` : `refusal/${data['attempt']}`,
        ...('lot' in data ? [`lot/${data['lot']}`] : []),
      ]);
  const statuses = new Set<string>();
  for (const [index, person] of people.entries()) {
    const viewer = viewerFor(person);
    const browser = person === undefined ? new Browser(here.url) : await browserOf(here, person);
    const pools = [
      ...Object.entries(all).map(([kind, ids]) => ids.map((id) => `${kind}/${id}`)),
      aboutTheirParty(viewer),
    ];
    const oneOfEach = pools.filter((pool) => pool.length > 0).map((pool) => fc.constantFrom(...pool));
    for (const path of (
      await fc.sample(fc.noBias(fc.tuple(...oneOfEach)), { seed: SEED + index, numRuns: 1 })
    ).flat()) {
      const { status, html } = await browser.open(`/case-files/${path}`);
      statuses.add(`${viewer.member ? 'member' : 'outsider'} ${status}`);
      if (status !== 200) continue;
      const { events } = verifyCaseFile(Buffer.from(html), key, catalogue).excerpt;
      const stored = events.flatMap(({ position }) => reader.readAll(position - 1, 1));
      const leaked = stored.filter((row) => {
        const event = toRecordedEvent(catalogue, row) as Recorded;
        const audience = catalogue.audienceOf(event);
        const isWhole = JSON.stringify(catalogue.visibleDataOf(event)) === JSON.stringify(event.data);
        const isKeyed = row.metadata.body !== undefined && html.includes(row.metadata.body);
        return isKeyed || !isWhole || !maySee(viewer, audience) || (viewer.member && !maySee(anyMember, audience));
      });
      expect({ person, path, leaked }).toEqual({ person, path, leaked: [] });
      const told = [...html.matchAll(/<td class="soft">#(\d+)</g)].map(([, position]) => Number(position));
      expect(told.toSorted((a, b) => a - b)).toEqual(events.map(({ position }) => position));
    }
  }
  expect([...statuses].toSorted()).toEqual(['member 200', 'outsider 200', 'outsider 404']);
});

test('a lot’s file reads the lot’s own streams, and never scans the log', () => {
  const scan = (): never => {
    throw new Error('scanned');
  };
  const streamsOnly = { readStream: reader.readStream.bind(reader), readOf: scan, readFacts: scan };
  const asked = {
    subject: { kind: 'lot', id: subjects().lot[0] as string },
    viewer: viewerFor(cast['member']),
    isInvolved: false,
  } as const;
  expect(
    caseFileEntries.answer(readLogAsOf(streamsOnly, catalogue, Infinity), asked)?.findings.lot?.held,
  ).toBeDefined();
});

test('a file is found to be large without reading all of its history', () => {
  const id = subjects().lot[0] as string;
  const asked = { subject: { kind: 'lot', id }, viewer: viewerFor(cast['member']), isInvolved: false } as const;
  const [first] = reader.readStream(lotStream(id));
  const endless = { readStream: () => Array(4_096).fill(first), readOf: () => [], readFacts: () => [] };
  expect(smallCaseFileEntries.answer(readLogAsOf(endless, catalogue, Infinity), asked)).toBe('large');
  const whole = readLogAsOf(reader, catalogue, Infinity);
  expect(smallCaseFileEntries.answer(whole, asked)).toEqual(caseFileEntries.answer(whole, asked));
});

test('a file is a download, and a file as of a past moment shows nothing later', async () => {
  const [{ position, data }] = eventsOf('CustodyOffered') as [ReturnType<typeof eventsOf>[number]];
  const response = await fetch(`${here.url}/case-files/handover/${data['transfer']}?asOf=${position}`, {
    headers: { accept: 'text/html', cookie: member.cookie },
  });
  expect(response.headers.get('content-disposition')).toMatch(/^attachment; filename="case-file-handover-\w{8}.html"$/);
  const { summary } = verifyCaseFile(Buffer.from(await response.arrayBuffer()), key, catalogue);
  expect(summary).toMatchObject({ position, findings: { handover: { state: 'offered' } } });
  for (const path of ['lot/not-an-id', `planet/${data['lot']}`, `case/${data['lot']}`])
    expect((await member.open(`/case-files/${path}`)).status).toBe(404);
});

describe('/verify', () => {
  async function upload(file: string | Buffer, typedKey = '') {
    const body = new FormData();
    body.set('key', typedKey);
    body.set('file', new Blob([new Uint8Array(Buffer.from(file))]), 'file.html');
    const headers = { accept: 'text/html', 'accept-language': 'en', 'sec-fetch-site': 'same-origin' };
    const response = await fetch(`${here.url}/verify`, { method: 'POST', headers, body });
    return [response.status, await response.text()];
  }

  test('checks this community’s file for anybody, and lists what is proven, what is only signed, and what is not shown', async () => {
    const [status, page] = await upload((await taken(member, 'lot', subjects().lot[0] as string)).html);
    expect(status).toBe(200);
    expect(page).toMatch(/The file is genuine\..*Checked.*Only the service’s signed word.*Not shown/s);
  });

  test('checks another community’s file only with that community’s key', async () => {
    expect(await upload(sample('vote'))).toEqual([422, expect.stringContaining('was not signed with this key')]);
    expect(await upload(sample('vote'), SAMPLE_KEY)).toEqual([200, expect.stringContaining('The file is genuine.')]);
  });

  test('says that a report or a receipt is one, and how to check it', async () => {
    const { rows } = (await (await fetch(`${here.url}/documentaries`)).json()) as { rows: { key: string }[] };
    const zip = await (await fetch(`${here.url}/documentaries/${rows[0]?.key}/zip`)).arrayBuffer();
    expect(await upload(Buffer.from(zip))).toEqual([422, expect.stringContaining('biolithic verify documentary')]);
    expect(await upload('{"statement":{"format":"biolithic-receipt-1"}}')).toEqual([
      422,
      expect.stringContaining('is a receipt'),
    ]);
  });

  test('says what is wrong with a file or a key, and keeps the key', async () => {
    expect(await upload('', key)).toEqual([422, expect.stringMatching(/not a case file.*value="biolithic\//s)]);
    expect(await upload(sample('vote'), 'secret')).toEqual([422, expect.stringContaining('not a public key')]);
  });
});

test('on the command line, a voter’s receipt shows that nothing up to their ballot has changed', async () => {
  const { position, data } = eventsOf('BallotCast').find(({ actor }) => actor === cast['member']) as ReturnType<
    typeof eventsOf
  >[number];
  const [file, receipt, proofs] = ['vote.html', 'receipt.json', 'proofs'].map((name) => join(directory.path, name)) as [
    string,
    string,
    string,
  ];
  const { html, summary } = await taken(member, 'vote', data['proposal'] as string);
  writeFileSync(file, html);
  writeFileSync(
    receipt,
    await (await fetch(`${here.url}/receipts/${position}`, { headers: { cookie: member.cookie } })).text(),
  );

  const { code, stdout } = await biolithic(
    'verify',
    'file',
    file,
    '--key',
    key,
    '--receipt',
    receipt,
    '--proofs',
    proofs,
  );
  expect(stdout).toMatch(/^The file is genuine\..*nothing up to it has changed.*signed word.*Not shown/s);
  expect(code).toBe(0);
  expect(readdirSync(proofs)).toHaveLength(summary.shown);
  expect(readFileSync(join(proofs, `${position}.tlog-proof`), 'utf8')).toMatch(/^c2sp.org\/tlog-proof@v1\n/);
});
