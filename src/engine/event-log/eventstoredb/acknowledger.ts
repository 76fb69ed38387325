// Acknowledges an append once the cluster has stored it, and this replica's local copy has received it and confirmed
// that its guards hold.
import type { Clock } from '#kernel';
import type { EncodedAppend } from '../append-encoding.ts';
import { CommandAlreadyAppended, LogUnavailable, RevisionConflict } from '../errors.ts';
import type { Appended, AppendRequest, StoredEvent } from '../event-log.ts';
import { findBrokenGuard } from '../guards.ts';
import type { LocalCopy } from '../sqlite/local-copy.ts';
import { skipOver, type Appender, type SendResult } from './appender.ts';
import type { Progress } from './progress.ts';

type Refusal = Exclude<SendResult, { kind: 'written' }>;

/** The abort reason once an append's outcome is known. Without a reason, every abort would allocate an exception. */
const KNOWN = 'known';

export class Acknowledger {
  private readonly copy: LocalCopy;
  private readonly appender: Appender;
  private readonly progress: Progress;
  private readonly clock: Clock;
  private readonly onShorter: () => void;
  private readonly onAcknowledged: (at: number) => void;
  private readonly onLonger: (stream: string) => Promise<void>;
  /** The reject functions of appends whose outcome is not known yet. */
  private readonly abandoning = new Set<(error: Error) => void>();

  /**
   * @param onShorter called when a stream is shorter in the cluster than in the local copy
   * @param onAcknowledged called when an append reaches the local copy, with the monotonic time at which it was sent
   * @param onLonger called when a stream is longer in the cluster
   */
  constructor(
    copy: LocalCopy,
    appender: Appender,
    progress: Progress,
    clock: Clock,
    onShorter: () => void,
    onAcknowledged: (at: number) => void,
    onLonger: (stream: string) => Promise<void>,
  ) {
    this.copy = copy;
    this.appender = appender;
    this.progress = progress;
    this.clock = clock;
    this.onShorter = onShorter;
    this.onAcknowledged = onAcknowledged;
    this.onLonger = onLonger;
  }

  /**
   * @param until the deadline, in monotonic time
   * @throws the same errors as EventLog.append
   */
  async append(request: AppendRequest, encoded: EncodedAppend, until: number): Promise<Appended> {
    const before = this.findEarlierResult(request, encoded);
    if (before) return before;
    // The cluster would store this append, and it would be void.
    const broken = findBrokenGuard(this.copy.reader, request);
    if (broken) throw broken;
    const at = this.clock.monotonic();
    const expected = skipOver(request.expected, this.copy.countSkipped(request.stream));
    const outcome = await this.sendAndAwaitOutcome({ ...encoded, expected }, until);
    if (outcome !== 'numbered') {
      await this.catchUpWithStream(request.stream, expected, outcome, until);
      const earlier = this.findEarlierResult(request, encoded);
      if (earlier) return earlier;
      const actual = this.lastRevisionOf(request.stream);
      const isOvertakenByForeign = skipOver(actual, this.copy.countSkipped(request.stream)) !== expected;
      if (actual === request.expected && isOvertakenByForeign) return this.append(request, encoded, until);
      throw new RevisionConflict(request.stream, request.expected, actual, 'stream');
    }
    const appended = this.findEarlierResult(request, encoded);
    if (!appended) throw this.conflictForVoidAppend(request);
    this.onAcknowledged(at);
    return appended;
  }

  /** Fails all pending appends with an unknown outcome. Called when the local copy stops following the cluster. */
  abandon(reason: string): void {
    for (const reject of this.abandoning) reject(new LogUnavailable(reason, 'unknown'));
  }

