// Serves the API reference at /docs.
import type { FastifyInstance } from 'fastify';
import type { ApiDocument } from './api-document.ts';

const POLICY = "default-src 'self'; script-src 'none'; object-src 'none'; frame-ancestors 'none'; base-uri 'none'";

export function serveDocsPage(server: FastifyInstance, document: () => ApiDocument): void {
  server.get('/docs', async (_request, reply) => {
    const page = await document().toHtmlPage();
    return reply.header('content-security-policy', POLICY).type('text/html; charset=utf-8').send(page);
  });
}
