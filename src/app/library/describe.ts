// What the build makes the package's classes and types from. It starts no service.
import { ApiDocument, listControllerRoutes } from '#engine/http/opening';
import { ApiReference, listModulesUnder, valuesProvidedBy } from '#http';
import { ServiceModule } from '#service.module.ts';
import { isCommandRoute, isReadRoute } from '../buses/callable-routes.ts';
import { toApiSources } from '../engine/api-sources.ts';
import { MODULE_OPTIONS } from '../module-options.ts';

export async function describeLibrary() {
  const [reference] = valuesProvidedBy(ServiceModule, ApiReference);
  if (!reference) throw new Error('the service provides no ApiReference');
  const routes = listModulesUnder(ServiceModule)
    .flatMap((module): Function[] => Reflect.getMetadata('controllers', module) ?? [])
    .flatMap(listControllerRoutes);
  return {
    document: await new ApiDocument(() => toApiSources(routes, reference)).describe(),
    commands: routes.filter(isCommandRoute),
    reads: routes.filter(isReadRoute),
    options: MODULE_OPTIONS,
  };
}
