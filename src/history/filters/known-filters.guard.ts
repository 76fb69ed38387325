// Refuses a read whose filter names something that does not exist, so that a typing error never looks like an empty
// list. It goes by the query's property names, so that it covers every route, page and download.
import { Injectable, type CanActivate, type ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { callerOf, isBiolithicRoute, parseReading, PROJECTIONS_PATH, routeMetadata, Views } from '#http';
import { isUuid } from '#kernel';
import { PRESENT, type ReadView } from '#runtime';
import { CHECKED_FILTERS, filterRejections, isKnown, listNamedThings, type NamedThing } from './known-filters.ts';

/** Only its author knows what the columns of an operator's own projection hold. The others are forms to fill in. */
const UNCHECKED = [PROJECTIONS_PATH, '/proposals/new', '/yard/'];

/** The API's own validation refuses a malformed id. A page asks a visitor to sign in before it looks at people or places. */
function isLeftToRoute({ kind, key }: NamedThing, isPage: boolean, isVisitor: boolean): boolean {
  if (kind === 'material' || kind === 'protocol') return false;
  return isPage ? isVisitor : kind !== 'subject' && !isUuid(key);
}

/** For the API document: the rejections that checking its filters adds to a route. */
export const listFilterRejections = (_: string, hasFilter: (name: string) => boolean): string[] =>
  CHECKED_FILTERS.some(hasFilter) ? ['UnknownFilter'] : [];

@Injectable()
export class KnownFiltersGuard implements CanActivate {
  constructor(private readonly views: Views) {}

  canActivate(context: ExecutionContext): boolean | Promise<boolean> {
    if (!isBiolithicRoute(context)) return true;
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    if (request.method !== 'GET' && request.method !== 'HEAD') return true;
    const { url: path = '' } = request.routeOptions;
    const named = UNCHECKED.some((one) => path.startsWith(one)) ? [] : listNamedThings(request.query, path);
    return named.length === 0 || this.check(named, request, routeMetadata(context.getHandler()).forBrowsers === true);
  }

  /**
   * Looks at the present, even under `asOf`: something that came later is no mistake, and has no rows yet.
   * @throws Rejection UnknownFilter
   */
  private async check(named: readonly NamedThing[], request: FastifyRequest, isPage: boolean): Promise<true> {
    const { viewer } = callerOf(request);
    const { waitFor } = parseReading(request);
    const read: ReadView = async (view) =>
      (await this.views.read(view, waitFor === undefined ? PRESENT : { waitFor })).tables;
    for (const thing of named)
      if (!isLeftToRoute(thing, isPage, !viewer.linked) && !(await isKnown(thing, read, viewer)))
        throw filterRejections.UnknownFilter({ filter: thing.filter, value: thing.key });
    return true;
  }
}
