// Chooses the page for an address under /docs.
import type { VNode } from 'preact';
import type { OpenApi } from '#engine/http/openapi';
import type { DocsPage } from '#http';
import { API_GROUPS } from '#reference';
import { EventsPage } from './events.page.tsx';
import { MAX_QUERY_LENGTH, renderPage, TITLES } from './frame.tsx';
import { GroupPage } from './group.page.tsx';
import { addressOf, readReference } from './reference.ts';
import { RefusalsPage } from './refusals.page.tsx';
import { MissingPage, SearchPage } from './search.page.tsx';
import { createSearch } from './search.ts';
import { SharedPage } from './shared.page.tsx';
import { StartHere } from './start/start.page.tsx';
import { TypesPage } from './types.page.tsx';

export function openPages(api: OpenApi): (name: string, query: string) => DocsPage {
  const reference = readReference(api);
  const pages: readonly { page: string; title: string; content: VNode }[] = [
    { page: '', title: TITLES[''], content: <StartHere reference={reference} /> },
    ...API_GROUPS.map((group) => ({
      page: group.page,
      title: group.name,
      content: <GroupPage group={group} reference={reference} />,
    })),
    { page: 'shared', title: TITLES.shared, content: <SharedPage reference={reference} /> },
    { page: 'types', title: TITLES.types, content: <TypesPage reference={reference} /> },
    { page: 'events', title: TITLES.events, content: <EventsPage reference={reference} /> },
    { page: 'refusals', title: TITLES.refusals, content: <RefusalsPage reference={reference} /> },
  ];
  const rendered = new Map<string, string>();
  let search: ReturnType<typeof createSearch> | undefined;

  function renderHits(page: string, title: string, Page: typeof SearchPage, typed: string): string {
    const query = typed.trim().slice(0, MAX_QUERY_LENGTH).toWellFormed();
    search ??= createSearch(reference);
    return renderPage({ page, title, query, content: <Page query={query} hits={search(query)} /> });
  }

  return (name, query) => {
    const page = name.replace(/\/$/, '');
    const known = pages.find((one) => one.page === page);
    if (known) {
      const html = rendered.get(page) ?? renderPage(known);
      rendered.set(page, html);
      return { status: 200, html };
    }
    if (page === 'search') return { status: 200, html: renderHits(page, 'Search', SearchPage, query) };
    const location = addressOf(reference, page);
    return location ? { location } : { status: 404, html: renderHits(page, 'No such page', MissingPage, page) };
  };
}
