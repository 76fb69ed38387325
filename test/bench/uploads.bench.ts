// Every route that takes a file, at its limit, alone and ten at once, each time in a newly started service: the peak
// memory of the service and its child processes, and the longest that another request waits meanwhile.
import { randomUUID } from 'node:crypto';
import { request } from 'node:http';
import { gzipSync } from 'node:zlib';
import { MAX_PERSONS } from '#community/register/register-file.ts';
import { MAX_LINES } from '#custody/tickets/rejections.ts';
import { workbook } from '../support/workbook.ts';
import { stated, worstOf, type Bench, type Figure } from './harness.ts';
import { COMMUNITY, memberOf, openProposal } from './history.ts';
import { copyOf, filledStore, PEAK_MEMORY, startProduct, Voters } from './product.ts';
import * as files from './upload-files.ts';
import { watch } from './waiting.ts';
import { Line } from './wire.ts';

const { csv, MIB, registerRows, ticketRows } = files;
/** The default of `--evidence-limit`. */
const EVIDENCE = 25 * MIB;
/** About as many as fit into the 64 MiB that a workbook may unpack to. */
const WORKBOOK_PERSONS = 380_000;
const STATION = `/proposals/${openProposal(0)}/stations/hall`;
const AS_PAGE = { accept: 'text/html' };
const DRY_RUN = { 'biolithic-dry-run': 'true' };

interface Sending {
  readonly path: string;
  readonly headers: Readonly<Record<string, string>>;
  /** Without a body, it is a GET. */
  readonly body?: readonly Buffer[];
  /** Who sends, by turns. By default the three founders, who are stewards and keepers. */
  readonly from?: readonly number[] | 'visitors';
}

const asBody = (path: string, file: Buffer, headers = {}): Sending => ({
  path,
  headers: { 'content-type': 'application/octet-stream', ...headers },
  body: [file],
});

function asForm(path: string, fields: Readonly<Record<string, string>>, file?: Buffer): Sending {
  const boundary = randomUUID();
  const start = (name: string) => `--${boundary}\r\ncontent-disposition: form-data; name="${name}"`;
  const parts = [
    ...Object.entries(fields).map(([name, value]) => `${start(name)}\r\n\r\n${value}\r\n`),
    ...(file ? [`${start('file')}; filename="file"\r\ncontent-type: application/pdf\r\n\r\n`, file, '\r\n'] : []),
    `--${boundary}--\r\n`,
  ];
  return {
    path,
    headers: { 'content-type': `multipart/form-data; boundary=${boundary}`, accept: 'text/html' },
    body: parts.map((part) => (typeof part === 'string' ? Buffer.from(part) : part)),
  };
}

const toVerify = (file: Buffer, key = ''): Sending => ({ ...asForm('/verify', { key }, file), from: 'visitors' });
const kept = (file: Buffer): string => gzipSync(file).toString('base64');

/** What the scenarios need from the store. */
interface Town {
  readonly place: string;
  readonly caseFile: Buffer;
  /** The hash of a photo that is filed as evidence. */
  readonly photo: string;
  /** A dispute's copy with names, and as much evidence as fits. */
  readonly withEvidence: { readonly path: string; readonly file: Buffer };
}

