// For suites that send thousands of requests: `fetch` would cost as much CPU time as the service's answers do.
import { once } from 'node:events';
import { request, type IncomingMessage } from 'node:http';

export interface QuickRequest {
  readonly method: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body?: string | undefined;
}

export interface QuickReply {
  readonly status: number;
  readonly headers: Headers;
  readonly text: string;
}

/** The service may refuse a longer request before it has all of it, and close the connection. `fetch` copes with that. */
const MAX_LENGTH = 8_000;

export async function quickRequest(url: string, { method, headers, body }: QuickRequest): Promise<QuickReply> {
  if (url.length + JSON.stringify(headers).length + (body?.length ?? 0) > MAX_LENGTH) {
    const response = await fetch(url, { method, headers, body: body ?? null });
    return { status: response.status, headers: response.headers, text: await response.text() };
  }
  const length = method === 'GET' ? {} : { 'content-length': Buffer.byteLength(body ?? '') };
  const sent = request(url, { method, headers: { ...headers, ...length } }).end(body);
  const [response] = (await once(sent, 'response')) as [IncomingMessage];
  let text = '';
  await once(
    response.setEncoding('utf8').on('data', (part: string) => (text += part)),
    'end',
  );
  return {
    status: response.statusCode as number,
    headers: new Headers(response.headers as Record<string, string>),
    text,
  };
}
