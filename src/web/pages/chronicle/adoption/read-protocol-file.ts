// Parses a protocol file that was uploaded, fetched or passed on by the previous page. All three sources are untrusted.
import type { UploadLimit } from '#runtime';
import { StatedProtocolFile } from '#chronicle/adoption/adoption.commands.ts';
import { adoptionRejections, sharePath, type ProtocolFile } from '#chronicle/adoption';
import { materialsNamedIn, partiesNamedIn } from '#community';
import { parseJsonBody, rejectionOf, toValidatedCommand, type FileContent } from '#http';
import { outboundRejections, parseWebAddress, type Outbound } from '#outbound';
import { encodeCarriedFile, readSubmittedFile } from '#web/kit/kept-file.ts';

const { NotAProtocolAddress, NotAProtocolFile, ProtocolNotUnderstood } = adoptionRejections;

export const UPLOAD: UploadLimit = { bytes: 512 * 1024, tooLarge: NotAProtocolFile, incomplete: NotAProtocolFile };

/** Whether the file describes every material and party in its clauses. */
const describesAllReferences = ({ clauses, materials, parties }: ProtocolFile): boolean =>
  clauses.flatMap(materialsNamedIn).every((code) => materials.some(({ material }) => material === code)) &&
  clauses.flatMap(partiesNamedIn).every((id) => parties.some(({ party }) => party === id));

const hasProtocolFormatTag = (json: unknown): boolean => {
  const format = typeof json === 'object' && json !== null && 'format' in json && json.format;
  return typeof format === 'string' && format.startsWith('biolithic-protocol/');
};

async function parseProtocolFile(bytes: Buffer, refusal: () => Error = NotAProtocolFile): Promise<ProtocolFile> {
  let json: unknown;
  try {
    json = parseJsonBody(bytes);
    const file = await toValidatedCommand(StatedProtocolFile, json ?? {});
    // Convert to plain data, because the class instance has undefined properties for omitted fields.
    if (describesAllReferences(file)) return JSON.parse(JSON.stringify(file)) as ProtocolFile;
  } catch (error) {
    if (!rejectionOf(error)) throw error;
  }
  throw hasProtocolFormatTag(json) ? ProtocolNotUnderstood() : refusal();
}

/** @throws Rejection NotAProtocolFile, ProtocolNotUnderstood */
export const readUploadedProtocol = async (sent: FileContent | undefined): Promise<ProtocolFile> =>
  parseProtocolFile(await readSubmittedFile(sent, undefined, UPLOAD));

/** The value of the hidden field that carries the file from step to step. */
export const encodeHiddenProtocolFile = (file: ProtocolFile): Promise<string> =>
  encodeCarriedFile(Buffer.from(JSON.stringify(file)));

/** @throws Rejection NotAProtocolFile, ProtocolNotUnderstood */
export const parseHiddenProtocolFile = async (kept: string | undefined): Promise<ProtocolFile> =>
  parseProtocolFile(await readSubmittedFile(undefined, kept, UPLOAD));

/**
 * Fetches a protocol's file, given the URL of any of its pages. The origin links to the site that responded, whatever
 * the file claims.
 * @throws Rejection
 */
export async function fetchProtocolFile(outbound: Outbound, typed: string): Promise<ProtocolFile> {
  const { origin, pathname, searchParams } = parseWebAddress(typed);
  const [, base, protocol] = /^(.{0,100})\/protocols\/([a-z0-9][a-z0-9-]{0,63})(?:\/[a-z]*)*$/.exec(pathname) ?? [];
  if (protocol === undefined) throw NotAProtocolAddress();
  const asOf = searchParams.get('asOf');
  const moment = asOf === null ? '' : `?${String(new URLSearchParams({ asOf }))}`;
  const { status, text } = await outbound.get(`${origin}${base}/protocols/${protocol}/file${moment}`);
  if (status === 404) throw NotAProtocolAddress();
  if (status !== 200) throw outboundRejections.SiteNotReached();
  const file = await parseProtocolFile(Buffer.from(text), outboundRejections.SiteNotUnderstood);
  return { ...file, source: { ...file.source, address: `${origin}${base}${sharePath(protocol)}` } };
}
