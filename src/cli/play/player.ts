// Sends a play file's lines to a running service in order, and stops at the first unexpected response.
import { setTimeout as sleep } from 'node:timers/promises';
import { isUuid, patience, systemClock } from '#kernel';
import { sealBallot, type Sealing } from '#governance';
import { EXIT, Failure } from '#app/failure.ts';
import type { Operator } from '../operator.ts';
import { formatProblem, type Reply, type ServiceClient } from '../service-client.ts';
import { findFirstLineThatMovesClock, isObject, deriveIdempotencyKey, type PlacedLine } from './line.ts';
import { describeMismatch, Names, getAtPath, UnknownName } from './names.ts';

/** The pause between retries of a line that has `within`, in ms. */
const RETRY_MS = 100;

export interface PlayResult {
  readonly sent: number;
  /** How many requests were refused, as expected. */
  readonly refused: number;
}

export interface PlayerParts {
  readonly service: ServiceClient;
  /** Without an operator, only the given tokens can be used and the clock cannot be moved. */
  readonly operator?: Operator | undefined;
  /**
   * The play file's name. Idempotency keys are derived from it, so playing a file again under the same name does not
   * repeat its commands.
   */
  readonly file: string;
  /** Tokens supplied by the user, by the name of their holder. */
  readonly tokens?: ReadonlyMap<string, string>;
}

export class Player {
  readonly names = new Names();
  private readonly parts: PlayerParts;
  private readonly tokens: Map<string, string>;
  private position = 0;
  private clock: string | undefined;

  constructor(parts: PlayerParts) {
    this.parts = parts;
    this.tokens = new Map(parts.tokens);
  }

  /** @throws Failure whose message names the file and line */
  async play(lines: readonly PlacedLine[], onPlayed: (line: PlacedLine, index: number) => void): Promise<PlayResult> {
    await this.assertClockCanBeMoved(lines);
    let sent = 0;
    let refused = 0;
    for (const [index, line] of lines.entries()) {
      try {
        const reply = await this.playLine(line);
        if (reply) sent += 1;
        if (reply && reply.status >= 400) refused += 1;
      } catch (error) {
        if (error instanceof RangeError)
          throw withLineNumber(line, new Failure('NotAnInstant', error.message, EXIT.usage));
        if (error instanceof UnknownName)
          throw withLineNumber(line, new Failure('UnknownName', error.message, EXIT.usage));
        if (error instanceof Failure) throw withLineNumber(line, error);
        throw error;
      }
      onPlayed(line, index);
    }
    return { sent, refused };
  }

  /** Sends a GET as one of the file's people, replacing `{name}` in the path. @throws Failure */
  private async read<T>(as: string, template: string): Promise<T> {
    const path = this.addWaitFor(this.names.interpolate(template, encodeURIComponent));
    return this.parts.service.requestOrThrow<T>({ method: 'GET', path, token: await this.tokenOf(as) });
  }

  private async assertClockCanBeMoved(lines: readonly PlacedLine[]): Promise<void> {
    const timed = findFirstLineThatMovesClock(lines);
    if (!timed) return;
    this.clock = await this.parts.service.simulatedNow();
    if (this.clock === undefined) {
      throw new Failure(
        'ClockNotSimulated',
        `${timed.place}: the line has a time, and the service at ${this.parts.service.url} runs by the system's clock. ` +
          'Timed lines are for a service started on new data with --clock simulated',
        EXIT.usage,
      );
    }
    if (!this.parts.operator)
      throw new Failure(
        'OperatorRequired',
        `${timed.place}: only the operator moves the clock; say where the service's data is with --data`,
        EXIT.usage,
      );
  }

  private async playLine(line: PlacedLine): Promise<Reply | undefined> {
    if (line.founder !== undefined) await this.bindFounder(line.founder);
    if (line.at !== undefined) await this.passTime(line.at);
    if (line.send === undefined) return undefined;
    const until = systemClock.monotonic() + (line.within ? patience(line.within * 1000) : 0);
    for (;;) {
      const reply = await this.send(line, line.send);
      const unexpected = this.checkReply(line, reply);
      if (unexpected === undefined) {
        this.saveFromReply(line, reply);
        return reply;
      }
      if (systemClock.monotonic() >= until) throw unexpected;
      await sleep(RETRY_MS);
    }
  }

  private async bindFounder(name: string): Promise<void> {
    const { operator } = this.parts;
    if (operator) {
      this.names.set(name, operator.firstFounder);
      if (!this.tokens.has(name)) this.tokens.set(name, (await operator.founderToken()).token);
    } else if (!this.tokens.has(name)) {
      throw new Failure(
        'TokenRequired',
        `there is no token for ${name}; give one with --token ${name}=…, or say where the service's data is with --data`,
        EXIT.usage,
      );
    }
  }

  /** An interrupted file is replayed from the start, so skip times that have already passed. */
  private async passTime(to: string): Promise<void> {
    if (this.clock !== undefined && Date.parse(this.clock) >= Date.parse(to)) return;
    // Later reads must also see what fell due while the clock moved.
    this.position = Math.max(this.position, (await this.parts.operator?.moveClock(to)) ?? 0);
    this.clock = to;
  }

