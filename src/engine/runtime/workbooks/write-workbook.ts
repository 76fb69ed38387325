// Writes an .xlsx file page by page (ECMA-376). The libraries that can format several sheets hold all cells in memory,
// which takes more than the whole service may at 100,000 rows.
import { buffer } from 'node:stream/consumers';
import { streamZip, type ZippedFile } from '../zip.ts';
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
}

const PACKAGE = 'http://schemas.openxmlformats.org/package/2006';
const RELATIONSHIPS = 'http://schemas.openxmlformats.org/officeDocument/2006/relationships';
const PART_TYPE = 'application/vnd.openxmlformats-officedocument.spreadsheetml';
const FROZEN_HEADINGS =
  '<sheetViews><sheetView workbookViewId="0"><pane ySplit="1" topLeftCell="A2" activePane="bottomLeft" state="frozen"/></sheetView></sheetViews>';
const A4_LANDSCAPE =
  '<pageMargins left="0.7" right="0.7" top="0.75" bottom="0.75" header="0.3" footer="0.3"/><pageSetup paperSize="9" orientation="landscape"/>';
/** Excel calls a file damaged if a sheet has any other name. */
const SHEET_NAME = /^[^[\]/\\:*?]{1,31}$/;
const DAY = 86_400_000;
/** Spreadsheets count days, and this is 1 January 1970. */
const EPOCH = 25_569;

/** `A` to `Z`, then `AA`. */
const columnName = (index: number): string =>
  (index < 26 ? '' : columnName(Math.floor(index / 26) - 1)) + String.fromCharCode(65 + (index % 26));

async function* writeSheet({ columns, pages }: Worksheet, strings: SharedStrings, styles: Styles) {
  let line = 0;
  function writeRow(cells: SheetRow['cells'], styleAt: (index: number) => CellStyle): string {
    line += 1;
    const written = cells.map((value, index) => {
      if (value === null) return '';
      const start = `<c r="${columnName(index)}${line}" s="${styles.numberOf(styleAt(index))}"`;
      if (typeof value === 'string') return `${start} t="s"><v>${strings.numberOf(value)}</v></c>`;
      return `${start}><v>${value instanceof Date ? value.getTime() / DAY + EPOCH : value}</v></c>`;
    });
    return `<row r="${line}">${written.join('')}</row>`;
  }
  const writeData = ({ cells, style }: SheetRow): string =>
    writeRow(cells, (index) => ({
      // Text may stand in a column of dates, such as a note below the table.
      format: typeof cells[index] === 'string' ? '@' : (columns[index]?.format ?? style?.format),
      isBold: style?.isBold,
    }));

  const widths = columns.map(({ width }, n) => `<col min="${n + 1}" max="${n + 1}" width="${width}" customWidth="1"/>`);
  yield `${XML}<worksheet xmlns="${SPREADSHEET}">${FROZEN_HEADINGS}`;
  if (widths.length > 0) yield `<cols>${widths.join('')}</cols>`;
  const headings = columns.map(({ heading }) => heading);
  yield `<sheetData>${writeRow(headings, (index) => ({ isBold: true, align: columns[index]?.align }))}`;
  for await (const rows of pages) yield rows.map(writeData).join('');
  yield `</sheetData>${A4_LANDSCAPE}</worksheet>`;
}

function writeSheetList(sheets: readonly Worksheet[]): string {
  const listed = sheets.map(({ title }, index) => {
    if (!SHEET_NAME.test(title)) throw new Error(`a sheet cannot be named ${title}`);
    return `<sheet name="${toXmlText(title)}" sheetId="${index + 1}" r:id="rId${index + 1}"/>`;
  });
  return `${XML}<workbook xmlns="${SPREADSHEET}" xmlns:r="${RELATIONSHIPS}"><bookViews><workbookView/></bookViews><sheets>${listed.join('')}</sheets></workbook>`;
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
