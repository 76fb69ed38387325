// Exports a list as a file: a workbook for people, or a CSV file with stable columns for programs.
import { correctionsView, heapsView, loansView, materialCustodyView, salesView } from '#custody';
import { pollsView, protocolStatusView, sessionsView, type CountedMinutes } from '#governance';
import type { SessionDocuments } from '#governance/sessions/documents.service.ts';
import { describeTermsOfVotes } from '#web/pages/governance/sessions/minutes/terms.ts';
import { compressFile, PROJECTIONS_PATH, type SheetFile, type WholeList } from '#http';
import { baseOfLanguage } from '#messages';
import { COUNCIL_LISTS } from './council.lists.ts';
import { DEFENCE_LISTS } from './defence.lists.ts';
import { isMaterialRow, withMaterialNamed } from './material-rows.ts';
import type { Visit, Words } from '#web/visit.ts';
import { wordsIn } from '../words.ts';
import { Columns, type Lookups, type Row } from './columns.ts';
import { COMMUNITY_LISTS } from './community.lists.ts';
import { writeCsv, type CsvParts } from './csv.ts';
import { CUSTODY_LISTS } from './custody.lists.ts';
import { FIGURE_LISTS } from './figures/lists.ts';
import {
  blankValueFor,
  chooseWorkbookColumns,
  quantityAndNestedColumns,
  type ListSheet,
  type ListSheets,
} from './list.ts';
import { MEETING_LISTS } from './meetings.lists.ts';
import { nameByPeriod, nameByToday, readAskedPeriod } from './naming.ts';
import { sampleRows } from './survey.ts';
import { buildWorkbook, type Workbook } from './workbook.ts';
import { SALES_LISTS } from './sales.lists.ts';

const LISTS: ListSheets = {
  ...CUSTODY_LISTS,
  ...SALES_LISTS,
  ...COMMUNITY_LISTS,
  ...MEETING_LISTS,
  ...COUNCIL_LISTS,
  ...DEFENCE_LISTS,
  ...FIGURE_LISTS,
};

export const findSheetSettings = (route: string): ListSheet =>
  LISTS[route] ?? (route.startsWith(PROJECTIONS_PATH) ? { isOwn: true } : {});

async function sampleList(visit: Visit, { pages, schema }: WholeList): Promise<Row[]> {
  const samples = await sampleRows(visit, pages);
  return samples.length === 0 && schema ? [blankValueFor(schema) as Row] : samples;
}

async function readMinutes(
  visit: Visit,
  list: WholeList,
  documents: SessionDocuments,
): Promise<Map<string, CountedMinutes>> {
  const minutes = new Map<string, CountedMinutes>();
  if (!findSheetSettings(list.route).needsMinutes) return minutes;
  for await (const page of list.pages) {
    const sessions = page.map(({ key }) => String(key));
    for (const one of await documents.readMinutes(sessions, visit.position, visit.viewer))
      minutes.set(one.text.session, { ...one, terms: await describeTermsOfVotes(visit, one) });
  }
  return minutes;
}

async function createColumnBuilder(
  visit: Visit,
  samples: readonly Row[],
  headings: Words,
  minutes: Lookups['minutes'] = new Map(),
): Promise<Columns> {
  const [custody, heaps, loans, corrections, sales, governance, sessions, polls] = await Promise.all([
    visit.read(materialCustodyView),
    visit.read(heapsView),
    visit.read(loansView),
    visit.read(correctionsView),
    visit.read(salesView),
    visit.read(protocolStatusView),
    visit.read(sessionsView),
    visit.read(pollsView),
  ]);
  const lookups = { custody, heaps, loans, corrections, sales, governance, sessions, polls, minutes };
  return new Columns(visit, lookups, samples, headings);
}

async function layOutList(make: Columns, { route, pages }: WholeList): Promise<Workbook> {
  const { visit } = make;
  const sheet = findSheetSettings(route);
  const title = visit.words.spreadsheets.titles[sheet.title ?? 'list'];
  const columns = [...(sheet.leading?.(make) ?? []), ...(await chooseWorkbookColumns(make, sheet))];
  const rows = (await sheet.order?.(make, pages)) ?? pages;
  const tables = [{ title, columns, rows, ...sheet.table?.(make) }, ...(sheet.moreTables?.(make) ?? [])];
  const period = readAskedPeriod(visit);
  return period || sheet.isHistory ? nameByPeriod(visit, title, tables, period) : nameByToday(visit, title, tables);
}

export async function exportAsWorkbook(visit: Visit, list: WholeList, documents: SessionDocuments): Promise<SheetFile> {
  const { workbook: layOut = layOutList, columns } = findSheetSettings(list.route);
  const samples = columns ? [] : await sampleList(visit, list);
  const minutes = await readMinutes(visit, list, documents);
  const { name, caption, tables } = await layOut(await createColumnBuilder(visit, samples, visit.words, minutes), list);
  return { name, content: await buildWorkbook(visit, tables, caption) };
}

async function choosePlainColumns(make: Columns, { route, pages }: WholeList): Promise<Required<CsvParts>['plain']> {
  if (findSheetSettings(route).isOwn || !make.samples.every(isMaterialRow))
    return { reshape: (row) => row, samples: make.samples };
  const reshape = (row: Row): Row => withMaterialNamed(make, row);
  // Reshaping empties a heap's ticket, so the list's own samples could lack the only rows that still have one.
  const samples = await sampleRows(make.visit, pages, reshape);
  return { reshape, samples: samples.length > 0 ? samples : make.samples.map(reshape) };
}

/** Exports the list as CSV. Programs read it, so its headings are English, and its cells are alike in every region. */
export async function exportAsCsv(reader: Visit, list: WholeList): Promise<SheetFile> {
  const visit = reader.inLanguage(baseOfLanguage(reader.say.language));
  const sheet = findSheetSettings(list.route);
  const make = await createColumnBuilder(visit, await sampleList(visit, list), wordsIn('en'));
  const parts =
    (sheet.rowsIn ?? sheet.workbook)
      ? { columns: await chooseWorkbookColumns(make, sheet) }
      : { plain: await choosePlainColumns(make, list), columns: quantityAndNestedColumns(make, sheet) };
  return {
    content: await compressFile(
      writeCsv(visit, list.pages, { ...parts, isOwn: sheet.isOwn, leading: sheet.leading?.(make) ?? [] }),
    ),
  };
}