  /**
   * Sends the append, and waits until the cluster refuses it or its events reach the local copy. Watching the local
   * copy works even if the cluster's reply is lost.
   */
  private async sendAndAwaitOutcome(encoded: EncodedAppend, until: number): Promise<'numbered' | Refusal> {
    const { promise, resolve, reject } = Promise.withResolvers<'numbered' | Refusal>();
    const numbered = this.copy.whenNumbered(encoded.commandId, encoded.attempt, encoded.types.length);
    const known = new AbortController();
    let timer: NodeJS.Timeout | undefined;
    this.abandoning.add(reject);
    numbered.verdict.then(() => resolve('numbered'), reject);
    this.appender.send(encoded, until, known.signal).then((sent) => {
      if (sent.kind !== 'written') return resolve(sent);
      if (known.signal.aborted) return;
      timer = setTimeout(
        () => {
          reject(new LogUnavailable('the append was written, but the local copy has not got it in time', 'unknown'));
        },
        Math.max(until - this.clock.monotonic(), 0),
      );
    }, reject);
    try {
      return await promise;
    } finally {
      known.abort(KNOWN);
      clearTimeout(timer);
      numbered.cancel();
      this.abandoning.delete(reject);
    }
  }

  /**
   * Returns the original result if this exact request is already in the log. The data must be compared here, because
   * the cluster compares only event ids, and another replica or an earlier try may have decided the same command
   * differently.
   * @throws CommandAlreadyAppended, RevisionConflict
   */
  private findEarlierResult(request: AppendRequest, encoded: EncodedAppend): Appended | undefined {
    const found = this.copy.reader.findCommand(request.commandId)?.events ?? [];
    const inEffect = found.filter((event) => !event.void);
    const [first] = inEffect;
    const last = inEffect.at(-1);
    if (first && last) {
      const same = first.stream === request.stream && first.attempt === request.attempt;
      if (!same || first.revision !== toRevisionNumber(request.expected) + 1 || !hasSameContent(inEffect, encoded)) {
        throw new CommandAlreadyAppended(request.commandId);
      }
      return { firstPosition: first.position, lastPosition: last.position, revision: last.revision, time: last.time };
    }
    if (found.some((event) => event.attempt === request.attempt)) throw this.conflictForVoidAppend(request);
    return undefined;
  }

  /** Reports a void append as a conflict on the guard that failed, so that the executor decides again. */
  private conflictForVoidAppend(request: AppendRequest): RevisionConflict {
    return (
      findBrokenGuard(this.copy.reader, request) ??
      new RevisionConflict(request.stream, request.expected, this.lastRevisionOf(request.stream), 'stream')
    );
  }

  /** After the cluster has refused an append, waits until the local copy has the events that got in its way. */
  private async catchUpWithStream(
    stream: string,
    expected: number | 'none',
    refusal: Refusal,
    until: number,
  ): Promise<void> {
    const actual = refusal.kind === 'conflict' ? toRevisionNumber(refusal.actual) : -1;
    const localRevision = (): number => toRevisionNumber(this.lastRevisionOf(stream)) + this.copy.countSkipped(stream);
    if (refusal.kind === 'deleted' || (actual < toRevisionNumber(expected) && actual < localRevision())) {
      this.onShorter();
      const what =
        refusal.kind === 'deleted' ? 'deleted in the cluster' : 'shorter in the cluster than in the local copy';
      throw new LogUnavailable(`stream ${stream} is ${what}`, 'none');
    }
    // If this fails, the wait below times out.
    this.onLonger(stream).then(
      () => this.progress.notifyAdvanced(),
      () => {},
    );
    if (!(await this.progress.waitUntil(() => localRevision() >= actual, until))) {
      throw new LogUnavailable('the stream has moved on, but the local copy has not got there in time', 'none');
    }
  }

  private lastRevisionOf(stream: string): number | 'none' {
    return this.copy.reader.streamHead(stream)?.revision ?? 'none';
  }
}

const hasSameContent = (found: readonly StoredEvent[], { types, datas, metadatas }: EncodedAppend): boolean =>
  found.length === types.length &&
  found.every(
    (event, i) =>
      event.type === types[i] &&
      JSON.stringify(event.data) === datas[i] &&
      JSON.stringify(event.metadata) === metadatas[i],
  );

const toRevisionNumber = (revision: number | 'none'): number => (revision === 'none' ? -1 : revision);
