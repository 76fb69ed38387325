// The API reference at /docs. Its pages are loaded on the first request, so that they do not slow the service's start.
import { Injectable } from '@nestjs/common';
import { ApiDocsPages, ApiDocument, type DocsPage } from '#http';

@Injectable()
export class LazyDocsPages extends ApiDocsPages {
  private opened: Promise<(name: string, query: string) => DocsPage> | undefined;

  constructor(private readonly document: ApiDocument) {
    super();
  }

  async page(name: string, query: string): Promise<DocsPage> {
    this.opened ??= import('./pages.tsx').then(async ({ openPages }) => openPages(await this.document.describe()));
    return (await this.opened)(name, query);
  }
}
