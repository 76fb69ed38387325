// One HTTP POST to a receiver of alerts. Redirects are not followed, and the answer's body is ignored.
import type { Agent } from 'node:http';
import { systemClock } from '#kernel';
import { httpClientFor } from '#outbound';
import type { SendResult } from '../alert.ts';

/** How long a receiver has to answer, in ms. */
export const RESPONSE_TIMEOUT_MS = 10_000;

export interface PostRequest {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
  readonly agent?: Agent;
}

export interface PostResponse {
  readonly status: number;
  /** How long Retry-After asks to wait. */
  readonly waitMs: number | undefined;
}

/** The result of one try, before it is recorded. */
export interface Attempt extends Omit<SendResult, 'retryAt'> {
  readonly waitMs?: number | undefined;
}

/** Retry-After is a number of seconds, or a date by the real clock. Anything else, or a time that has passed, is ignored. */
function parseRetryAfter(header = ''): number | undefined {
  const waitMs = /^\d+(\.\d+)?$/.test(header) ? Number(header) * 1_000 : Date.parse(header) - systemClock.now();
  return waitMs > 0 ? Math.ceil(waitMs) : undefined;
}

/** @returns the error if there was no response */
export function sendHttpPost(
  { url, headers, body, agent }: PostRequest,
  timeoutMs = RESPONSE_TIMEOUT_MS,
): Promise<PostResponse | Error> {
  // Discord may block a request that has no User-Agent.
  const options = {
    method: 'POST',
    headers: { 'user-agent': 'Biolithic', ...headers },
    agent,
    signal: AbortSignal.timeout(timeoutMs),
  };
  return new Promise((resolve) => {
    httpClientFor(new URL(url))
      .request(url, options, (response) =>
        resolve({
          status: response.resume().statusCode ?? 0,
          waitMs: parseRetryAfter(response.headers['retry-after']),
        }),
      )
      .on('error', resolve)
      .end(body);
  });
}

export const isSuccess = (status: number): boolean => status >= 200 && status < 300;
