// The thread that reads one .xlsx file. The libraries that do this load every cell of every sheet before they return the
// first, and do not say which rows are hidden.
import { parentPort, workerData } from 'node:worker_threads';
import { readContents } from './contents.ts';
import { unzipParts, WorkbookRefused } from './parts.ts';
import type { ReadSheet, SheetRequest } from './read-workbook.ts';
import { hasData, readSheetAsCsv } from './sheet-rows.ts';

async function readChosenSheet(request: SheetRequest): Promise<ReadSheet> {
  const contents = readContents(await unzipParts(request.bytes));
  const filled = contents.sheets.filter((sheet) => hasData(sheet, contents));
  if (filled.length === 0) return { csv: new Uint8Array(), hiddenRows: [] };
  const visible = filled.filter(({ isHidden }) => !isHidden);
  const only = visible.length === 1 ? visible[0] : undefined;
  const chosen = request.sheet === undefined ? only : filled.find(({ name }) => name === request.sheet);
  if (chosen) return readSheetAsCsv(chosen, contents, request);
  return visible.length === 0 ? { fault: 'hidden-sheet' } : { sheets: visible.map(({ name }) => name) };
}

async function answer(request: SheetRequest): Promise<ReadSheet> {
  try {
    return await readChosenSheet(request);
  } catch (error) {
    // A damaged archive or damaged XML makes the libraries throw errors of many kinds.
    return { fault: error instanceof WorkbookRefused ? error.fault : 'unreadable' };
  }
}

const read = await answer(workerData as SheetRequest);
parentPort?.postMessage(read, 'csv' in read && read.csv.buffer instanceof ArrayBuffer ? [read.csv.buffer] : []);
