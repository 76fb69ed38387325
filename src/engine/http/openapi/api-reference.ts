// What explains the API to people. The web app provides it, because it uses the pages' texts and components.
import type { EventCatalogue } from '#kernel';
import type { Hints } from '../problems/hints.ts';
import type { ApiDocument } from './api-document.ts';
import type { ApiEvents } from './api-events.ts';
import type { ApiGroup } from './api-groups.ts';
import type { DocsPages } from './docs-page.ts';

/** Without one, there is no `/docs`, refusals have no hints, and `/openapi.json` has neither tags nor event types. */
export class ApiReference {
  constructor(
    readonly groups: readonly ApiGroup[],
    /** By the status of the community's charter. */
    readonly hints: Readonly<Record<string, Hints>>,
    readonly describeEvents: (catalogue: EventCatalogue) => ApiEvents,
    readonly createPages: (document: ApiDocument) => DocsPages,
  ) {}
}
