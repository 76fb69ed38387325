// The Fastify hooks, body parsers and exception filter of Biolithic's routes.
import type { Abstract, ExceptionFilter } from '@nestjs/common';
import type { FastifyInstance } from 'fastify';
import { CALLER } from './auth/caller.ts';
import { PHONE } from './auth/shared-phone.ts';
import { rowSchemaOf, type Providers } from './openapi/api-routes.ts';
import { ApiDocsPages, serveDocsPages } from './openapi/docs-page.ts';
import { logRequests, type Logger } from './operations/logger.ts';
import { PROBLEM_FILTER } from './own-routes.ts';
import { createHintFinder, type Hints } from './problems/hints.ts';
import { ProblemFilter, type Routes } from './problems/problem-filter.ts';
import { installBodyParsers } from './requests/body.ts';
import type { ClockGate } from './requests/clock-gate.ts';
import { installFormParsers } from './requests/form-body.ts';
import { lowerIdsOfRequests } from './requests/id-case.ts';
import { lineUpPages } from './requests/page-line.ts';
import { warnOfUntrustedProxy } from './requests/proxy-warning.ts';
import { setTimeline, type Timeline } from './requests/reading.ts';
import { admitOnlyPlayer } from './requests/sole-writer.ts';
import { serveAssets } from './responses/assets.ts';
import { compressResponses } from './responses/compression.ts';
import { allowCrossOriginReads } from './responses/cross-origin.ts';
import { Downloads } from './responses/downloads.ts';
import { installEmbeds } from './responses/embeds.ts';
import { BrowserPages, PageHooks } from './responses/pages.ts';
import { installResponseCache } from './responses/response-cache.ts';
import { installResponseHook } from './responses/responses.ts';
import { installSecurityHeaders } from './responses/security-headers.ts';
import { announceStaleness, type Staleness } from './responses/staleness.ts';

export abstract class RouteSettings {
  abstract readonly bodyLimit: number;
  /** The origins whose pages may read the API. Without any, CORS is off. */
  abstract readonly allowOrigins?: readonly string[] | undefined;
  /** If set, only the example's player, which has this key, can write. */
  abstract readonly playerKey?: string | undefined;
  /** What refusals tell a programmer to do next. */
  abstract readonly hints?: () => Hints;
  abstract readonly logger: Logger;
  abstract readonly timeline: Timeline;
  abstract readonly staleness: Staleness;
  abstract readonly clockGate?: ClockGate;
  /** Requests wait for this, and fail if it does. */
  abstract readonly heldUntil?: Promise<void> | undefined;
  abstract readonly onProblem: (name: string) => void;
  /** Called if the server is not Fastify, because Nest runs no shutdown hook then. */
  abstract readonly onFailedStart?: () => Promise<void>;
}

export interface InstalledHooks {
  readonly filter: ExceptionFilter;
  /** Fills up as the API's routes are registered. */
  readonly routes: Routes;
}

/** Call it before the routes are registered. */
export async function installHooks(
  server: FastifyInstance,
  app: Providers,
  settings: RouteSettings,
): Promise<InstalledHooks> {
  const { allowOrigins, logger, timeline, onProblem } = settings;
  const pages = findOptional(app, BrowserPages);
  const docs = findOptional(app, ApiDocsPages);
  await installSecurityHeaders(server);
  if (allowOrigins) allowCrossOriginReads(server, allowOrigins);
  if (settings.playerKey !== undefined) admitOnlyPlayer(server, settings.playerKey);
  settings.clockGate?.install(server);
  if (settings.heldUntil) settings.clockGate?.holdRequests(server, settings.heldUntil);
  server.decorateRequest(CALLER, undefined);
  server.decorateRequest(PHONE, undefined);
  installBodyParsers(server);
  installFormParsers(server);
  lowerIdsOfRequests(server);
  installResponseHook(server, pages, (route) => rowSchemaOf(app, route), app.get(Downloads, { strict: false }));
  announceStaleness(server, settings.staleness);
  logRequests(server, logger);
  warnOfUntrustedProxy(server);
  setTimeline(server, timeline);
  installEmbeds(server);
  await compressResponses(server);
  if (docs) serveDocsPages(server, docs);
  if (pages) serveAssets(server);
  installResponseCache(server);
  lineUpPages(server);
  findOptional(app, PageHooks)?.install(server);
  const routes = collectRoutes(server);
  const filter = new ProblemFilter(onProblem, routes, pages, createHintFinder(app, settings.hints));
  server.decorate(PROBLEM_FILTER, filter);
  return { filter, routes };
}

/** Returns undefined if the application has no such provider, as without the web app. */
export function findOptional<T>(app: Providers, token: Abstract<T>): T | undefined {
  try {
    return app.get(token, { strict: false });
  } catch {
    return undefined;
  }
}

function collectRoutes(server: FastifyInstance): Routes {
  const routes: { method: string; pattern: RegExp }[] = [];
  server.addHook('onRoute', ({ method, url, constraints }) => {
    // Record only API routes, not pages.
    if (constraints && 'representation' in constraints) return;
    const pattern = new RegExp(`^${url.replace(/[.*+?^${}()|[\]\\]/g, '\\$&').replace(/:[^/]+/g, '[^/]+')}$`);
    for (const one of [method].flat()) routes.push({ method: one, pattern });
  });
  return routes;
}
