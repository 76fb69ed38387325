// What the OpenAPI document is made from. The package's types come from the same document.
import { DENIAL_DETAILS } from '#custody/enforcement/denial.schemas.ts';
import { listControllerRoutes, type ApiRoute, type ApiSources } from '#engine/http/opening';
import { privateDecisionRejections } from '#governance/proposals/private-decisions.guard.ts';
import { listFilterRejections } from '#history/filters/known-filters.guard.ts';
import { listModulesUnder, type ApiReference } from '#http';
import { catalogue } from '#registry.ts';
import { ServiceModule } from '#service.module.ts';

/** The routes without the web app's. It needs no application. */
export const listServiceRoutes = (): ApiRoute[] =>
  listModulesUnder(ServiceModule)
    .flatMap((module): Function[] => Reflect.getMetadata('controllers', module) ?? [])
    .flatMap(listControllerRoutes);

/** The first route with a common refusal defines the shared response, so a host's order of imports must not matter. */
function withServiceFirst(routes: readonly ApiRoute[]): ApiRoute[] {
  const ids = new Set(listServiceRoutes().map(({ id }) => id));
  return routes.toSorted((a, b) => Number(ids.has(b.id)) - Number(ids.has(a.id)));
}

export const toApiSources = (routes: readonly ApiRoute[], reference: ApiReference): ApiSources => ({
  routes: withServiceFirst(routes),
  events: reference.describeEvents(catalogue),
  groups: reference.groups,
  guardRejections: [privateDecisionRejections, listFilterRejections],
  refusalDetails: [DENIAL_DETAILS],
});
