// Pages that other websites show in a frame. They are the same for everybody, so there is nothing to trick a reader into.
import { RouteConfig } from '@nestjs/platform-fastify';
import type { FastifyInstance } from 'fastify';

const EMBEDDED = 'embedded';

/** Lets any site frame a public page, which then ignores cookies and tokens and runs no script. */
export const Embedded = (): MethodDecorator => RouteConfig({ [EMBEDDED]: true });

const HEADERS = {
  // Without `frame-ancestors`, because even `*` would exclude a page that is opened from a file.
  'content-security-policy':
    "default-src 'none'; style-src 'self'; font-src 'self'; img-src 'self'; form-action 'none'; base-uri 'none'",
  'cross-origin-resource-policy': 'cross-origin',
};

export function installEmbeds(server: FastifyInstance): void {
  server.addHook('onRoute', (route) => {
    if (!route.config || !(EMBEDDED in route.config)) return;
    route.onRequest = ({ headers }, _reply, done) => {
      delete headers.cookie;
      delete headers.authorization;
      delete headers['biolithic-on-behalf-of'];
      done();
    };
    route.onSend = (_request, reply, payload, done) => {
      void reply.headers(HEADERS);
      done(null, payload);
    };
  });
}
