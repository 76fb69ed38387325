// Security headers from helmet. They are the same for every response, so they are computed once.
import fastifyHelmet from '@fastify/helmet';
import { fastify, type FastifyInstance } from 'fastify';

/** API responses are data, so they may not load or run anything, or be framed. */
const POLICY = { useDefaults: false, directives: { defaultSrc: ["'none'"], frameAncestors: ["'none'"] } };

/** Turns off the headers that matter only for pages. */
const FOR_PAGES_ONLY = {
  crossOriginOpenerPolicy: false,
  originAgentCluster: false,
  xDnsPrefetchControl: false,
  xDownloadOptions: false,
  xFrameOptions: false,
  xPermittedCrossDomainPolicies: false,
  xXssProtection: false,
} as const;

export async function installSecurityHeaders(server: FastifyInstance): Promise<void> {
  const model = fastify();
  await model.register(fastifyHelmet, { ...FOR_PAGES_ONLY, contentSecurityPolicy: POLICY });
  model.get('/', (_request, reply) => reply.send());
  const { headers } = await model.inject('/');
  await model.close();
  const own = new Set(['date', 'connection', 'content-length', 'content-type', 'keep-alive']);
  const security = Object.fromEntries(Object.entries(headers).filter(([name]) => !own.has(name)));
  server.addHook('onRequest', (_request, reply, done) => {
    reply.headers(security);
    done();
  });
}
