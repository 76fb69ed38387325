// Full-text search: finds the ids of the rows that contained certain words at a position.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { LRUCache } from 'lru-cache';
import { quoteIdentifier, type TextLayout } from './layout.ts';
import { buildMatchQuery } from './tokens.ts';

const REMEMBERED_BYTES = 16 * 1024 * 1024;
/** A cache entry's approximate overhead, in addition to its key and ids. */
const ENTRY_BYTES = 300;

export class TextReader {
  private readonly all: StatementSync;
  /** Results are cached because FTS5 computes every match on each query, which paging would otherwise repeat. */
  private readonly remembered = new LRUCache<string, Uint32Array>({ maxSize: REMEMBERED_BYTES });

  constructor(db: DatabaseSync, { at }: TextLayout) {
    this.all = db.prepare(
      `SELECT json_group_array(v._id) AS ids FROM ${quoteIdentifier(at)} CROSS JOIN ${quoteIdentifier(`${at}~versions`)} v ON v.doc = ${quoteIdentifier(at)}.rowid ` +
        `WHERE ${quoteIdentifier(at)} MATCH ? AND v._from <= ? AND (v._to IS NULL OR v._to > ?)`,
    );
  }

  /** The matching ids from `low` to `high`, in ascending order. */
  findIdsMatching(
    text: string,
    names: ReadonlyMap<string, string> | undefined,
    position: number,
    low: number,
    high: number,
  ): Uint32Array {
    const match = buildMatchQuery(text, names);
    const ids = match === undefined ? new Uint32Array() : this.findMatches(match, position);
    return ids.subarray(countBelow(ids, low), countBelow(ids, high + 1));
  }

  /** Results as of a position never change, so they are safe to cache. */
  private findMatches(match: string, position: number): Uint32Array {
    const key = `${position} ${match}`;
    const known = this.remembered.get(key);
    if (known) return known;
    const found = this.all.get(match, position, position) as { ids: string };
    const ids = Uint32Array.from(JSON.parse(found.ids) as number[]).toSorted();
    this.remembered.set(key, ids, { size: ids.byteLength + 2 * key.length + ENTRY_BYTES });
    return ids;
  }
}

function countBelow(ids: Uint32Array, id: number): number {
  let low = 0;
  let high = ids.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if ((ids[middle] as number) < id) low = middle + 1;
    else high = middle;
  }
  return low;
}