  private async send(line: PlacedLine, target: string): Promise<Reply> {
    const space = target.indexOf(' ');
    const method = target.slice(0, space);
    const template = target.slice(space + 1);
    const reads = method === 'GET';
    const named = this.names.interpolate(template, encodeURIComponent);
    const path = reads ? this.addWaitFor(named) : named;
    const body = line.body === undefined ? undefined : this.names.resolve(line.body);
    const request = {
      method,
      path,
      onBehalfOf: line.for === undefined ? undefined : this.names.interpolate(line.for),
      key: reads ? undefined : line.key,
      body: line.sealed && line.as ? await this.sealChoice(line.as, path, body as { readonly choice: string }) : body,
      file: line.file && {
        type: line.file.type,
        content:
          line.file.text === undefined
            ? Buffer.from(line.file.base64 ?? '', 'base64')
            : this.names.interpolate(line.file.text),
      },
    };
    const token = line.as === undefined ? undefined : await this.tokenOf(line.as);
    let reply = await this.parts.service.send({ ...request, token });
    if (line.as !== undefined && token !== undefined && reply.status === 401 && this.parts.operator) {
      reply = await this.parts.service.send({ ...request, token: await this.renewToken(line.as, token) });
    }
    if (reply.position !== undefined && !reads) this.position = Math.max(this.position, reply.position);
    return reply;
  }

  /** Seals a ballot so that nobody can read it before the close. The result is different each time. */
  private async sealChoice(
    as: string,
    path: string,
    { choice }: { readonly choice: string },
  ): Promise<{ readonly choice: string }> {
    const { vote, sealing } = await this.read<{ readonly vote: string; readonly sealing: Sealing | null }>(
      as,
      path.replace(/ballot$/, 'sealing'),
    );
    return {
      choice: sealing ? await sealBallot(sealing, { vote, voter: String(this.names.get(as)) }, choice) : choice,
    };
  }

  /** Adds `waitFor` to a path, so that a read sees all earlier commands even if the views lag. */
  private addWaitFor(path: string): string {
    return this.position === 0 || /[?&]waitFor=/.test(path)
      ? path
      : `${path}${path.includes('?') ? '&' : '?'}waitFor=${this.position}`;
  }

  private async tokenOf(name: string): Promise<string> {
    const token = this.tokens.get(name);
    if (token !== undefined) return token;
    const person = this.names.get(name);
    if (typeof person !== 'string' || !isUuid(person))
      throw new Failure('NotAPerson', `{${name}} is no person: bind it with "binds" or "founder"`, EXIT.usage);
    return this.renewToken(name, '');
  }

  /** Gets a new token for a linked person from the operator, for example after the old one has expired. */
  private async renewToken(name: string, expired: string): Promise<string> {
    const { operator, file } = this.parts;
    if (!operator)
      throw new Failure(
        'TokenRequired',
        `there is no valid token for ${name}; give one with --token ${name}=…, or say where the service's data is with --data`,
        EXIT.usage,
      );
    const { token } = await operator.requestTokenFor(
      String(this.names.get(name)),
      deriveIdempotencyKey(file, `token\n${name}\n${expired}`),
    );
    this.tokens.set(name, token);
    return token;
  }

  private checkReply({ expect, answer, send, sealed }: PlacedLine, { status, body }: Reply): Failure | undefined {
    const success = status >= 200 && status < 300;
    const problem = isObject(body) && !success ? body : {};
    const found = typeof problem['name'] === 'string' ? problem['name'] : `Status${status}`;
    // Sealing is randomised, so a replayed ballot has a different body and is rejected as a reused idempotency key.
    // That is fine: the ballot cast the first time still counts.
    if (sealed && found === 'IdempotencyKeyReused') return undefined;
    // So does a secret ballot, which is acknowledged only once.
    if (found === 'BallotAlreadyReceived' && (expect ?? 200) === 200) return undefined;
    const fits = expect === undefined ? success : typeof expect === 'number' ? status === expect : found === expect;
    if (!fits) {
      const wanted = expect === undefined ? '' : `, not ${expect}`;
      return new Failure(
        success ? 'NotRefused' : found,
        `${send} was answered ${status}${success ? '' : ` ${found}`}${wanted}${formatProblem(problem)}`,
      );
    }
    const differs = answer === undefined ? undefined : describeMismatch(this.names.resolve(answer), body);
    return differs === undefined ? undefined : new Failure('UnexpectedAnswer', `${send}: ${differs}`);
  }

  private saveFromReply({ save, binds, send }: PlacedLine, { body }: Reply): void {
    for (const [name, path] of Object.entries(save ?? {})) {
      const part = getAtPath(body, path);
      if (part === undefined)
        throw new Failure('UnexpectedAnswer', `${send}: the answer has no ${path} to save as {${name}}`);
      this.names.set(name, part);
    }
    if (binds === undefined) return;
    const person = getAtPath(body, 'person');
    const token = getAtPath(body, 'token');
    if (typeof person !== 'string')
      throw new Failure('UnexpectedAnswer', `${send}: the answer names no person to bind as {${binds}}`);
    this.names.set(binds, person);
    if (typeof token === 'string') this.tokens.set(binds, token);
  }
}

const withLineNumber = (line: PlacedLine, failure: Failure): Failure =>
  failure.message.startsWith(line.place)
    ? failure
    : new Failure(failure.name, `${line.place}: ${failure.message}`, failure.exitCode);
