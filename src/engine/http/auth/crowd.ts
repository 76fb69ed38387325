// Crowds: thousands of visitors who ask for the same thing, often from behind one address.
import type { FastifyRequest } from 'fastify';
import { hasSignInCookie } from './browser-sessions.ts';

/** A plain read by a visitor. Its answer depends neither on who asks nor on a query. */
export const isOneOfCrowd = (request: FastifyRequest): boolean =>
  request.method === 'GET' &&
  request.headers.authorization === undefined &&
  !request.url.includes('?') &&
  !hasSignInCookie(request);
