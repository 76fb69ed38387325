// Single HTTP requests to a service, and what tests read from the answers.
import { randomUUID } from 'node:crypto';

export interface Reply {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Record<string, unknown>;
}

/** An acknowledgement's facts that scenarios use. */
export const positionOf = ({ body }: Reply): number => body['position'] as number;
/** A path read when the view shows what was answered: views follow the log within milliseconds, not in the same moment. */
export const showing = (path: string, replies: readonly Reply[]): string =>
  `${path}${path.includes('?') ? '&' : '?'}waitFor=${Math.max(...replies.map(positionOf))}`;
export const dataOf = (reply: Reply): Record<string, unknown> =>
  (reply.body['events'] as { data: Record<string, unknown> }[])[0]?.data ?? {};

export interface CallOptions {
  readonly token?: string | undefined;
  readonly body?: unknown;
  /** Default: a new one for everything but GET. */
  readonly key?: string;
  readonly headers?: Readonly<Record<string, string>>;
}

const JUDGING = /^\/proposals\/[^/]+\/(admission|inadmissibility|sponsorship|freeze)$/;

/** A body as it is sent: who judges a text means the first, unless it is said otherwise. */
export const meant = <B>(path: string, body: B): B => (JUDGING.test(path) ? { textRevision: 1, ...body } : body);

/** By URL of a service in this process: waits until its views show all that has happened. */
export const catchingUp = new Map<string, () => Promise<unknown>>();

/** One request; never throws on an answer. A read of a service in this process sees what was written before it. */
export async function call(
  url: string,
  method: string,
  path: string,
  { token, body: said, key, headers }: CallOptions = {},
): Promise<Reply> {
  const body = ['POST', 'PUT'].includes(method) ? meant(path, said) : said;
  if (method === 'GET') await catchingUp.get(url)?.();
  const response = await fetch(url + path, {
    method,
    headers: {
      ...(token === undefined ? {} : { authorization: `Bearer ${token}` }),
      ...(method === 'GET' ? {} : { 'idempotency-key': key ?? randomUUID() }),
      ...(body === undefined ? {} : { 'content-type': 'application/json' }),
      ...headers,
    },
    ...(body === undefined ? {} : { body: JSON.stringify(body) }),
  });
  const text = await response.text();
  const isJson = response.headers.get('content-type')?.includes('json') ?? false;
  return {
    status: response.status,
    headers: response.headers,
    body: isJson ? (JSON.parse(text) as Record<string, unknown>) : { text },
  };
}

/** As `call`, but the answer must be a success. */
export async function done(url: string, method: string, path: string, options: CallOptions = {}): Promise<Reply> {
  const reply = await call(url, method, path, options);
  if (reply.status >= 300) throw new Error(`${method} ${path}: ${reply.status} ${JSON.stringify(reply.body)}`);
  return reply;
}

/** Last position of the log, as the service says. */
export async function headOf(url: string): Promise<number> {
  return ((await call(url, 'GET', '/health/ready')).body as { checks: { log: { position: number } } }).checks.log
    .position;
}

/** The revision that the charter has now: what a text is written from. */
export const charterNow = async (url: string): Promise<number> =>
  (await done(url, 'GET', `/community?waitFor=${await headOf(url)}`)).body['charterRevision'] as number;
