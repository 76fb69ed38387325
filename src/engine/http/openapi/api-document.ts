// The OpenAPI document. It is built on first request, because building it takes longer than starting the service.
import type { INestApplication } from '@nestjs/common';
import type { ApiEvents } from './api-events.ts';
import type { ApiGroup } from './api-groups.ts';
import type { RefusalDetails } from './api-problems.ts';
import type { OpenApi, RejectionsByPath } from './openapi.ts';

export class ApiDocument {
  private readonly app: () => INestApplication;
  private readonly events: () => ApiEvents;
  private readonly byPath: RejectionsByPath;
  private readonly groups: readonly ApiGroup[];
  private readonly details: readonly RefusalDetails[];
  private described: Promise<OpenApi> | undefined;
  private text: Promise<string> | undefined;

  constructor(
    app: () => INestApplication,
    events: () => ApiEvents,
    byPath: RejectionsByPath = () => [],
    groups: readonly ApiGroup[] = [],
    details: readonly RefusalDetails[] = [],
  ) {
    this.details = details;
    this.groups = groups;
    this.byPath = byPath;
    this.app = app;
    this.events = events;
  }

  /** The document with each route's parameters and responses in place. */
  describe(): Promise<OpenApi> {
    this.described ??= import('./openapi.ts').then(({ describeApi }) =>
      describeApi(this.app(), this.events(), this.byPath, this.groups, this.details),
    );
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
