// What explains the API to people. The service provides it, because it names the features' routes and events.
import type { EventCatalogue } from '#kernel';
import type { Hints } from '../problems/hints.ts';
import type { ApiEvents } from './api-events.ts';
import type { ApiGroup } from './api-groups.ts';

/** Without one, refusals have no hints, and `/openapi.json` has neither tags nor event types. */
export class ApiReference {
  constructor(
    readonly groups: readonly ApiGroup[],
    /** By the status of the community's charter. */
    readonly hints: Readonly<Record<string, Hints>>,
    readonly describeEvents: (catalogue: EventCatalogue) => ApiEvents,
  ) {}
}
