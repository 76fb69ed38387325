// Checks an append's guards against the current log.
import { RevisionConflict } from './errors.ts';
import type { AppendRequest, LogReader } from './event-log.ts';

type Guarded = Pick<AppendRequest, 'stream' | 'guards'>;

/** Returns a conflict for the first guard that fails, or undefined if all of them hold. */
export function findBrokenGuard(
  log: Pick<LogReader, 'streamHead' | 'touchedAt'>,
  { stream: own, guards }: Guarded,
): RevisionConflict | undefined {
  for (const { stream, revision, touchedAt = 0 } of guards) {
    const inEffect = log.streamHead(stream)?.inEffect ?? 'none';
    if (inEffect !== revision) return new RevisionConflict(stream, revision, inEffect, 'guard');
    const touched = log.touchedAt(stream);
    if (touched !== touchedAt) return new RevisionConflict(stream, touchedAt, touched, 'touch');
  }
  const unseen = guards.some(({ stream }) => stream === own) ? 0 : log.touchedAt(own);
  return unseen === 0 ? undefined : new RevisionConflict(own, 0, unseen, 'touch');
}
