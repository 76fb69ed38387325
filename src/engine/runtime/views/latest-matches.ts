// Finds the latest rows that contain certain words, without reading every match.
// FTS5 reads all the matches of a prefix before it returns the first, but reads those of a whole token one by one. So
// each prefix is first expanded into the tokens that the index holds.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { quoteIdentifier, type TextLayout } from './layout.ts';
import { createPhraseLister, isVaguePrefix, toPrefixPhrase } from './tokens.ts';

const MOST_TOKENS_PER_PREFIX = 24;
/** The index also holds the texts that rows once had. A search gives up after this many documents. */
const MOST_DOCUMENTS = 5_000;

export class LatestMatches {
  private readonly nextToken: StatementSync;
  private readonly lastDocument: StatementSync;
  private readonly writtenAt: StatementSync;
  private readonly matches: StatementSync;

  constructor(db: DatabaseSync, { at }: TextLayout) {
    const [index, versions, tokens] = [at, `${at}~versions`, `${at}~tokens`].map(quoteIdentifier);
    db.exec(`CREATE VIRTUAL TABLE IF NOT EXISTS temp.${tokens} USING fts5vocab (main, ${index}, instance)`);
    this.nextToken = db.prepare(`SELECT term FROM temp.${tokens} WHERE term >= ? LIMIT 1`);
    this.lastDocument = db.prepare(`SELECT doc, _from FROM ${versions} ORDER BY doc DESC LIMIT 1`);
    this.writtenAt = db.prepare(`SELECT _from FROM ${versions} WHERE doc = ?`);
    this.matches = db.prepare(
      `SELECT _id FROM (SELECT rowid AS doc FROM ${index} WHERE ${index} MATCH ? AND rowid <= CAST(? AS INTEGER) ORDER BY rowid DESC LIMIT ${MOST_DOCUMENTS}) ` +
        `CROSS JOIN ${versions} USING (doc) WHERE _to IS NULL OR _to > ? LIMIT ?`,
    );
  }

  /**
   * Returns a list of up to `limit` row ids for each word, the latest first. If none of those lists is complete, there
   * is one more, of the rows that contain every word.
   */
  findIds(
    words: readonly (readonly string[])[],
    names: ReadonlyMap<string, string> | undefined,
    position: number,
    limit: number,
  ): number[][] {
    const last = this.lastDocumentAt(position);
    if (last === 0) return [];
    const phrasesOf = createPhraseLister(names, (prefix) => this.expand(prefix));
    const queries = words.map((spellings) => spellings.flatMap(phrasesOf).join(' OR ')).filter(Boolean);
    const find = (query: string): number[] =>
      this.matches.all(query, last, position, limit).map(({ _id }) => _id as number);
    const lists = queries.map(find);
    if (lists.length > 1 && lists.every(({ length }) => length === limit))
      lists.push(find(queries.map((query) => `(${query})`).join(' AND ')));
    return lists;
  }

  /** If a prefix starts too many tokens, a vague one matches only itself, and any other is left to FTS5. */
  private expand(prefix: string): string[] {
    const phrases: string[] = [];
    for (let from = prefix; phrases.length <= MOST_TOKENS_PER_PREFIX;) {
      const token = this.nextToken.get(from)?.['term'] as string | undefined;
      if (!token?.startsWith(prefix)) return phrases;
      phrases.push(`"${token}"`);
      from = `${token} `;
    }
    return [isVaguePrefix(prefix) ? `"${prefix}"` : toPrefixPhrase(prefix)];
  }

  /** Documents are numbered from 1 in the order of the log. Returns 0 if there was none yet. */
  private lastDocumentAt(position: number): number {
    const last = this.lastDocument.get() as { doc: number; _from: number } | undefined;
    if (!last || last._from <= position) return last?.doc ?? 0;
    let [low, high] = [0, last.doc];
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((this.writtenAt.get(middle) as { _from: number })._from <= position) low = middle;
      else high = middle;
    }
    return low;
  }
}
