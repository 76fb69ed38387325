// An HTTP client that fetches another service's checkpoints and proofs, to check that its log was not rewritten. It
// follows no redirects, and has a timeout and a size limit.
import { parseHash } from './encoding.ts';
import { NotProven } from './not-proven.ts';
import type { WitnessedLog } from './witness.ts';

/** A connection or HTTP error. It says nothing about the log's history, so try again later. */
export class LogNotReached extends Error {
  constructor(url: string, why: string) {
    super(`${url} ${why}`);
    this.name = 'LogNotReached';
  }
}

const MAX_BYTES = 128 * 1024;
/** The request timeout. It is long because the other service may be hashing a million entries for the first time. */
const TIMEOUT_MS = 60_000;

interface Reply {
  readonly status: number;
  readonly text: string;
}

/**
 * @param address the service's URL, such as `https://commons.example`
 * @param timeoutMs the timeout for each request
 */
export const connectToRemoteLog = (address: string, timeoutMs = TIMEOUT_MS): WitnessedLog =>
  connectToRemoteLogWith((url) => fetchWithLimits(url, timeoutMs), address);

/** Like `connectToRemoteLog`, but makes its requests with `read`. Errors from `read` are passed through. */
export function connectToRemoteLogWith(read: (url: string) => Promise<Reply>, address: string): WitnessedLog {
  const base = address.replace(/\/+$/, '');
  return {
    async checkpoint() {
      const url = `${base}/record/checkpoint`;
      return requireOkBody(url, await read(url));
    },
    async consistency(from, to) {
      const url = `${base}/record/consistency?from=${from}&to=${to}`;
      const reply = await read(url);
      if (reply.status === 422 && readJsonField(reply.text, 'name') === 'PositionBeyondHead') return undefined;
      const hashes = readJsonField(requireOkBody(url, reply), 'hashes');
      if (!Array.isArray(hashes)) throw new NotProven('malformed', 'the answer is not a consistency proof');
      return hashes.map(parseHash);
    },
  };
}

function requireOkBody(url: string, { status, text }: Reply): string {
  if (status === 200) return text;
  const isRedirect = status >= 300 && status < 400;
  throw new LogNotReached(url, isRedirect ? 'redirects: give the address it leads to' : `answered with ${status}`);
}

function readJsonField(json: string, name: string): unknown {
  try {
    return (JSON.parse(json) as Record<string, unknown> | null)?.[name];
  } catch {
    return undefined;
  }
}

async function fetchWithLimits(url: string, timeoutMs: number): Promise<Reply> {
  const signal = AbortSignal.timeout(timeoutMs);
  const chunks: Uint8Array[] = [];
  let bytes = 0;
  try {
    const response = await fetch(url, { redirect: 'manual', signal });
    for await (const chunk of response.body ?? []) {
      bytes += chunk.length;
      if (bytes > MAX_BYTES) break;
      chunks.push(chunk);
    }
    if (bytes <= MAX_BYTES) return { status: response.status, text: Buffer.concat(chunks).toString() };
  } catch (error) {
    if (signal.aborted) throw new LogNotReached(url, `did not answer within ${timeoutMs / 1000} seconds`);
    const { message, cause } = error as Error & { readonly cause?: NodeJS.ErrnoException };
    throw new LogNotReached(url, `cannot be reached (${cause?.code ?? cause?.message ?? message})`);
  }
  throw new LogNotReached(url, 'sent far more than a checkpoint or a proof');
}
