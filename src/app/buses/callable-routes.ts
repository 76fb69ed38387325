// The routes that a host can call on the buses.
import type { ApiRoute } from '#engine/http/opening';

/** Files and streams are left to HTTP, and so is what only the operator may do. */
const isCallable = ({ access, metadata: { answers, takesFile, forBrowsers } }: ApiRoute): boolean =>
  access !== undefined && access.to !== 'operator' && !forBrowsers && !takesFile && answers?.mediaType === undefined;

export const isReadRoute = (route: ApiRoute): boolean =>
  isCallable(route) && route.method === 'get' && route.metadata.reading === true;

export const isCommandRoute = (route: ApiRoute): boolean =>
  isCallable(route) &&
  route.metadata.acting === true &&
  ['linked', 'roles', 'devices'].includes(route.access?.to ?? '');
