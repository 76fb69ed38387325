// Recognises crowd traffic: thousands of visitors requesting the same thing, often from one IP address.
import type { FastifyRequest } from 'fastify';
import { hasSignInCookie } from './browser-sessions.ts';

/** An anonymous GET without a query, whose response is therefore the same for everybody. */
export const isCrowdRequest = (request: FastifyRequest): boolean =>
  request.method === 'GET' &&
  request.headers.authorization === undefined &&
  !request.url.includes('?') &&
  !hasSignInCookie(request);
