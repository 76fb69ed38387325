// One HTTP POST to a receiver of alerts. Redirects are not followed, and the answer's body is ignored.
import type { Agent } from 'node:http';
import { clientFor } from '#outbound';

/** How long a receiver has to answer, in ms. */
export const PATIENCE = 10_000;

export interface Posting {
  readonly url: string;
  readonly headers: Readonly<Record<string, string>>;
  readonly body: Buffer;
  readonly agent?: Agent;
}

/** @returns the HTTP status, or the error if there was no response */
export function post({ url, headers, body, agent }: Posting, patience = PATIENCE): Promise<number | Error> {
  const options = { method: 'POST', headers, agent, signal: AbortSignal.timeout(patience) };
  return new Promise((resolve) => {
    clientFor(new URL(url))
      .request(url, options, (response) => resolve(response.resume().statusCode ?? 0))
      .on('error', resolve)
      .end(body);
  });
}

export const isSuccess = (status: number): boolean => status >= 200 && status < 300;
