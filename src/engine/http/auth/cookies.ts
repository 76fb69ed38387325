// Reads and writes cookies. Scripts in the page cannot read them. Over HTTPS they get the `__Host-` prefix, so that
// other sites and plain HTTP responses cannot set them.
import type { FastifyRequest } from 'fastify';

/** Browsers accept a Secure cookie only over HTTPS. */
const isSecure = ({ protocol }: FastifyRequest): boolean => protocol === 'https';

/**
 * Builds a Set-Cookie header.
 * @param maxAge in seconds; 0 deletes the cookie
 */
export function cookieHeader(request: FastifyRequest, name: string, value: string, maxAge: number): string {
  const rest = `Path=/; HttpOnly; SameSite=Lax; Max-Age=${maxAge}`;
  return isSecure(request) ? `__Host-${name}=${value}; Secure; ${rest}` : `${name}=${value}; ${rest}`;
}

/** Over HTTPS, only the `__Host-` cookie is accepted, because other sites and plain HTTP responses cannot set it. */
export function readCookie(request: FastifyRequest, name: string): string | undefined {
  const prefix = isSecure(request) ? '(?:__Host-)' : '(?:__Host-)?';
  return new RegExp(`(?:^|; *)${prefix}${name}=([^;]+)`).exec(request.headers.cookie ?? '')?.[1];
}
