// Writes .xlsx files in a worker thread.
import { runWorkbookThread } from './thread.ts';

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
  /** A string is always text, never a formula. */
  readonly rows: readonly (readonly (string | number | Date | null)[])[];
}

export const writeWorkbook = async (sheet: Worksheet): Promise<Buffer> =>
  Buffer.from(await runWorkbookThread<Uint8Array>('write', { workerData: sheet }));
