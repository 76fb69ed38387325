// The OpenAPI document. It is built on first request, because building it takes longer than starting the service.
import type { INestApplication } from '@nestjs/common';
import type { ApiEvents } from './api-events.ts';
import type { ApiGroup } from './api-groups.ts';
import type { RejectionsByPath } from './openapi.ts';

export class ApiDocument {
  private readonly app: () => INestApplication;
  private readonly events: () => ApiEvents;
  private readonly byPath: RejectionsByPath;
  private readonly groups: readonly ApiGroup[];
  private made: Promise<string> | undefined;

  constructor(
    app: () => INestApplication,
    events: () => ApiEvents,
    byPath: RejectionsByPath = () => [],
    groups: readonly ApiGroup[] = [],
  ) {
    this.groups = groups;
    this.byPath = byPath;
    this.app = app;
    this.events = events;
  }

  toJsonText(): Promise<string> {
    this.made ??= import('./openapi.ts').then(({ describeApi }) =>
      JSON.stringify(describeApi(this.app(), this.events(), this.byPath, this.groups)),
    );
    return this.made;
  }
}
