// Writes an .xlsx file page by page (ECMA-376). The libraries that can format several sheets hold all cells in memory,
// which takes more than the whole service may at 100,000 rows.
import { buffer } from 'node:stream/consumers';
import { streamZip, type ZippedFile } from '../zip.ts';
import { FIT_TO_PAGE, writePrintSetup, writeRepeatedHeadings } from './print-setup.ts';
import { writeRowHeight } from './row-height.ts';
import { toXmlText, SharedStrings, SPREADSHEET, Styles, XML, type CellStyle } from './shared-parts.ts';

export interface RowStyle {
  readonly isBold?: boolean;
  /** Excel's format for those of the row's numbers whose column has none. */
  readonly format?: string;
}

export interface SheetRow {
  /** A string is always text, never a formula. */
  readonly cells: readonly (string | number | Date | null)[];
  readonly style?: RowStyle | undefined;
  /** Excel's formats for single cells. They come before those of the column and the row. */
  readonly formats?: readonly (string | undefined)[];
}

export interface Worksheet {
  /** The sheet's name, at most 31 characters long. */
  readonly title: string;
  readonly columns: readonly {
    readonly heading: string;
    readonly align: 'left' | 'right';
    /** The column's width, in characters. */
    readonly width: number;
    /** Excel's number format. Dates need one. */
    readonly format: string | undefined;
  }[];
  readonly pages: AsyncIterable<readonly SheetRow[]>;
  /** Paragraphs below the table, each across all its columns. */
  readonly notes: readonly string[];
  /** Printed at the top of every page. */
  readonly caption: string;
}

const PACKAGE = 'http://schemas.openxmlformats.org/package/2006';
const RELATIONSHIPS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const PART_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
const FROZEN_HEADINGS =
  '<sheetViews><sheetView workbookViewId="0"><pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>';
/** Excel calls a file damaged if a sheet has any other name. */
const SHEET_NAME = /^[^[\]/\\:*?]{1,31}$/;
const DAY = 86_400_000;
/** Spreadsheets count days, and this is 1 January 1970. */
const EPOCH = 25_569;

/** `A` to `Z`, then `AA`. */
const columnName = (index: number): string =>
  (index < 26 ? '' : columnName(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));

async function* writeSheet({ columns, pages, notes, caption }: Worksheet, strings: SharedStrings, styles: Styles) {
  const widths = columns.map(({ width }) => width);
  const across = widths.reduce((sum, width) => sum + width, 0);
  let line = 0;
  function writeRow(cells: SheetRow['cells'], styleAt: (index: number) => CellStyle, room = widths): string {
    line += 1;
    const written = cells.map((value, index) => {
      if (value === null) return '';
      const start = `<c r="${columnName(index)}${line}" s="${styles.numberOf(styleAt(index))}"`;
      if (typeof value === 'string') return `${start} t="s"><v>${strings.numberOf(value)}</v></c>`;
      return `${start}><v>${value instanceof Date ? value.getTime() / DAY + EPOCH : value}</v></c>`;
    });
    return `<row r="${line}"${writeRowHeight(cells, room)}>${written.join('')}</row>`;
  }
  const writeData = ({ cells, style, formats }: SheetRow): string =>
    writeRow(cells, (index) => ({
      // Text may stand in a column of dates, such as the name of a total.
      format: typeof cells[index] === 'string' ? '@' : (formats?.[index] ?? columns[index]?.format ?? style?.format),
      isBold: style?.isBold,
      align: typeof cells[index] === 'string' ? 'left' : undefined,
    }));
  const merged: string[] = [];
  function writeNote(note: string): string {
    const row = writeRow([note], () => ({ format: '@', align: 'left' }), [across]);
    if (columns.length > 1) merged.push(`<mergeCell ref="A${line}:${columnName(columns.length - 1)}${line}"/>`);
    return row;
  }

  const cols = widths.map((width, n) => `<col min="${n + 1}" max="${n + 1}" width="${width}" customWidth="1"/>`);
  yield `${XML}<worksheet xmlns="${SPREADSHEET}">${FIT_TO_PAGE}${FROZEN_HEADINGS}`;
  if (cols.length > 0) yield `<cols>${cols.join('')}</cols>`;
  const headings = columns.map(({ heading }) => heading);
  yield `<sheetData>${writeRow(headings, (index) => ({ isBold: true, align: columns[index]?.align }))}`;
  for await (const rows of pages) yield rows.map(writeData).join('');
  if (notes.length > 0) yield writeData({ cells: [] }) + notes.map(writeNote).join('');
  yield '</sheetData>';
  if (merged.length > 0) yield `<mergeCells>${merged.join('')}</mergeCells>`;
  yield `${writePrintSetup(caption, across)}</worksheet>`;
}

function writeSheetList(sheets: readonly Worksheet[]): string {
  const listed = sheets.map(({ title }, index) => {
    if (!SHEET_NAME.test(title)) throw new Error(`a sheet cannot be named ${title}`);
    return `<sheet name="${toXmlText(title)}" sheetId="${index + 1}" r:id="rId${index + 1}"/>`;
  });
  const headings = writeRepeatedHeadings(sheets.map(({ title }) => title));
  return `${XML}<workbook xmlns="${SPREADSHEET}" xmlns:r="${RELATIONSHIPS}"><bookViews><workbookView/></bookViews><sheets>${listed.join('')}</sheets>${headings}</workbook>`;
}

/** A file below `xl/`. */
interface Part extends ZippedFile {
  readonly type: string;
}

function writeRelationships(parts: readonly Omit<Part, 'content'>[]): string {
  const listed = parts.map(
    ({ type, path }, index) => `<Relationship Id="rId${index + 1}" Type="${RELATIONSHIPS}/${type}" Target="${path}"/>`,
  );
  return `${XML}<Relationships xmlns="${PACKAGE}/relationships">${listed.join('')}</Relationships>`;
}

function writeContentTypes(parts: readonly Part[]): string {
  const listed = [{ path: 'workbook.xml', type: 'sheet.main' }, ...parts].map(
    ({ type, path }) => `<Override PartName="/xl/${path}" ContentType="${PART_TYPE}.${type}+xml"/>`,
  );
  const defaults =
    '<Default Extension="xml" ContentType="application/xml"/><Default Extension="rels" ContentType="application/vnd.openxmlformats-package.relationships+xml"/>';
  return `${XML}<Types xmlns="${PACKAGE}/content-types">${defaults}${listed.join('')}</Types>`;
}

export function writeWorkbook(sheets: readonly Worksheet[]): Promise<Buffer> {
  const strings = new SharedStrings();
  const styles = new Styles();
  // The sheets come first: they fill the other two, and are referred to by their place in this list.
  const parts: Part[] = [
    ...sheets.map((sheet, index) => ({
      type: 'worksheet',
      path: `worksheets/sheet${index + 1}.xml`,
      content: writeSheet(sheet, strings, styles),
    })),
    { type: 'sharedStrings', path: 'sharedStrings.xml', content: strings.write() },
    { type: 'styles', path: 'styles.xml', content: styles.write() },
  ];
  return buffer(
    streamZip([
      { path: '[Content_Types].xml', content: [writeContentTypes(parts)] },
      { path: '_rels/.rels', content: [writeRelationships([{ type: 'officeDocument', path: 'xl/workbook.xml' }])] },
      { path: 'xl/workbook.xml', content: [writeSheetList(sheets)] },
      { path: 'xl/_rels/workbook.xml.rels', content: [writeRelationships(parts)] },
      ...parts.map(({ path, content }) => ({ path: `xl/${path}`, content })),
    ]),
  );
}
