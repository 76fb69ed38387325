// Converts column values between their form in rows and their form in SQLite, and checks their types on writing.
import { instantOf } from '#kernel';
import type { Columns } from '../view.ts';

export type SqlValue = string | number | null;

/** Encodes and decodes one column. `encode` throws on a value of the wrong type, which is a bug in `project`. */
export interface ColumnCodec {
  readonly name: string;
  readonly encode: (value: unknown) => SqlValue;
  readonly decode: (value: SqlValue) => unknown;
}

type Encode = (value: unknown) => SqlValue | undefined;

/**
 * An encoder for each column type, which returns undefined for a value of the wrong type. Lone surrogates become
 * U+FFFD, as they would in the file, so that cached and stored rows are equal.
 */
const ENCODE: Record<string, Encode> = {
  text: (value) => (typeof value === 'string' ? value.toWellFormed() : undefined),
  integer: (value) => (Number.isSafeInteger(value) ? (value as number) + 0 : undefined),
  boolean: (value) => (typeof value === 'boolean' ? Number(value) : undefined),
  instant: (value) => {
    const ms = typeof value === 'string' ? Date.parse(value) : Number.NaN;
    return Number.isNaN(ms) ? undefined : ms;
  },
  json: (value) => JSON.stringify(value)?.toWellFormed(),
};

const unchanged = (value: SqlValue) => value;

const DECODE: Record<string, (value: SqlValue) => unknown> = {
  text: unchanged,
  integer: unchanged,
  boolean: (value) => value === 1,
  instant: (value) => instantOf(value as number),
  json: (value) => JSON.parse(value as string),
};

export const SQL_TYPE: Record<string, string> = {
  text: 'TEXT',
  integer: 'INTEGER',
  boolean: 'INTEGER',
  instant: 'INTEGER',
  json: 'TEXT',
};

export const baseTypeOf = (column: string): string => (column.endsWith('?') ? column.slice(0, -1) : column);

export function createColumnCodecs(table: string, columns: Columns): readonly ColumnCodec[] {
  return Object.entries(columns).map(([name, column]) => {
    const type = baseTypeOf(column);
    const nullable = column.endsWith('?');
    const encode = ENCODE[type];
    const decode = DECODE[type];
    if (!encode || !decode) throw new Error(`${table}.${name}: no column type ${column}`);
    return {
      name,
      encode: (value) => {
        if (value === null && nullable) return null;
        const encoded = encode(value);
        if (encoded === undefined) throw new TypeError(`${table}.${name} takes ${column}, not ${describeValue(value)}`);
        return encoded;
      },
      decode: (value) => (value === null ? null : decode(value)),
    };
  });
}

const describeValue = (value: unknown): string =>
  value === undefined || typeof value === 'number' ? String(value) : `${JSON.stringify(value)?.slice(0, 60)}`;

/** Returns the values in column order. @throws TypeError for a missing or extra column, or a value of the wrong type */
export function encodeRow(table: string, forms: readonly ColumnCodec[], row: object): SqlValue[] {
  const values: SqlValue[] = [];
  values.length = forms.length;
  let given = 0;
  for (let i = 0; i < forms.length; i++) {
    const form = forms[i] as ColumnCodec;
    values[i] = form.encode((row as Record<string, unknown>)[form.name]);
  }
  for (const _ in row) given++;
  if (given !== forms.length)
    throw new TypeError(
      `${table} has no column ${Object.keys(row).find((name) => !forms.some((form) => form.name === name))}`,
    );
  return values;
}

/** Builds a row from the values that start at `offset`. */
export function decodeRow(
  forms: readonly ColumnCodec[],
  values: readonly SqlValue[],
  offset: number,
): Record<string, unknown> {
  const row: Record<string, unknown> = {};
  for (let i = 0; i < forms.length; i++) {
    const form = forms[i] as ColumnCodec;
    row[form.name] = form.decode(values[offset + i] as SqlValue);
  }
  return row;
}

/** A 53-bit hash of a text, for indexes. Hashes can collide, so callers must still compare the texts. */
export function hash53(text: string): number {
  let a = 0xdeadbeef;
  let b = 0x41c6ce57;
  for (let i = 0; i < text.length; i++) {
    const code = text.charCodeAt(i);
    a = Math.imul(a ^ code, 2654435761);
    b = Math.imul(b ^ code, 1597334677);
  }
  a = Math.imul(a ^ (a >>> 16), 2246822507) ^ Math.imul(b ^ (b >>> 13), 3266489909);
  b = Math.imul(b ^ (b >>> 16), 2246822507) ^ Math.imul(a ^ (a >>> 13), 3266489909);
  return 4294967296 * (2097151 & b) + (a >>> 0);
}
