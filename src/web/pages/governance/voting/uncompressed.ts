// A refused ballot is shown again. Compressed, that page would have another length for each choice.
import type { FastifyInstance } from 'fastify';
import { isBallotForm } from '#web/browser/phone/ballot-form.ts';

export function answerBallotsUncompressed(server: FastifyInstance): void {
  server.addHook('onSend', ({ method, headers, routeOptions }, reply, payload, done) => {
    if (method === 'POST' && isBallotForm(routeOptions.url ?? '', [])) {
      headers['x-no-compression'] = 'true';
      // For a proxy that compresses.
      void reply.header('cache-control', 'no-store, no-transform');
    }
    done(null, payload);
  });
}
