// Every route that takes a file, at its limit, alone and ten at once, each time in a newly started service: the peak
// memory of the service and its child processes, and the longest that another request waits meanwhile.
import { randomUUID } from 'node:crypto';
import { gzipSync } from 'node:zlib';
import type { Sharp } from 'sharp';
import { MAX_PERSONS } from '#community/register/register-file.ts';
import { MAX_LINES } from '#custody/tickets/rejections.ts';
import { plainPicture } from '../chronicle/media/pictures.ts';
import { workbook } from '../support/workbook.ts';
import type { Bench } from './harness.ts';
import { prepareHeavyTown, STATION, type HeavyTown } from './heavy-town.ts';
import { asBody, chooseScenarios, listKinds, Strain, type Sending } from './strain.ts';
import * as files from './upload-files.ts';

const { csv, MIB, registerRows, ticketRows } = files;
/** The default of `--evidence-limit`. */
const EVIDENCE = 25 * MIB;
/** About as many as fit into the 64 MiB that a workbook may unpack to. */
const WORKBOOK_PERSONS = 380_000;
const DRY_RUN = { 'biolithic-dry-run': 'true' };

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

const largestPicture = () => plainPicture(6_000);
const toPublish = async (picture: Sharp): Promise<Sending> => asBody('/media', await picture.toBuffer());

type Scenario = readonly [expected: number, make: (town: HeavyTown) => Sending | Promise<Sending>];

const SCENARIOS: Readonly<Record<string, Scenario>> = {
  'verify-genuine': [200, ({ caseFile }) => toVerify(caseFile)],
  'verify-evidence': [200, ({ withEvidence }) => toVerify(withEvidence.file)],
  'verify-unsigned': [422, () => toVerify(Buffer.alloc(32 * MIB, '<!-- biolithic-case-file-1 '))],
  'verify-nested': [422, () => toVerify(files.signedByStranger('['.repeat(31 * MIB)), files.STRANGERS_KEY)],
  'verify-wide': [413, () => toVerify(files.signedByStranger(`[${'{},'.repeat(10 * MIB)}0]`), files.STRANGERS_KEY)],
  'media-photo': [200, async () => asBody('/media', await files.phonePhoto())],
  'media-progressive': [200, () => toPublish(largestPicture().jpeg({ progressive: true, chromaSubsampling: '4:4:4' }))],
  'media-png': [200, () => toPublish(largestPicture().png({ progressive: true }))],
  'media-webp': [200, () => toPublish(largestPicture().webp({ lossless: true }))],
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

export const bench: Bench = {
  name: 'uploads',
  parts: listKinds(SCENARIOS),
  async run({ quick, parts }, emit) {
    const town = await prepareHeavyTown();
    const strain = new Strain('uploads', quick, emit);
    for (const [name, [expected, make]] of chooseScenarios(SCENARIOS, parts))
      await strain.measure(name, town, await make(town), expected);
    strain.emitWorst();
  },
};
