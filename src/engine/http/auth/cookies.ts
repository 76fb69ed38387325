// Cookies of browsers: out of reach of scripts and, over HTTPS, of every other site and of every plain answer.
import type { FastifyRequest } from 'fastify';

/** Whether the browser reached the service by HTTPS: only then it takes a cookie that it never sends without. */
const isSecure = ({ protocol }: FastifyRequest): boolean => protocol === 'https';

/** Header that sets a cookie. @param maxAge seconds; 0 takes it back */
export function cookieHeader(request: FastifyRequest, name: string, value: string, maxAge: number): string {
  const rest = `Path=/; HttpOnly; SameSite=Lax; Max-Age=${maxAge}`;
  return isSecure(request) ? `__Host-${name}=${value}; Secure; ${rest}` : `${name}=${value}; ${rest}`;
}

/** Over HTTPS only the cookie that no other site and no plain answer can have set. */
export function cookieIn(request: FastifyRequest, name: string): string | undefined {
  const prefix = isSecure(request) ? '(?:__Host-)' : '(?:__Host-)?';
  return new RegExp(`(?:^|; *)${prefix}${name}=([^;]+)`).exec(request.headers.cookie ?? '')?.[1];
}
