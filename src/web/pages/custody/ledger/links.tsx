// URL, label and paging functions that the ledger's pages share.
import type { CustodyTables } from '#custody';
import type { Page } from '#runtime';
import { defined, INSTANT, type Day, type Instant } from '#kernel';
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

/** The list of what was entered after a log position, but changes the stock up to the end of a day. */
export const laterEntriesPath = (after: number, to: Day): string =>
  `/movements?measure=inStock&to=${to}&after=${after}`;

export function instantParamOf({ query }: Visit, name: string): Instant | undefined {
  const text = query[name] ?? '';
  return INSTANT.test(text) && !Number.isNaN(Date.parse(text)) ? text : undefined;
}

export function parseLaterFilter(visit: Visit) {
  const { after = '' } = visit.query;
  return {
    afterPosition: /^\d{1,15}$/.test(after) ? Number(after) : undefined,
    before: instantParamOf(visit, 'before'),
  };
}

export const materialName = ({ material }: CustodyTables, code: string): string => material.get(code)?.name ?? code;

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
