// The XML parts inside an .xlsx file, unpacked and parsed within limits.
import { Unzip, UnzipInflate } from 'fflate';
import { decode, Parser } from 'saxen';
import type { WorkbookFault } from './read-workbook.ts';

const MOST_UNPACKED = 64 * 1024 * 1024;
const MOST_PARTS = 10_000;
/** How many compressed bytes to unzip at a time. They can expand to 4 MiB at most. */
const ZIPPED_PIECE = 4 * 1024;
const XML_PIECE = 64 * 1024;
/** The most bytes from one element to the next. */
const LONGEST_ELEMENT = 1024 * 1024;
const DEEPEST = 100;

export class WorkbookRefused extends Error {
  readonly fault: WorkbookFault;

  constructor(fault: WorkbookFault) {
    super(fault);
    this.fault = fault;
  }
}

export type Part = readonly Uint8Array[];

/** Unzips the XML parts, by path. It counts the bytes as it unpacks them, because an archive can lie about its sizes. */
export function unzipParts(bytes: Uint8Array): ReadonlyMap<string, Part> {
  const parts = new Map<string, Uint8Array[]>();
  let [count, size] = [0, 0];
  const archive = new Unzip((part) => {
    count += 1;
    if (!/\.xml(\.rels)?$/.test(part.name)) return;
    const pieces: Uint8Array[] = [];
    parts.set(part.name, pieces);
    part.ondata = (error, piece) => {
      if (error) throw error;
      size += piece.length;
      if (piece.length > 0) pieces.push(piece);
    };
    part.start();
  });
  archive.register(UnzipInflate);
  for (let from = 0; from < bytes.length; from += ZIPPED_PIECE) {
    archive.push(bytes.subarray(from, from + ZIPPED_PIECE), from + ZIPPED_PIECE >= bytes.length);
    if (size > MOST_UNPACKED || count > MOST_PARTS) throw new WorkbookRefused('too-large');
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

function findAttribute(attributes: Record<string, string>, name: string): string | undefined {
  const value = attributes[name] ?? Object.entries(attributes).find(([key]) => key.endsWith(`:${name}`))?.[1];
  return value === undefined ? undefined : decode(value);
}

/** Parses a part piece by piece, so that it is never in memory as one text or as a tree. */
export function parsePart(part: Part, { open, close, isDone }: XmlListener): void {
  const path: string[] = [];
  let [text, sinceElement] = ['', 0];
  const parser: Parser = new Parser()
    .on('openTag', (tag, attributes) => {
      open(withoutPrefix(tag), (name) => findAttribute(attributes(), name), path.at(-1));
      if (path.push(withoutPrefix(tag)) > DEEPEST) throw new WorkbookRefused('unreadable');
      text = '';
      sinceElement = 0;
    })
    .on('text', (more) => (text += decode(more)))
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
      if ((sinceElement += bytes.length) > LONGEST_ELEMENT) throw new WorkbookRefused('too-large');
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
