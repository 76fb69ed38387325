// One HTTP POST to a receiver of alerts. Redirects are not followed, and the answer's body is ignored.
import type { Agent } from 'node:http';
import { httpClientFor } from '#outbound';

/** How long a receiver has to answer, in ms. */
export const RESPONSE_TIMEOUT_MS = 10_000;

export interface PostRequest {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
  readonly agent?: Agent;
}

/** @returns the HTTP status, or the error if there was no response */
export function sendHttpPost(
  { url, headers, body, agent }: PostRequest,
  timeoutMs = RESPONSE_TIMEOUT_MS,
): Promise<number | Error> {
  // Discord may block a request that has no User-Agent.
  const options = {
    method: 'POST',
    headers: { 'user-agent': 'Biolithic', ...headers },
    agent,
    signal: AbortSignal.timeout(timeoutMs),
  };
  return new Promise((resolve) => {
    httpClientFor(new URL(url))
      .request(url, options, (response) => resolve(response.resume().statusCode ?? 0))
      .on('error', resolve)
      .end(body);
  });
}

export const isSuccess = (status: number): boolean => status >= 200 && status < 300;
