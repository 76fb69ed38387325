// The OpenAPI document. It is built on first request, because building it takes longer than starting the service.
import type { ApiSources, OpenApi } from './openapi.ts';

export class ApiDocument {
  private readonly sources: () => ApiSources;
  private described: Promise<OpenApi> | undefined;
  private text: Promise<string> | undefined;

  constructor(sources: () => ApiSources) {
    this.sources = sources;
  }

  /** The document with each route's parameters and responses in place. */
  describe(): Promise<OpenApi> {
    this.described ??= import('./openapi.ts').then(({ describeApi }) => describeApi(this.sources()));
    return this.described;
  }

  /** The document as it is served. */
  toJsonText(): Promise<string> {
    this.text ??= import('./api-sharing.ts').then(async ({ withSharedParts }) =>
      JSON.stringify(withSharedParts(await this.describe())),
    );
    return this.text;
  }
}
