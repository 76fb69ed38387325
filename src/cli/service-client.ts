// The command line's HTTP client for a running service. It retries requests safely.
import { setTimeout as sleep } from 'node:timers/promises';
import { systemClock } from '#kernel';
import { EXIT, Failure } from '#app/failure.ts';

export interface Request {
  readonly method: string;
  /** Starts with a slash, and includes the query string. */
  readonly path: string;
  readonly token?: string | undefined;
  readonly onBehalfOf?: string | undefined;
  /** Idempotency-Key. */
  readonly key?: string | undefined;
  /** Sent as JSON. */
  readonly body?: unknown;
  readonly file?: { readonly type: string; readonly content: string | Buffer<ArrayBuffer> } | undefined;
  /** Take a 429 or a 503 as the answer, instead of trying again. */
  readonly isOnce?: boolean;
}

export interface Reply {
  readonly status: number;
  /** Parsed JSON, or the raw text if it is not JSON. undefined for an empty body. */
  readonly body: unknown;
  /** The log position that the response reflects. */
  readonly position: number | undefined;
}

/** How long to keep retrying while the service is busy, starting or rate-limiting, in ms. */
const RETRY_FOR_MS = 60_000;
/** How many times to reconnect after a broken connection. */
const RECONNECTS = 5;
const TIMEOUT = 120_000;

export class ServiceClient {
  readonly url: string;
  private readonly signal: AbortSignal | undefined;
  private readonly headers: Readonly<Record<string, string>>;

  /** `signal` aborts requests in flight, for Ctrl-C. `headers` go with every request. */
  constructor(url: string, signal?: AbortSignal, headers: Readonly<Record<string, string>> = {}) {
    this.headers = headers;
    this.url = url.replace(/\/+$/, '');
    this.signal = signal;
  }

  /**
   * Sends a request, and retries after a 429, a 503 or a broken connection. That is safe for reads and for requests
   * with an idempotency key.
   * @throws Failure ServiceNotReached, Interrupted
   */
  async send(request: Request): Promise<Reply> {
    const giveUp = systemClock.monotonic() + RETRY_FOR_MS;
    for (let broken = 0; ;) {
      let response: Response;
      let text: string;
      try {
        response = await this.fetch(request);
        text = await response.text();
      } catch (error) {
        if (this.signal?.aborted) throw interruptedFailure();
        if (++broken > RECONNECTS || isHostUnreachable(error)) throw this.toNotReachedFailure(error);
        await this.pause(100 * 2 ** broken);
        continue;
      }
      if (!request.isOnce && response.status === 503 && isClockInDoubt(text))
        throw new Failure('ClockUntrusted', 'the service does not believe its clock. See: biolithic status');
      const wait = request.isOnce ? undefined : retryDelayOf(response);
      if (wait !== undefined && systemClock.monotonic() + wait < giveUp) {
        await this.pause(wait);
        continue;
      }
      const position = response.headers.get('biolithic-position');
      return {
        status: response.status,
        body: parseBody(text),
        position: position === null ? undefined : Number(position),
      };
    }
  }

  /** Returns the body of a successful response. @throws Failure with the rejection's name */
  async requestOrThrow<T>(request: Request): Promise<T> {
    const reply = await this.send(request);
    if (reply.status >= 200 && reply.status < 300) return reply.body as T;
    throw replyToFailure(reply, `${request.method} ${request.path}`);
  }

  /** The simulated clock's time, or undefined if the service uses the system clock. */
  async simulatedNow(): Promise<string | undefined> {
    const reply = await this.send({ method: 'GET', path: '/clock' });
    return reply.status === 200 ? (reply.body as { readonly now: string }).now : undefined;
  }

  private fetch({ method, path, token, onBehalfOf, key, body, file }: Request): Promise<Response> {
    const headers: Record<string, string> = { accept: 'application/json', ...this.headers };
    if (token !== undefined) headers['authorization'] = `Bearer ${token}`;
    if (onBehalfOf !== undefined) headers['biolithic-on-behalf-of'] = onBehalfOf;
    if (key !== undefined) headers['idempotency-key'] = key;
    if (body !== undefined) headers['content-type'] = 'application/json';
    if (file !== undefined) headers['content-type'] = file.type;
    const payload = file?.content ?? (body === undefined ? undefined : JSON.stringify(body));
    const timeout = AbortSignal.timeout(TIMEOUT);
    return fetch(this.url + path, {
      method,
      headers,
      ...(payload === undefined ? {} : { body: payload }),
      signal: this.signal ? AbortSignal.any([this.signal, timeout]) : timeout,
    });
  }

  private async pause(ms: number): Promise<void> {
    await sleep(ms, undefined, this.signal ? { signal: this.signal } : {}).catch(() => {
      throw interruptedFailure();
    });
  }

  private toNotReachedFailure(error: unknown): Failure {
    const cause = error instanceof Error && error.cause instanceof Error ? error.cause : (error as Error);
    const reason = 'code' in cause ? String(cause.code) : cause.message;
    return new Failure(
      'ServiceNotReached',
      `no service answers at ${this.url} (${reason}). Start one with: biolithic start, or start the application that imports it, or say where it is with --url`,
      EXIT.unreachable,
    );
  }
}

export function ignoreServiceNotReached(error: unknown): undefined {
  if (!(error instanceof Failure) || error.name !== 'ServiceNotReached') throw error;
}

const interruptedFailure = (): Failure => new Failure('Interrupted', 'stopped', EXIT.interrupted);

/** Converts an error response to a `Failure` that carries the rejection's name and explanation. */
export function replyToFailure({ status, body }: Reply, request: string): Failure {
  const problem: Readonly<Record<string, unknown>> = typeof body === 'object' ? { ...body } : {};
  const name = typeof problem['name'] === 'string' ? problem['name'] : `Status${status}`;
  return new Failure(name, `${request} was answered ${status}${formatProblem(problem)}`);
}

/** Formats a problem response as `: reason. Rule. {details}`. */
export function formatProblem(problem: Readonly<Record<string, unknown>>): string {
  const { detail, rule, details } = problem;
  const facts = details === undefined || JSON.stringify(details) === '{}' ? '' : ` ${JSON.stringify(details)}`;
  return `${typeof detail === 'string' ? `: ${detail}.` : ''}${typeof rule === 'string' ? ` ${rule}` : ''}${facts}`;
}

/** Only a person can end that wait. */
const isClockInDoubt = (text: string): boolean =>
  text.includes('"name":"ClockUntrusted"') && text.includes('"lastRan"');

function retryDelayOf(response: Response): number | undefined {
  if (response.status !== 429 && response.status !== 503) return undefined;
  const after = Number(response.headers.get('retry-after'));
  return Math.max(50, Number.isFinite(after) && after > 0 ? after * 1000 : 500);
}

const isHostUnreachable = (error: unknown): boolean =>
  error instanceof Error &&
  error.cause instanceof Error &&
  'code' in error.cause &&
  ['ECONNREFUSED', 'ENOTFOUND', 'EAI_AGAIN'].includes(String(error.cause.code));

function parseBody(text: string): unknown {
  if (text === '') return undefined;
  try {
    return JSON.parse(text);
  } catch {
    return text;
  }
}
