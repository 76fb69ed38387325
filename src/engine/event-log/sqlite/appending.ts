// One append, checked and written within the transaction of its group. A request that does not hold writes nothing.
import type { LogRows } from './rows.ts';
import type { AppendOperation, FlatGuard, Reply } from './protocol.ts';

/** What the log says to a command it has already: the first result to a resend, else that it is there. */
export function answerFromLog(log: LogRows, request: AppendOperation): Reply | undefined {
  const found = log.appendsOf(request.commandId);
  if (found.length === 0) return undefined;
  const same = found.find(({ attempt }) => attempt === request.attempt);
  if (found.every((earlier) => earlier.void)) {
    // A log that came from a cluster. As there, a void attempt is used up, and the next one may take effect.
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

/** The first guard that does not hold at the end of the log. */
export function conflictWith(log: LogRows, own: string, guards: readonly FlatGuard[]): Reply | undefined {
  for (const { stream, revision, touchedAt } of guards) {
    const { inEffect = -1, touchedAt: touched = 0 } = log.headOf(stream) ?? {};
    if (inEffect !== revision) return { kind: 'conflict', of: 'guard', stream, expected: revision, actual: inEffect };
    if (touched !== touchedAt) return { kind: 'conflict', of: 'touch', stream, expected: touchedAt, actual: touched };
  }
  // An append that is not guarded on its own stream has seen no touch of it.
  const unseen = guards.some(({ stream }) => stream === own) ? 0 : (log.headOf(own)?.touchedAt ?? 0);
  return unseen === 0 ? undefined : { kind: 'conflict', of: 'touch', stream: own, expected: 0, actual: unseen };
}

/** Resends are answered first: a resend must not meet a conflict with its own events. */
export function append(log: LogRows, request: AppendOperation): Reply {
  const answered = answerFromLog(log, request);
  if (answered) return answered;
  const { stream, expected } = request;
  const actual = log.headOf(stream)?.revision ?? -1;
  if (actual !== expected) return { kind: 'conflict', of: 'stream', stream, expected, actual };
  const conflict = conflictWith(log, stream, request.guards);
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
