// URL, label and paging functions that the ledger's pages share.
import type { CustodyTables } from '#custody';
import type { Page } from '#runtime';
import { defined } from '#kernel';
import { Pager } from '#web/kit/pager.tsx';
import type { Visit } from '#web/visit.ts';

/** The props that every ledger component needs. */
export interface LedgerProps {
  readonly visit: Visit;
  readonly custody: CustodyTables;
}

export function buildHref(visit: Visit, path: string, query: Readonly<Record<string, string | undefined>>): string {
  const text = new URLSearchParams(defined(query) as Record<string, string>).toString();
  return visit.to(text === '' ? path : `${path}?${text}`);
}

export const materialName = ({ material }: CustodyTables, code: string): string => material.get(code)?.name ?? code;

/** Returns the page of an in-memory list that the request's `cursor` points to. */
export function paginate<R>({ query }: Pick<Visit, 'query'>, rows: readonly R[], size: number): Page<R> {
  const start = Math.max(0, Math.trunc(Number(query['cursor'])) || 0);
  return { rows: rows.slice(start, start + size), ...(start + size < rows.length && { next: String(start + size) }) };
}

/** A pager whose link keeps all of the current URL's filters. */
export const LedgerPager = ({ visit, page }: { readonly visit: Visit; readonly page: Page<unknown> }) => (
  <Pager
    visit={visit}
    next={page.next}
    query={visit.query}
    label={visit.words.custody.ledger.next}
    class="foot no-print"
    button
  />
);
