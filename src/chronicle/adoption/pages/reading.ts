// Parses a protocol file that was uploaded, fetched or passed on by the previous page. All three sources are untrusted.
import { StatedProtocolFile } from '../commands/index.ts';
import { adoptionRejections, sharePath, type ProtocolFile } from '../index.ts';
import { materialsIn, partiesIn } from '#community';
import { encodingOf, type UploadLimit } from '#community/sheets';
import { parseBody, rejectionOf, type FileContent } from '#http';
import { outboundRejections, webAddress, type Outbound } from '#outbound';
import { keptOf, sentBytes } from '#web/kit/kept-file.ts';
import { commandOf } from '#governance/proposals/pages/proposing/sheets.ts';

const { NotAProtocolAddress, NotAProtocolFile, ProtocolNotUnderstood } = adoptionRejections;

export const UPLOAD: UploadLimit = { bytes: 512 * 1024, tooLarge: NotAProtocolFile, incomplete: NotAProtocolFile };

/** Whether the file describes every material and party in its clauses. */
const isComplete = ({ clauses, materials, parties }: ProtocolFile): boolean =>
  clauses.flatMap(materialsIn).every((code) => materials.some(({ material }) => material === code)) &&
  clauses.flatMap(partiesIn).every((id) => parties.some(({ party }) => party === id));

const claimsToBeOne = (json: unknown): boolean => {
  const format = (json as { readonly format?: unknown } | null | undefined)?.format;
  return typeof format === 'string' && format.startsWith('biolithic-protocol/');
};

/** Detects the encoding first, since an editor or mail program may have re-saved the file. */
async function fileIn(bytes: Buffer, refusal: () => Error = NotAProtocolFile): Promise<ProtocolFile> {
  let json: unknown;
  try {
    json = parseBody(Buffer.from(new TextDecoder(encodingOf(bytes)).decode(bytes)));
    const file = await commandOf(StatedProtocolFile, json ?? {});
    // Convert to plain data, because the class instance has undefined properties for omitted fields.
    if (isComplete(file)) return JSON.parse(JSON.stringify(file)) as ProtocolFile;
  } catch (error) {
    if (!rejectionOf(error)) throw error;
  }
  throw claimsToBeOne(json) ? ProtocolNotUnderstood() : refusal();
}

/** @throws Rejection NotAProtocolFile, ProtocolNotUnderstood */
export const uploadedFile = async (sent: FileContent | undefined): Promise<ProtocolFile> =>
  fileIn(await sentBytes(sent, undefined, UPLOAD));

/** The value of the hidden field that carries the file from step to step. */
export const keep = (file: ProtocolFile): Promise<string> => keptOf(Buffer.from(JSON.stringify(file)));

/** @throws Rejection NotAProtocolFile, ProtocolNotUnderstood */
export const keptFile = async (kept: string | undefined): Promise<ProtocolFile> =>
  fileIn(await sentBytes(undefined, kept, UPLOAD));

/**
 * Fetches a protocol's file, given the URL of any of its pages. The origin links to the site that responded, whatever
 * the file claims.
 * @throws Rejection
 */
export async function fetchedFile(outbound: Outbound, typed: string): Promise<ProtocolFile> {
  const { origin, pathname, searchParams } = webAddress(typed);
  const [, base, protocol] = /^(.{0,100})\/protocols\/([a-z0-9][a-z0-9-]{0,63})(?:\/[a-z]*)*$/.exec(pathname) ?? [];
  if (protocol === undefined) throw NotAProtocolAddress();
  const asOf = searchParams.get('asOf');
  const moment = asOf === null ? '' : `?${String(new URLSearchParams({ asOf }))}`;
  const { status, text } = await outbound.get(`${origin}${base}/protocols/${protocol}/file${moment}`);
  if (status === 404) throw NotAProtocolAddress();
  if (status !== 200) throw outboundRejections.SiteNotReached();
  const file = await fileIn(Buffer.from(text), outboundRejections.SiteNotUnderstood);
  return { ...file, source: { ...file.source, address: `${origin}${base}${sharePath(protocol)}` } };
}
