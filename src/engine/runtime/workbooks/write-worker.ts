// The thread that writes one .xlsx file.
import { parentPort, workerData } from 'node:worker_threads';
import write, { type Cell } from 'write-excel-file/node';
import type { Worksheet } from './write-workbook.ts';

/**
 * Works around a library bug: it looks texts up in a plain object, so a cell that says `constructor` corrupts the file.
 * Appending NUL avoids the clash, and the library strips the NUL again because XML cannot hold it.
 */
const escapeInheritedName = (text: string): string => (text in Object.prototype ? `${text}\0` : text);

function toSheet({ title, columns, rows, rowStyles }: Worksheet) {
  const headings = columns.map(({ heading, align }): Cell => ({ value: heading, fontWeight: 'bold', align }));
  const cells = rows.map((row, line) =>
    row.map((value, index): Cell => {
      if (value === null) return null;
      const style = rowStyles?.get(line);
      // Text may stand in a column of dates, such as a note below the table.
      const format = typeof value === 'string' ? '@' : (columns[index]?.format ?? style?.format);
      return {
        value: typeof value === 'string' ? escapeInheritedName(value) : value,
        ...(format !== undefined && { format }),
        ...(style?.isBold && { fontWeight: 'bold' }),
      };
    }),
  );
  return {
    data: [headings, ...cells],
    sheet: title,
    columns: columns.map(({ width }) => ({ width })),
    stickyRowsCount: 1,
    orientation: 'landscape' as const,
  };
}

const { sheets } = workerData as { readonly sheets: readonly Worksheet[] };
parentPort?.postMessage(await write(sheets.map(toSheet)).toBuffer(), []);
