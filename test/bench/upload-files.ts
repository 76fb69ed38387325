// Files at the limits of the routes that take them.
import { randomBytes, randomUUID } from 'node:crypto';
import sharp from 'sharp';
import { createSigner, formatPublicKey, signNote } from '#history/proofs';
import { lotStream, type LotEvent } from '#custody';
import { sha256 } from '#kernel';
import { newPicture } from '../chronicle/media/pictures.ts';
import { COMMUNITY, idOf, memberOf, type Chapter } from './history.ts';

export const MIB = 1024 * 1024;

export type Row = readonly (string | number)[];

export const csv = (rows: readonly Row[]): Buffer => Buffer.from(rows.map((row) => row.join(';')).join('\r\n'));

/** About 200 bytes a line. */
export const ticketRows = (count: number): Row[] => [
  ['Ticket', 'Date', 'Source', 'Material', 'Net kg'],
  ...Array.from({ length: count }, (_, n) => [
    100_000 + n,
    `2024-03-${String(1 + (n % 28)).padStart(2, '0')}`,
    `Round ${n % 20} ${'of the northern district '.repeat(6)}`.trim(),
    'Material 0',
    100 + (n % 900),
  ]),
];

const letters = (n: number): string => n.toString(10).replaceAll(/\d/g, (digit) => 'aeioulmnrs'[Number(digit)] ?? '');

export const registerRows = (count: number): Row[] => [
  ['number', 'name'],
  ...Array.from({ length: count }, (_, n) => [`R-${1_000_000 + n}`, `Maria Da${letters(n)}`]),
];

/** A 50-megapixel JPEG of 22 MB. */
export const phonePhoto = async (): Promise<Buffer> =>
  sharp(await newPicture(816, 612))
    .resize(8160, 6120)
    .jpeg({ quality: 97 })
    .toBuffer();

export const sound = (bytes: number): Buffer => Buffer.concat([Buffer.from('OggS'), randomBytes(bytes - 4)]);

export const protocolFile = (): Buffer =>
  Buffer.from(
    JSON.stringify({
      format: 'biolithic-protocol/1',
      source: { community: 'Elsewhere', protocol: 'water', textHash: '0'.repeat(64) },
      title: 'Water',
      prose: 'Water stays. '.repeat(3_800).trim(),
      clauses: [],
      materials: [],
      parties: [],
      record: { years: Array(20).fill(Object.fromEntries(Array.from({ length: 2_000 }, (_, n) => [`n${n}`, 0]))) },
    }),
  );

export const LONG_LOT = idOf('long lot', 0);

/** A lot that two members hand back and forth, until its case file has nearly the most entries that one can have. */
export function* longLotHistory(): Generator<Chapter> {
  let before = 0;
  const next = (actor: string, event: LotEvent): Chapter => ({
    stream: lotStream(LONG_LOT),
    before: before++,
    actor,
    events: [event],
  });
  const lot = { lot: LONG_LOT, material: 'material-0', owner: COMMUNITY };
  const intake = { method: 'weighed', location: 'yard', provenance: 'collected', model: 'segregated' } as const;
  const quantity = { amount: '100', unit: 'KGM' } as const;
  yield next(memberOf(0), { type: 'LotRegistered', data: { ...lot, ...intake, quantity, custodian: memberOf(0) } });
  for (let n = 0; n < 9_990; n += 1) {
    const from = memberOf(n % 2);
    const to = memberOf((n + 1) % 2);
    const data = { ...lot, transfer: idOf('long transfer', n), from, to, passes: 'custody' } as const;
    yield next(from, { type: 'CustodyOffered', data });
    yield next(to, { type: 'OfferAccepted', data });
  }
}

const stranger = createSigner(`biolithic/${randomUUID()}`, randomBytes(32));
export const STRANGERS_KEY = formatPublicKey(stranger);

/** A file that has a valid signature, whatever its block holds. */
export function signedByStranger(block: string): Buffer {
  const signed = `<!doctype html><!-- biolithic-case-file-1 -->\n<script type="application/json" id="case-file">${block}</script>\n`;
  const note = signNote(`biolithic-case-file-1\n${sha256(Buffer.from(signed)).toString('base64')}\n`, stranger);
  return Buffer.from(`${signed}<!--\n${note}-->\n`);
}
