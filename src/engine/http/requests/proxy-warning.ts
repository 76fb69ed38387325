// Warns once if requests come through a proxy that the service was not told to trust.
import type { FastifyInstance } from 'fastify';

export function warnOfUntrustedProxy(server: FastifyInstance): void {
  let hasWarned = false;
  server.addHook('onRequest', (request, _reply, done) => {
    const forwardedFor = hasWarned ? undefined : request.headers['x-forwarded-for'];
    // `ips` lists the sender, and then each address that a trusted proxy has vouched for.
    if (forwardedFor !== undefined && (request.ips?.length ?? 1) < 2) {
      hasWarned = true;
      request.log.warn(
        'a request came through a proxy that is not trusted. If it is yours, name its address in --trust-proxy, or all visitors share one rate limit and cookies are not marked secure',
      );
    }
    done();
  });
}
