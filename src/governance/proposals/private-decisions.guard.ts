// Closes the routes about a proposal or a session to those who may not read it.
// It goes by the path, so that it covers every page, form and command, including those that are added later.
import { Injectable, type CanActivate, type ExecutionContext } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { callerOf, isBiolithicRoute } from '#http';
import { seesDecision } from '#kernel';
import { proposalRejections } from '../proposal-state/rejections.ts';

/**
 * Matches paths as the router and the API document write them. The list `/proposals` is not among them, because it
 * shows each reader the proposals that they may see.
 */
const DECISION_ROUTES = /^\/(proposals\/[:{]proposal|sessions|agreements|resolutions|rallies|emergency-decisions)\b/;

/** For the API document: the rejections that this guard adds to a route. */
export const privateDecisionRejections = (path: string): string[] =>
  DECISION_ROUTES.test(path) ? ['DecisionsArePrivate'] : [];

@Injectable()
export class PrivateDecisionsGuard implements CanActivate {
  /** @throws Rejection DecisionsArePrivate, whether or not the decision exists */
  canActivate(context: ExecutionContext): boolean {
    if (!isBiolithicRoute(context)) return true;
    const request = context.switchToHttp().getRequest<FastifyRequest>();
    if (!DECISION_ROUTES.test(request.routeOptions.url ?? '')) return true;
    const { viewer } = callerOf(request);
    const { proposal, session } = request.params;
    // A route that names neither is open while decisions are public, and must check each row itself.
    if (seesDecision(viewer, proposal ?? session ?? '')) return true;
    throw proposalRejections.DecisionsArePrivate();
  }
}
