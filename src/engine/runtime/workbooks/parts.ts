// The XML parts inside an .xlsx file, unpacked and parsed within limits.
import { decode, Parser } from 'saxen';
import { fromBufferPromise } from 'yauzl';
import type { WorkbookFault } from './read-workbook.ts';

const MAX_UNPACKED = 64 * 1024 * 1024;
const MAX_PARTS = 10_000;
/** The record that ends a zip, with the length of its fixed part. Its last field is the length of a comment. */
const END = { mark: 'PK\x05\x06', length: 22 };
const XML_PIECE = 64 * 1024;
/** The most bytes from one element to the next. */
const MAX_ELEMENT_BYTES = 1024 * 1024;
const DEEPEST = 100;

export class WorkbookRefused extends Error {
  readonly fault: WorkbookFault;

  constructor(fault: WorkbookFault) {
    super(fault);
    this.fault = fault;
  }
}

export type Part = readonly Uint8Array[];

/** A part's path in the one spelling that parts are looked up by. A relative `target` starts at the part `from`. */
export const resolvePath = (target: string, from = '/'): string =>
  new URL(target, `file://${from}`).pathname.toLowerCase();

/** Some web applications send a line break or a piece of their page after the file. */
function withoutTrailingBytes(zip: Buffer): Buffer {
  const end = zip.lastIndexOf(END.mark, -END.length, 'latin1') + END.length;
  return zip.subarray(0, end + zip.readUInt16LE(end - 2));
}

/** Unzips the XML parts that the archive's central directory lists, by path. */
export async function unzipParts({ buffer, byteOffset, length }: Uint8Array): Promise<ReadonlyMap<string, Part>> {
  const archive = await fromBufferPromise(withoutTrailingBytes(Buffer.from(buffer, byteOffset, length)));
  if (archive.entryCount > MAX_PARTS) throw new WorkbookRefused('too-large');
  const parts = new Map<string, Part>();
  let packed = 0;
  let unpacked = 0;
  for await (const entry of archive.eachEntry()) {
    if (!/\.(xml|rels)$/i.test(entry.fileName)) continue;
    if ((unpacked += entry.uncompressedSize) > MAX_UNPACKED) throw new WorkbookRefused('too-large');
    // Entries that share their bytes would have them unpacked again and again.
    if ((packed += entry.compressedSize) > length) throw new WorkbookRefused('unreadable');
    const stream = await archive.openReadStreamPromise(entry);
    parts.set(resolvePath(entry.fileName), await stream.toArray());
  }
  return parts;
}

/** Names come without their namespace prefix. */
export interface XmlListener {
  readonly open: (name: string, attribute: (name: string) => string | undefined, parent: string | undefined) => void;
  /** `text` is the element's own text, after its last child. */
  readonly close?: (name: string, text: string, parent: string | undefined) => void;
  /** Whether the rest of the part is of no interest. */
  readonly isDone?: () => boolean;
}

const withoutPrefix = (name: string): string => name.slice(name.indexOf(':') + 1);

/** saxen cuts a character reference to 16 bits, so the higher ones are decoded first. */
const decodeReferences = (text: string): string =>
  decode(
    text.replace(/&#(x[\da-f]+|\d+);/gi, (reference, digits: string) => {
      const code = Number(`0${digits}`);
      return code > 0xffff ? String.fromCodePoint(code) : reference;
    }),
  );

function findAttribute(attributes: Record<string, string>, name: string): string | undefined {
  const value = attributes[name] ?? Object.entries(attributes).find(([key]) => key.endsWith(`:${name}`))?.[1];
  return value === undefined ? undefined : decodeReferences(value);
}

/** Parses a part piece by piece, so that it is never in memory as one text or as a tree. */
export function parsePart(part: Part, { open, close, isDone }: XmlListener): void {
  const path: string[] = [];
  let text = '';
  let sinceElement = 0;
  const parser: Parser = new Parser()
    .on('openTag', (tag, attributes) => {
      open(withoutPrefix(tag), (name) => findAttribute(attributes(), name), path.at(-1));
      if (path.push(withoutPrefix(tag)) > DEEPEST) throw new WorkbookRefused('unreadable');
      text = '';
      sinceElement = 0;
    })
    .on('text', (more) => (text += decodeReferences(more)))
    .on('cdata', (more) => (text += more))
    .on('closeTag', () => {
      close?.(path.at(-1) ?? '', text, path.at(-2));
      path.pop();
      text = '';
      if (isDone?.()) parser.stop();
    });
  const decoder = new TextDecoder();
  for (const piece of part) {
    for (let from = 0; from < piece.length; from += XML_PIECE) {
      const bytes = piece.subarray(from, from + XML_PIECE);
      if ((sinceElement += bytes.length) > MAX_ELEMENT_BYTES) throw new WorkbookRefused('too-large');
      parser.write(decoder.decode(bytes, { stream: true }));
      if (isDone?.()) return;
    }
  }
  parser.end();
}

/** XML allows two spellings. Excel writes `1`, and LibreOffice `true`. */
export const isTrue = (flag: string | undefined): boolean => flag === '1' || flag === 'true';

/** Restores characters that a workbook stores as `_x000D_`. */
export const unescapeText = (text: string): string =>
  text.replace(/_x([\da-f]{4})_/gi, (_, code: string) => String.fromCharCode(Number.parseInt(code, 16)));