type Scenario = readonly [expected: number, make: (town: Town) => Sending | Promise<Sending>];

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'verify-genuine': [200, ({ caseFile }) => toVerify(caseFile)],
  'verify-evidence': [200, ({ withEvidence }) => toVerify(withEvidence.file)],
  'enclosing-evidence': [200, ({ withEvidence }) => ({ path: withEvidence.path, headers: AS_PAGE })],
  'verify-unsigned': [422, () => toVerify(Buffer.alloc(32 * MIB, '<!-- biolithic-case-file-1 '))],
  'verify-nested': [422, () => toVerify(files.signedByStranger('['.repeat(31 * MIB)), files.STRANGERS_KEY)],
  'verify-wide': [413, () => toVerify(files.signedByStranger(`[${'{},'.repeat(10 * MIB)}0]`), files.STRANGERS_KEY)],
  'media-photo': [200, () => asBody('/media', files.phonePhoto())],
  'media-png': [200, () => asBody('/media', files.plainPicture(6_399).pngSync())],
  'media-webp': [200, () => asBody('/media', files.plainPicture(5_200).webpLosslessSync())],
  'media-sound': [200, () => asBody('/media', files.sound(EVIDENCE))],
  evidence: [200, () => asBody('/evidence', files.sound(EVIDENCE))],
  'evidence-for-case': [200, () => asBody('/cases/evidence', files.sound(EVIDENCE))],
  'evidence-shown': [200, ({ photo }) => ({ path: `/evidence/${photo}/picture`, headers: {} })],
  'paper-count': [
    200,
    () => ({ ...asForm(`${STATION}/batches/a`, { 'more-piles': '1' }, files.sound(EVIDENCE)), from: [3, 4] }),
  ],
  protocol: [200, () => asForm('/adoption', {}, files.protocolFile())],
  'tickets-csv': [200, ({ place }) => asBody(`/ticket-files?place=${place}`, csv(ticketRows(MAX_LINES - 1)))],
  'tickets-workbook': [
    200,
    async ({ place }) =>
      asBody(`/ticket-files?place=${place}`, await workbook({ Loads: ticketRows(MAX_LINES - 1) }), DRY_RUN),
  ],
  'tickets-long-workbook': [
    413,
    async ({ place }) =>
      asBody(
        `/ticket-files?place=${place}`,
        await workbook({ Loads: ticketRows(160_000).map((row) => row.slice(0, 3)) }),
      ),
  ],
  'tickets-page': [200, ({ place }) => asForm('/ticket-files/check', { place }, csv(ticketRows(MAX_LINES - 1)))],
  'tickets-page-record': [
    303,
    ({ place }) => asForm('/ticket-files/record', { place, kept: kept(csv(ticketRows(MAX_LINES - 1))) }),
  ],
  'register-csv': [200, () => asBody('/register/imports', csv(registerRows(MAX_PERSONS)))],
  'register-workbook': [
    200,
    async () => asBody('/register/imports', await workbook({ People: registerRows(WORKBOOK_PERSONS) }), DRY_RUN),
  ],
  'register-page': [200, () => asForm('/register/look', {}, csv(registerRows(MAX_PERSONS)))],
  'register-page-import': [303, () => asForm('/register', { kept: kept(csv(registerRows(MAX_PERSONS))) })],
};

interface Answer {
  readonly status: number;
  readonly body: Buffer;
}

/** Sends as the `n`th sender. Each has a loopback address of its own. */
function send(
  port: number,
  voters: Voters,
  { path, headers, body, from = [0, 1, 2] }: Sending,
  n = 0,
): Promise<Answer> {
  const all = {
    ...headers,
    'sec-fetch-site': 'same-origin',
    'idempotency-key': randomUUID(),
    ...(body && { 'content-length': body.reduce((sum, { length }) => sum + length, 0) }),
    ...(from !== 'visitors' && { authorization: `Bearer ${voters.token(from[n % from.length] ?? 0)}` }),
  };
  const address = { host: '127.0.0.1', localAddress: `127.0.0.${n + 1}`, port, path };
  return new Promise((resolve, reject) => {
    const sent = request(
      { ...address, method: body ? 'POST' : 'GET', headers: all },
      (response) =>
        void response
          .toArray()
          .then((parts) => resolve({ status: response.statusCode ?? 0, body: Buffer.concat(parts) }), reject),
    ).on('error', reject);
    for (const part of body ?? []) sent.write(part);
    sent.end();
  });
}

