// Checks and writes one append, inside the transaction of its batch. If a check fails, nothing is written.
import type { LogRows } from './rows.ts';
import type { AppendOperation, FlatGuard, Reply } from './protocol.ts';

/**
 * Returns the reply for a command that is already in the log, or undefined if the append may go ahead. An identical
 * resend gets its original result. A different request gets 'already'.
 */
export function findReplyToResend(log: LogRows, request: AppendOperation): Reply | undefined {
  const found = log.appendsOf(request.commandId);
  if (found.length === 0) return undefined;
  const same = found.find(({ attempt }) => attempt === request.attempt);
  if (found.every((earlier) => earlier.void)) {
    // Only a log that came from a cluster has void attempts. A void attempt's number cannot be reused, but the command
    // may be tried again with a new number.
    const { stream, expected } = request;
    return same && { kind: 'conflict', of: 'stream', stream, expected, actual: log.headOf(stream)?.revision ?? -1 };
  }
  if (!same || same.void || same.stream !== request.stream || same.firstRevision !== request.expected + 1)
    return { kind: 'already' };
  return {
    kind: 'appended',
    first: same.firstPosition,
    last: same.lastPosition,
    revision: same.revision,
    time: same.time,
  };
}

/** Returns a conflict for the first guard that fails against the current log. */
export function findGuardConflict(log: LogRows, own: string, guards: readonly FlatGuard[]): Reply | undefined {
  for (const { stream, revision, touchedAt } of guards) {
    const { inEffect = -1, touchedAt: touched = 0 } = log.headOf(stream) ?? {};
    if (inEffect !== revision) return { kind: 'conflict', of: 'guard', stream, expected: revision, actual: inEffect };
    if (touched !== touchedAt) return { kind: 'conflict', of: 'touch', stream, expected: touchedAt, actual: touched };
  }
  // An append with no guard on its own stream assumes that nothing has touched that stream.
  const unseen = guards.some(({ stream }) => stream === own) ? 0 : (log.headOf(own)?.touchedAt ?? 0);
  return unseen === 0 ? undefined : { kind: 'conflict', of: 'touch', stream: own, expected: 0, actual: unseen };
}

/**
 * Checks an append and writes its events. Resends are detected first, so that a resend does not conflict with its own
 * earlier events.
 */
export function append(log: LogRows, request: AppendOperation): Reply {
  const answered = findReplyToResend(log, request);
  if (answered) return answered;
  const { stream, expected } = request;
  const actual = log.headOf(stream)?.revision ?? -1;
  if (actual !== expected) return { kind: 'conflict', of: 'stream', stream, expected, actual };
  const conflict = findGuardConflict(log, stream, request.guards);
  if (conflict) return conflict;
  const first = log.end.position + 1;
  const { commandId, attempt, recordedAt } = request;
  request.types.forEach((type, index) => {
    const data = request.datas[index] as string;
    const metadata = request.metadatas[index] as string;
    log.add(
      {
        stream,
        revision: expected + 1 + index,
        type,
        commandId,
        attempt,
        index,
        recordedAt,
        void: false,
        data,
        metadata,
      },
      index === 0,
    );
  });
  return {
    kind: 'appended',
    first,
    last: log.end.position,
    revision: expected + request.types.length,
    time: log.end.time,
  };
}
