// While the log is unavailable, reads still answer from the local copy. Every response then says since when it may be out
// of date.
import type { FastifyInstance } from 'fastify';
import type { Instant } from '#kernel';

export const STALE_HEADER = 'biolithic-stale-since';

export interface Staleness {
  /** Since when reads may be out of date. Undefined while the log is available. */
  staleSince(): Instant | undefined;
}

export function announceStaleness(server: FastifyInstance, staleness: Staleness): void {
  server.decorateRequest('staleSince', undefined);
  // Asked before anything is read, because the outage may be over by the time that old rows are sent.
  server.addHook('onRequest', (request, _reply, done) => {
    request.staleSince = staleness.staleSince();
    done();
  });
  server.addHook('onSend', ({ staleSince }, reply, payload, done) => {
    // A cache would keep the header after the outage, even through a 304. Files that never change do not need it.
    if (staleSince !== undefined && !String(reply.getHeader('cache-control')).includes('immutable'))
      void reply.header(STALE_HEADER, staleSince).header('cache-control', 'no-store');
    done(null, payload);
  });
}
