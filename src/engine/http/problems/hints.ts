// What a refusal's hint is made from. The hints themselves are passed in, because they name the features' routes.
import { getMetadataStorage } from 'class-validator';
import type { FastifyRequest } from 'fastify';
import type { Rejection } from '#kernel';
import { listApiRoutes, toOpenApiPath, type ApiRoute, type Providers } from '../openapi/api-routes.ts';

export interface RefusedCall {
  readonly rejection: Rejection;
  /** As it was sent, without the query. */
  readonly path: string;
  /** In lower case. */
  readonly method: string;
  /** Undefined if no route matches. */
  readonly route: ApiRoute | undefined;
  /** The names that the route takes in its body or its query. */
  readonly fields: readonly string[];
  readonly routes: readonly ApiRoute[];
}

/** By the rejection's name or, failing that, its status. */
export type Hints = Readonly<Record<string, (call: RefusedCall) => string | undefined>>;

function listFields({ path, metadata: { command, listing, reading } }: ApiRoute): string[] {
  const input = command ?? listing;
  const rules = input ? getMetadataStorage().getTargetValidationMetadatas(input, '', false, false) : [];
  const names = new Set([...rules.map(({ propertyName }) => propertyName), ...(reading ? ['asOf', 'waitFor'] : [])]);
  return [...names].filter((name) => !path.includes(`{${name}}`));
}

export function createHintFinder(app: Providers, currentHints: () => Hints = () => ({})) {
  let routes: readonly ApiRoute[] | undefined;
  return (rejection: Rejection, request: FastifyRequest): string | undefined => {
    const hints = currentHints();
    const hint = hints[rejection.name] ?? hints[rejection.status];
    if (!hint) return undefined;
    routes ??= listApiRoutes(app);
    const method = request.method.toLowerCase();
    const pattern = toOpenApiPath(request.routeOptions.url ?? '');
    const route = routes.find((one) => one.method === method && one.path === pattern);
    const path = request.url.replace(/\?.*/s, '');
    return hint({ rejection, path, method, route, fields: route ? listFields(route) : [], routes });
  };
}
