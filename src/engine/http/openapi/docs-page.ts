// Serves the API reference at /docs, to any client and without a token. The web app provides the pages.
import type { FastifyInstance } from 'fastify';

export type DocsPage = { readonly status: number; readonly html: string } | { readonly location: string };

/** If no module provides this, there is no `/docs`. */
export abstract class ApiDocsPages {
  /**
   * @param name what follows `/docs/`, or nothing for the first page
   * @param query what was typed into the search field
   */
  abstract page(name: string, query: string): Promise<DocsPage>;
}

const POLICY = "default-src 'self'; object-src 'none'; frame-ancestors 'none'; base-uri 'none'; form-action 'self'";

export function serveDocsPages(server: FastifyInstance, pages: ApiDocsPages): void {
  for (const path of ['/docs', '/docs/*'])
    server.get(path, async ({ params, query }, reply) => {
      const page = await pages.page(params['*'] ?? '', [query['q'] ?? []].flat().join(' '));
      if ('location' in page) return reply.redirect(page.location);
      return reply
        .code(page.status)
        .header('content-security-policy', POLICY)
        .type('text/html; charset=utf-8')
        .send(page.html);
    });
}
