// The OpenAPI document. It is built on first request, because building it takes longer than starting the service.
import { type ApiSubset, toSubset } from './api-subset.ts';
import type { ApiSources, OpenApi } from './openapi.ts';

export const OPENAPI_DOCUMENT = {
  type: 'object',
  properties: {
    openapi: { type: 'string', pattern: '^3\\.1\\.', description: 'The OpenAPI version.' },
    info: { type: 'object', description: 'The API’s title and version.' },
    paths: { type: 'object', description: 'The routes, by path.' },
    components: { type: 'object', description: 'The schemas and security schemes that routes refer to.' },
  },
  required: ['openapi', 'info', 'paths', 'components'],
  additionalProperties: true,
  description: 'An OpenAPI 3.1 document.',
};

export class ApiDocument {
  private readonly sources: () => ApiSources;
  private described: Promise<OpenApi> | undefined;
  private readonly texts = new Map<ApiSubset | undefined, Promise<string>>();

  constructor(sources: () => ApiSources) {
    this.sources = sources;
  }

  /** The document with each route's parameters and responses in place. */
  describe(): Promise<OpenApi> {
    this.described ??= import('./openapi.ts').then(({ describeApi }) => describeApi(this.sources()));
    return this.described;
  }

  /** The document as it is served, whole or in part. */
  toJsonText(subset?: ApiSubset): Promise<string> {
    const text = this.texts.get(subset) ?? this.write(subset);
    this.texts.set(subset, text);
    return text;
  }

  private async write(subset?: ApiSubset): Promise<string> {
    const { withSharedParts } = await import('./api-sharing.ts');
    const whole = withSharedParts(await this.describe());
    return JSON.stringify(subset ? toSubset(whole, subset) : whole);
  }
}
