// Types a request's query and path parameters as Fastify's own parsers produce them.
import 'fastify';

declare module 'fastify' {
  interface RouteGenericInterface {
    /** A repeated parameter is a list. */
    Querystring: Readonly<Record<string, string | [string, ...string[]]>>;
    Params: Readonly<Record<string, string>>;
  }
}
