// The API reference at /docs. Its pages are loaded on the first request, so that they do not slow the service's start.
import type { ApiDocument, DocsPage, DocsPages } from '#engine/http/openapi';
import { ApiReference } from '#http';
import { describeEventsForApi } from '../meanings/index.ts';
import { API_GROUPS } from './groups.ts';
import { HINTS_BY_STATUS } from './hints.ts';

function createDocsPages(document: ApiDocument): DocsPages {
  let opened: Promise<(name: string, query: string) => DocsPage> | undefined;
  return async (name, query) => {
    opened ??= import('./pages.tsx').then(async ({ openPages }) => openPages(await document.describe()));
    return (await opened)(name, query);
  };
}

export const apiReference = new ApiReference(API_GROUPS, HINTS_BY_STATUS, describeEventsForApi, createDocsPages);
