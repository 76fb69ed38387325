// Types a request's query and path parameters as Fastify's own parsers produce them, and what our hooks add.
import 'fastify';

declare module 'fastify' {
  interface RouteGenericInterface {
    /** A repeated parameter is a list. */
    Querystring: Readonly<Record<string, string | [string, ...string[]]>>;
    Params: Readonly<Record<string, string>>;
  }

  interface FastifyRequest {
    /** Set if the log was unavailable when the request arrived. What happened after this time may be missing. */
    staleSince: string | undefined;
  }
}
