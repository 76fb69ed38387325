// Exports a list as a file: a workbook for people, or a CSV file with stable columns for programs.
import { heapsView, loansView, materialCustodyView } from '#custody';
import { protocolStatusView } from '#governance';
import type { SheetFile, WholeList } from '#http';
import { withMaterialsNamed } from '#custody/ledger/pages/sheet.ts';
import type { Visit } from '../visit.ts';
import { wordsIn, type Words } from '../words/index.ts';
import { Columns, type Row } from './columns.ts';
import { COMMUNITY_LISTS } from './community.lists.ts';
import { toCsv } from './csv.ts';
import { CUSTODY_LISTS } from './custody.lists.ts';
import { FIGURE_LISTS } from './figures/lists.ts';
import {
  blankValueFor,
  chooseWorkbookColumns,
  quantityAndNestedColumns,
  type ListSheet,
  type ListSheets,
} from './list.ts';
import { buildWorkbook, type Workbook } from './workbook.ts';

const LISTS: ListSheets = { ...CUSTODY_LISTS, ...COMMUNITY_LISTS, ...FIGURE_LISTS };

export const findSheetSettings = (route: string): ListSheet => LISTS[route] ?? {};

async function createColumnBuilder(visit: Visit, { rows, schema }: WholeList, headings: Words): Promise<Columns> {
  const [custody, heaps, loans, governance] = await Promise.all([
    visit.read(materialCustodyView),
    visit.read(heapsView),
    visit.read(loansView),
    visit.read(protocolStatusView),
  ]);
  const shapes = rows.length === 0 && schema ? [blankValueFor(schema) as Row] : rows;
  return new Columns(visit, { custody, heaps, loans, governance }, shapes, headings);
}

function layOutList(make: Columns, { route, rows }: WholeList): Workbook {
  const { words, say, now } = make.visit;
  const sheet = findSheetSettings(route);
  const title = words.spreadsheets.titles[sheet.title ?? 'list'];
  return {
    name: `${title} ${say.local(now).slice(0, 10)}`,
    tables: [{ title, columns: [...(sheet.leading?.(make) ?? []), ...chooseWorkbookColumns(make, sheet)], rows }],
  };
}

export async function exportAsWorkbook(visit: Visit, list: WholeList): Promise<SheetFile> {
  const { workbook: layOut = layOutList } = findSheetSettings(list.route);
  const { name, tables } = layOut(await createColumnBuilder(visit, list, visit.words), list);
  return { name, content: await buildWorkbook(visit, tables) };
}

/** Exports the list as CSV. The headings are always in English. */
export async function exportAsCsv(visit: Visit, list: WholeList): Promise<SheetFile> {
  const sheet = findSheetSettings(list.route);
  const make = await createColumnBuilder(visit, list, wordsIn('en'));
  const parts =
    (sheet.rowsIn ?? sheet.workbook)
      ? { plain: [], columns: chooseWorkbookColumns(make, sheet) }
      : { plain: withMaterialsNamed(visit, make.lookups, make.rows), columns: quantityAndNestedColumns(make, sheet) };
  return { content: toCsv(visit, list.rows, { ...parts, leading: sheet.leading?.(make) ?? [] }) };
}
