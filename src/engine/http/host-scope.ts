// Puts Biolithic's routes into a Fastify scope of their own on a host's server, so that our hooks, parsers and logger
// never see the host's routes.
import type { IncomingMessage } from 'node:http';
import { ExecutionContextHost } from '@nestjs/core/helpers/execution-context-host.js';
import type { FastifyInstance, FastifyReply, FastifyRequest, RouteOptions } from 'fastify';
import { errorCodeOf } from '#kernel';
import { installHooks, type RouteSettings } from './hooks.ts';
import { listRoutes, type Providers } from './openapi/api-routes.ts';
import { toRequestLogger } from './operations/logger.ts';
import { OWN_PATH } from './own-routes.ts';
import type { Routes } from './problems/problem-filter.ts';
import { edgeRejections } from './problems/rejections.ts';
import { moveExtensionToAcceptHeader, pathBeforeExtension } from './requests/extension.ts';
import { representation } from './requests/representation.ts';

/** Call `finish` once Nest has registered all routes. */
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

/** Nest registers every route on the root instance, and has no hook to choose another. */
function divertRoutes(root: FastifyInstance, scope: FastifyInstance, settings: RouteSettings): HostScope {
  const { route: register } = root;
  let links: RouteOptions | undefined;
  const add = (to: FastifyInstance, options: RouteOptions): FastifyInstance => {
    try {
      return register.call(to, options);
    } catch (error) {
      void settings.onFailedStart?.();
      if (errorCodeOf(error) !== 'FST_ERR_DUPLICATED_ROUTE') throw error;
      const route = `${String(options.method)} ${options.url}`;
      throw new Error(`${route} is declared twice. If Biolithic has it too, move yours, or call app.setGlobalPrefix`, {
        cause: error,
      });
    }
  };
  root.route = function (this: FastifyInstance, options: RouteOptions) {
    const url = options.config?.[OWN_PATH];
    if (url === undefined) return add(this, options);
    const own = { ...options, url, bodyLimit: settings.bodyLimit };
    if (url !== '/' || options.constraints?.['representation'] !== undefined) return add(scope, own);
    links = own;
    return this;
  } as FastifyInstance['route'];
  return {
    finish() {
      root.route = register;
      // Every new Nest application has `GET /`, so our list of links there gives way.
      if (links && !root.hasRoute({ method: 'GET', url: '/' })) scope.route(links);
    },
  };
}
