// What the build makes the package's classes and types from. It starts no service.
import { ApiDocument } from '#engine/http/opening';
import { ApiReference, valuesProvidedBy } from '#http';
import { ServiceModule } from '#service.module.ts';
import { isCommandRoute, isReadRoute } from '../buses/callable-routes.ts';
import { listServiceRoutes, toApiSources } from '../engine/api-sources.ts';
import { MODULE_OPTIONS } from '../module-options.ts';

export async function describeLibrary() {
  const [reference] = valuesProvidedBy(ServiceModule, ApiReference);
  if (!reference) throw new Error('the service provides no ApiReference');
  const routes = listServiceRoutes();
  return {
    document: await new ApiDocument(() => toApiSources(routes, reference)).describe(),
    commands: routes.filter(isCommandRoute),
    reads: routes.filter(isReadRoute),
    options: MODULE_OPTIONS,
  };
}
