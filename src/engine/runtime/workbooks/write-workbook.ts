// Writes .xlsx files in a worker thread.
import { runWorkbookThread } from './thread.ts';

export interface RowStyle {
  readonly isBold?: boolean;
  /** Excel's format for those of the row's numbers whose column has none. */
  readonly format?: string;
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
  /** A string is always text, never a formula. */
  readonly rows: readonly (readonly (string | number | Date | null)[])[];
  /** By the row's index. */
  readonly rowStyles?: ReadonlyMap<number, RowStyle>;
}

export const writeWorkbook = async (...sheets: readonly Worksheet[]): Promise<Buffer> =>
  Buffer.from(await runWorkbookThread<Uint8Array>('write', { workerData: { sheets } }));
