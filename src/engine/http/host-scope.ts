// Puts Biolithic's routes into a Fastify scope of their own on a host's server, so that our hooks, parsers and logger
// never see the host's routes.
import type { IncomingMessage } from 'node:http';
import { ExecutionContextHost } from '@nestjs/core/helpers/execution-context-host.js';
import type { FastifyInstance, FastifyReply, FastifyRequest, RouteOptions } from 'fastify';
import { installHooks, type RouteSettings } from './hooks.ts';
import { listRoutes, type Providers } from './openapi/api-routes.ts';
import { toRequestLogger } from './operations/logger.ts';
import { OWN_PATH } from './own-routes.ts';
import type { Routes } from './problems/problem-filter.ts';
import { edgeRejections } from './problems/rejections.ts';
import { moveExtensionToAcceptHeader, pathBeforeExtension } from './requests/extension.ts';
import { representation } from './requests/representation.ts';

/** Call `finish` once Nest has declared all routes. It registers ours. */
export interface HostScope {
  finish(): void;
}

export async function openHostScope(
  root: FastifyInstance,
  app: Providers,
  settings: RouteSettings,
): Promise<HostScope> {
  let scope = root;
  await root.register(async (child) => {
    scope = child;
    // The host's logger prints URLs, and some of ours hold secrets.
    const logger = toRequestLogger(settings.logger);
    scope.setChildLoggerFactory(() => logger);
    const { filter, routes } = await installHooks(scope, app, settings);
    const refuse = (error: unknown, request: FastifyRequest, reply: FastifyReply): void =>
      filter.catch(error, new ExecutionContextHost([request, reply]));
    scope.setErrorHandler(refuse);
    negotiateContent(root, routes);
    // A request under one of our paths that matches no route may hold a secret too, or be a CORS preflight.
    for (const prefix of listFirstSegments(app))
      void scope.register(
        async (under) =>
          void under.setNotFoundHandler((request, reply) => refuse(edgeRejections.NoSuchRoute(), request, reply)),
        { prefix },
      );
  });
  return divertRoutes(root, scope, settings);
}

function listFirstSegments(app: Providers): Set<string> {
  const segments = listRoutes(app).flatMap(({ path }) => /^\/[^/{]+/.exec(path) ?? []);
  return new Set(segments);
}

/** Fastify takes `rewriteUrl` only when it is created. A constraint is the other code that runs before the router. */
function negotiateContent(root: FastifyInstance, routes: Routes): void {
  root.addConstraintStrategy({
    ...representation,
    deriveConstraint(request: IncomingMessage) {
      const path = pathBeforeExtension(request);
      if (path !== undefined && routes.some(({ pattern }) => pattern.test(path)))
        request.url = moveExtensionToAcceptHeader(request);
      return representation.deriveConstraint(request);
    },
  } as Parameters<FastifyInstance['addConstraintStrategy']>[0]);
}

const describeRoute = ({ method, url }: RouteOptions): string => `${String(method)} ${url}`;

/** The same for two routes that differ only in the names of their parameters. */
const shapeOf = (route: RouteOptions): string => describeRoute(route).replaceAll(/:\w+/g, ':');

/** Nest registers every route on the root instance, and has no hook to choose another. */
function divertRoutes(root: FastifyInstance, scope: FastifyInstance, settings: RouteSettings): HostScope {
  const { route: register } = root;
  const ours: RouteOptions[] = [];
  const hosts = new Map<string, RouteOptions>();
  root.route = function (this: FastifyInstance, options: RouteOptions) {
    const url = options.config?.[OWN_PATH];
    if (url !== undefined) {
      ours.push({ ...options, url, bodyLimit: settings.bodyLimit });
      return this;
    }
    hosts.set(shapeOf(options), options);
    return register.call(this, options);
  } as FastifyInstance['route'];
  return {
    finish() {
      root.route = register;
      for (const route of ours) {
        const other = hosts.get(shapeOf(route));
        if (other && route.url !== '/')
          throw new Error(`Biolithic has ${describeRoute(other)} too. Move your route, or call app.setGlobalPrefix.`);
        // Every new Nest application has `GET /`, so our list of links there gives way. Our first page stays.
        if (!other || route.constraints?.['representation'] !== undefined) scope.route(route);
      }
    },
  };
}
