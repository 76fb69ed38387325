// What the OpenAPI document is made from. The package's types come from the same document.
import { DENIAL_DETAILS } from '#custody/enforcement/denial.schemas.ts';
import type { ApiRoute, ApiSources } from '#engine/http/opening';
import { privateDecisionRejections } from '#governance/proposals/private-decisions.guard.ts';
import { listFilterRejections } from '#history/filters/known-filters.guard.ts';
import type { ApiReference } from '#http';
import { catalogue } from '#registry.ts';

export const toApiSources = (routes: readonly ApiRoute[], reference: ApiReference): ApiSources => ({
  routes,
  events: reference.describeEvents(catalogue),
  groups: reference.groups,
  guardRejections: [privateDecisionRejections, listFilterRejections],
  refusalDetails: [DENIAL_DETAILS],
});
