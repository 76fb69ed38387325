// Finds the latest rows that contain certain words, without reading every match.
// FTS5 reads all the matches of a prefix before it returns the first, but reads those of a whole token one by one. So
// each prefix is first expanded into the tokens that the index holds.
import type { DatabaseSync, StatementSync } from 'node:sqlite';
import { quoteIdentifier, type TextLayout } from './layout.ts';
import { createPhraseLister, isVaguePrefix, toPrefixPhrase } from './tokens.ts';

const MAX_TOKENS_PER_PREFIX = 24;
/** The index also holds the texts that rows once had. A search gives up after this many documents. */
const MAX_DOCUMENTS = 5_000;

type Document = { readonly doc: number; readonly _from: number };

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
      `SELECT _id FROM (SELECT rowid AS doc FROM ${index} WHERE ${index} MATCH ? AND rowid <= CAST(? AS INTEGER) ORDER BY rowid DESC LIMIT ${MAX_DOCUMENTS}) ` +
        `CROSS JOIN ${versions} USING (doc) WHERE _to IS NULL OR _to > ? LIMIT ?`,
    );
  }

  /**
   * Returns a list of up to `checked` row ids for each word, the latest first. The caller keeps `limit` of each. If it
   * may have to cut them all, there is one more list, of the rows that contain every word.
   */
  findIds(
    words: readonly (readonly string[])[],
    names: ReadonlyMap<string, string> | undefined,
    position: number,
    { limit, checked }: { readonly limit: number; readonly checked: number },
  ): number[][] {
    const newest = this.lastDocument.get() as Document | undefined;
    if (!newest) return [];
    const last = this.lastDocumentAt(position, newest);
    if (last === 0) return [];
    const phrasesOf = createPhraseLister(names, (prefix) => this.expand(prefix, newest.doc));
    const queries = words.map((spellings) => [...new Set(spellings.flatMap(phrasesOf))].join(' OR ')).filter(Boolean);
    const find = (query: string): number[] =>
      this.matches.all(query, last, position, checked).map(({ _id }) => _id as number);
    const lists = queries.map(find);
    if (lists.length > 1 && lists.every(({ length }) => length >= limit))
      lists.push(find(queries.map((query) => `(${query})`).join(' AND ')));
    return lists;
  }

  /**
   * If a prefix starts too many tokens, a vague one matches only itself. Any other is left to FTS5 while the index is
   * small enough to be read whole. After that it matches only its first tokens, of which the whole word is the first.
   */
  private expand(prefix: string, documents: number): string[] {
    const phrases: string[] = [];
    for (let from = prefix; phrases.length <= MAX_TOKENS_PER_PREFIX;) {
      const token = this.nextToken.get(from)?.['term'] as string | undefined;
      if (!token?.startsWith(prefix)) return phrases;
      phrases.push(`"${token}"`);
      from = `${token} `;
    }
    if (isVaguePrefix(prefix)) return [`"${prefix}"`];
    return documents <= MAX_DOCUMENTS ? [toPrefixPhrase(prefix)] : phrases;
  }

  /** Documents are numbered from 1 in the order of the log. Returns 0 if there was none yet. */
  private lastDocumentAt(position: number, newest: Document): number {
    if (newest._from <= position) return newest.doc;
    let low = 0;
    let high = newest.doc;
    while (high - low > 1) {
      const middle = (low + high) >>> 1;
      if ((this.writtenAt.get(middle) as { _from: number })._from <= position) low = middle;
      else high = middle;
    }
    return low;
  }
}