async function prepareTown(data: string, voters: Voters): Promise<Town> {
  const service = await startProduct(data);
  const line = await Line.to(service.port);
  const as = (n: number) => ({ authorization: `Bearer ${voters.token(n)}`, 'idempotency-key': randomUUID() });
  for (const steward of [0, 1])
    await line.expect(200, ['PUT', STATION, as(steward), { name: 'Hall', officers: [memberOf(3), memberOf(4)] }]);
  const yard = await line.expect(200, ['POST', '/places', as(0), { name: 'Yard', party: COMMUNITY }]);
  const place = (yard.body as { id: string }).id;
  const download = async (path: string) => (await send(service.port, voters, { path, headers: AS_PAGE })).body;
  async function file(content: Buffer, type: string): Promise<string> {
    const { body } = await send(service.port, voters, asBody('/evidence', content, { 'content-type': type }));
    return (JSON.parse(String(body)) as { hash: string }).hash;
  }
  const caseFile = await download(`/case-files/lot/${files.LONG_LOT}`);
  const phonePhoto = files.phonePhoto();
  const photo = await file(phonePhoto, 'image/jpeg');

  await line.expect(200, [
    'POST',
    '/materials',
    as(0),
    { material: 'slate', name: 'Slate', productClass: 'reclaimed' },
  ]);
  const ours = { owner: COMMUNITY, custodian: COMMUNITY, place, provenance: 'Kiln Road' };
  const load = { material: 'slate', quantity: { amount: '1', unit: 'KGM' }, ...ours };
  const lot = ((await line.expect(200, ['POST', '/intakes', as(0), load])).body as { id: string }).id;
  const complaint = {
    lot,
    statement: 'It is wet.',
    evidence: [photo, await file(files.sound(23 * MIB - phonePhoto.length), 'audio/ogg')],
  };
  const opened = await line.expect(200, ['POST', '/cases', as(0), complaint]);
  const path = `/case-files/case/${(opened.body as { id: string }).id}?with=names`;
  const withEvidence = { path, file: await download(path) };
  if (withEvidence.file.length < 30 * MIB) throw new Error('the case file has no evidence');
  line.close();
  await service.stop();
  return { place, caseFile, photo, withEvidence };
}

/** Others may be told that the service is busy, or that the first one has done the same already. */
function assertAnswered(name: string, answers: readonly Answer[], expected: number): void {
  const isServed = answers.some(({ status }) => status === expected);
  const odd = answers.find(({ status }) => status !== expected && (!isServed || status === 500));
  const text = String(odd?.body)
    .replace(/^.*<main/s, '<')
    .replaceAll(/<[^>]*>/g, ' ');
  if (odd) throw new Error(`${name} was answered ${odd.status}: ${text.slice(0, 1_000)}`);
}

const kindOf = (scenario: string): string => scenario.replace(/-.*/, '');

export const bench: Bench = {
  name: 'uploads',
  parts: [...new Set(Object.keys(SCENARIOS).map(kindOf))],
  async run({ quick, parts }, emit) {
    const rules = { publicity: { totals: true, names: true, pictures: true }, canvass: { days: 1 } };
    const data = await filledStore({ members: 10, open: 1, events: 0, rules }, files.longLotHistory());
    const voters = await Voters.of(data, 10);
    const town = await prepareTown(data, voters);
    const [peaks, waits]: [Figure[], Figure[]] = [[], []];
    for (const [name, [expected, make]] of Object.entries(SCENARIOS).filter(([one]) => parts.includes(kindOf(one)))) {
      const sending = await make(town);
      for (const count of quick ? [10] : [1, 10]) {
        const service = await startProduct(copyOf(data));
        const { answers, peak, wait } = await watch(service, () =>
          Promise.all(Array.from({ length: count }, (_, n) => send(service.port, voters, sending, n))),
        );
        await service.stop();
        assertAnswered(name, answers, expected);
        const figure = `uploads/${name}/${count === 1 ? 'alone' : 'ten'}`;
        const memory = stated(`${figure}/peak`, 'MB', peak, 1, PEAK_MEMORY);
        const waited = stated(`${figure}/longest-wait`, 'ms', wait, 1, ['at most', 500]);
        emit(memory);
        emit(waited);
        peaks.push(memory);
        waits.push(waited);
        const busy = answers.filter(({ status }) => status === 429 || status === 503).length;
        if (busy > 0) emit(stated(`${figure}/told-to-retry`, 'uploads', busy, 1));
      }
    }
    emit(worstOf('uploads/peak', peaks), 'Peak memory, in the worst case');
    emit(worstOf('uploads/longest-wait', waits), 'The longest wait of another request');
  },
};
