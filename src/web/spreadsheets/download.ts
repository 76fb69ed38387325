// Exports a list as a file: a workbook for people, or a CSV file with stable columns for programs.
import { heapsView, materialCustodyView } from '#custody';
import { protocolStatusView } from '#governance';
import type { SheetFile, WholeList } from '#http';
import { withMaterialsNamed } from '#custody/ledger/pages/sheet.ts';
import type { Visit } from '../visit.ts';
import { wordsIn, type Words } from '../words/index.ts';
import { Columns, type Row } from './columns.ts';
import { COMMUNITY_LISTS } from './community.lists.ts';
import { toCsv } from './csv.ts';
import { CUSTODY_LISTS } from './custody.lists.ts';
import { blankValueFor, columnsForPeople, nestedColumns, type ListSheet, type ListSheets } from './list.ts';
import { buildWorkbook } from './workbook.ts';

const LISTS: ListSheets = { ...CUSTODY_LISTS, ...COMMUNITY_LISTS };

export const sheetFor = (route: string): ListSheet => LISTS[route] ?? {};

async function createColumnBuilder(visit: Visit, { rows, schema }: WholeList, headings: Words): Promise<Columns> {
  const [custody, heaps, governance] = await Promise.all([
    visit.read(materialCustodyView),
    visit.read(heapsView),
    visit.read(protocolStatusView),
  ]);
  const shapes = rows.length === 0 && schema ? [blankValueFor(schema) as Row] : rows;
  return new Columns(visit, { custody, heaps, governance }, shapes, headings);
}

export async function asWorkbook(visit: Visit, list: WholeList): Promise<SheetFile> {
  const sheet = sheetFor(list.route);
  const title = visit.words.spreadsheets.titles[sheet.title ?? 'list'];
  const columns = columnsForPeople(await createColumnBuilder(visit, list, visit.words), sheet);
  const day = visit.say.local(visit.now).slice(0, 10);
  return { name: `${title} ${day}`, content: await buildWorkbook(visit, title, columns, list.rows) };
}

/** CSV headings are always in English. */
export async function asCsv(visit: Visit, list: WholeList): Promise<SheetFile> {
  const sheet = sheetFor(list.route);
  const make = await createColumnBuilder(visit, list, wordsIn('en'));
  const parts = sheet.rowsIn
    ? { plain: [], columns: columnsForPeople(make, sheet) }
    : { plain: withMaterialsNamed(visit, make.lookups, make.rows), columns: nestedColumns(make, sheet) };
  return { content: toCsv(visit, list.rows, parts) };
}
