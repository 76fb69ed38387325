// Single HTTP requests to a service, and what tests read from the answers.
import { randomUUID } from 'node:crypto';

export interface Reply {
  readonly status: number;
  readonly headers: Headers;
  readonly body: Record<string, unknown>;
}

/** The log position in a command's response. */
export const positionOf = ({ body }: Reply): number => body['position'] as number;
/** Makes a path wait for the view to include these writes. Views lag behind the log by some milliseconds. */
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

/** Adds a default `textRevision` of 1, for the routes that need one. */
export const meant = <B>(path: string, body: B): B => (JUDGING.test(path) ? { textRevision: 1, ...body } : body);

/** Sends one request, and returns the response whatever its status. */
export async function call(
  url: string,
  method: string,
  path: string,
  { token, body: said, key, headers }: CallOptions = {},
): Promise<Reply> {
  const body = ['POST', 'PUT'].includes(method) ? meant(path, said) : said;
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

/** Like `call`, but throws unless the request succeeds. */
export async function done(url: string, method: string, path: string, options: CallOptions = {}): Promise<Reply> {
  const reply = await call(url, method, path, options);
  if (reply.status >= 300) throw new Error(`${method} ${path}: ${reply.status} ${JSON.stringify(reply.body)}`);
  return reply;
}

/** Asks the service for the log's last position. */
export async function headOf(url: string): Promise<number> {
  return ((await call(url, 'GET', '/health/ready')).body as { checks: { log: { position: number } } }).checks.log
    .position;
}

/** The charter's current revision, on which a new text is based. */
export const charterNow = async (url: string): Promise<number> =>
  (await done(url, 'GET', `/community?waitFor=${await headOf(url)}`)).body['charterRevision'] as number;
