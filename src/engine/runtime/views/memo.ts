// A value that a query has worked out at some cost, and that a projection could not keep up to date. It lies beside its
// view's file, so it outlasts a restart and goes with a rebuild. It is a cache: the query must work without it.
import { readFile, writeFile } from 'node:fs/promises';
import { promisify } from 'node:util';
import { deserialize, serialize } from 'node:v8';
import { gunzip, gzip } from 'node:zlib';
import { errorCodeOf, VERSION } from '#kernel';

export const MEMO_SUFFIX = '-memo';

interface Kept {
  readonly stamp: string;
  readonly value: unknown;
}

/** A missing, torn or damaged file, or a full disk, only costs time. Any other error is a bug. */
function ignoreFileError(error: unknown): undefined {
  if (!errorCodeOf(error)) throw error;
}

export class Memo {
  private readonly path: string;
  private kept: Promise<Kept | undefined> | undefined;

  constructor(viewFile: string) {
    this.path = viewFile + MEMO_SUFFIX;
  }

  /** Undefined unless this release kept it under the same stamp. Instances of classes can come back as plain objects. */
  async recall<T>(stamp: string): Promise<T | undefined> {
    const kept = await (this.kept ??= this.read().catch(ignoreFileError));
    return kept?.stamp === `${VERSION} ${stamp}` ? (kept.value as T) : undefined;
  }

  /** Let one call finish before the next. @param stamp Names all that the value depends on, apart from the log. */
  async keep(stamp: string, value: unknown): Promise<void> {
    const kept = { stamp: `${VERSION} ${stamp}`, value };
    this.kept = Promise.resolve(kept);
    // gzip's checksum detects a torn write.
    const content = await promisify(gzip)(serialize(kept), { level: 1 });
    await writeFile(this.path, content, { mode: 0o600 }).catch(ignoreFileError);
  }

  private async read(): Promise<Kept> {
    return deserialize(await promisify(gunzip)(await readFile(this.path))) as Kept;
  }
}

export const MEMO = Symbol('memo');

/** The memo of the view that these tables belong to. */
export const memoOf = (tables: object): Memo => (tables as { [MEMO]: () => Memo })[MEMO]();
