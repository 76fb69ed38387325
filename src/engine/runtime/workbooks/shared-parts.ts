// The texts and styles of a workbook that is being written. Its cells refer to them by number.
import { escapeXml } from '#kernel';

export const XML = '<?xml version="1.0" encoding="UTF-8" standalone="yes"?>';
export const SPREADSHEET = 'http://schemas.openxmlformats.org/spreadsheetml/2006/main';

/** What XML cannot hold, or advises against. */
const NOT_IN_XML = /[[\p{Cc}\p{Cs}\p{Noncharacter_Code_Point}]--[\t\n\r]]/gv;

export const toXmlText = (text: string): string => escapeXml(text.replace(NOT_IN_XML, '')).replaceAll('"', '&quot;');

/** A word processor's soft line break and page break, and an older system's line end. XML cannot hold them. */
const OTHER_BREAKS = /\r\n?|[\v\f\u0085]/g;
/** Excel's limit for one cell. Further lines are joined by spaces. */
const MAX_LINE_BREAKS = 253;

function toCellText(text: string): string {
  let breaks = 0;
  const lines = text.replace(OTHER_BREAKS, '\n').replaceAll('\n', () => (++breaks > MAX_LINE_BREAKS ? ' ' : '\n'));
  // In a workbook `_x1200_` stands for one character, so a text that looks like that has its underscore escaped.
  return toXmlText(lines).replace(/_(?=x[\da-f]{4}_)/gi, '_x005F_');
}

/** Numbers texts in the order of their first use. */
function numberIn(numbers: Map<string, number>, text: string): number {
  const number = numbers.get(text) ?? numbers.size;
  if (number === numbers.size) numbers.set(text, number);
  return number;
}

/** In characters. */
const PIECE = 64 * 1024;

/** Cells could hold their texts themselves, but some viewers then show them empty. */
export class SharedStrings {
  private readonly texts = new Map<string, number>();

  numberOf = (text: string): number => numberIn(this.texts, text);

  *write(): Generator<string> {
    let piece = `${XML}<sst xmlns="${SPREADSHEET}">`;
    for (const text of this.texts.keys()) {
      piece += `<si><t xml:space="preserve">${toCellText(text)}</t></si>`;
      if (piece.length < PIECE) continue;
      yield piece;
      piece = '';
    }
    yield `${piece}</sst>`;
  }
}

export interface CellStyle {
  /** Excel's number format. */
  readonly format?: string | undefined;
  readonly isBold?: boolean | undefined;
  readonly align?: 'left' | 'right' | undefined;
}

/** Lower numbers belong to Excel's built-in formats. */
const FIRST_FORMAT = 164;
const FONT = '<sz val="11"/><name val="Calibri"/>';
/** Excel requires these two fills, and a border. */
const PLAIN =
  '<fills count="2"><fill><patternFill patternType="none"/></fill><fill><patternFill patternType="gray125"/></fill></fills>' +
  '<borders count="1"><border><left/><right/><top/><bottom/><diagonal/></border></borders>';

export class Styles {
  private readonly formats = new Map<string, number>();
  private readonly numbers = new Map<string, number>();
  private readonly written: string[] = [];

  constructor() {
    // The first style is that of all empty cells.
    this.numberOf({});
  }

  numberOf({ format, isBold = false, align }: CellStyle): number {
    const formatId = format === undefined ? 0 : FIRST_FORMAT + numberIn(this.formats, format);
    const number = numberIn(this.numbers, `${formatId} ${isBold} ${align}`);
    // The indent keeps a text apart from the number before it.
    this.written[number] ??=
      `<xf numFmtId="${formatId}" fontId="${Number(isBold)}" applyNumberFormat="1" applyFont="1" applyAlignment="1">` +
      `<alignment horizontal="${align ?? 'general'}" indent="${Number(align === 'left')}" vertical="top" wrapText="1"/></xf>`;
    return number;
  }

  *write(): Generator<string> {
    const formats = [...this.formats].map(
      ([format, number]) => `<numFmt numFmtId="${FIRST_FORMAT + number}" formatCode="${toXmlText(format)}"/>`,
    );
    yield `${XML}<styleSheet xmlns="${SPREADSHEET}">`;
    if (formats.length > 0) yield `<numFmts count="${formats.length}">${formats.join('')}</numFmts>`;
    yield `<fonts count="2"><font>${FONT}</font><font><b/>${FONT}</font></fonts>${PLAIN}`;
    yield `<cellXfs count="${this.written.length}">${this.written.join('')}</cellXfs></styleSheet>`;
  }
}
