// Builds an in-memory log from a test's events, all stamped at noon.
import { derivedId, SimulatedClock, type Event } from '#kernel';
import { catalogue } from '#registry.ts';
import { NOON } from './given.ts';
import { MemoryLog } from './memory-log.ts';

const ROOT = '00000000-0000-5000-8000-0000000000aa';
let commands = 0;

/** Appends one command's events to a stream. Returns the last event's position. */
export async function append(
  log: Pick<MemoryLog, 'append' | 'streamHead' | 'touchedAt'>,
  stream: string,
  ...events: readonly Event[]
): Promise<number> {
  const [expected, touchedAt] = [log.streamHead(stream)?.revision ?? 'none', log.touchedAt(stream)] as const;
  const { lastPosition } = await log.append({
    stream,
    expected,
    events: events.map((event) => catalogue.encode(event)),
    guards: touchedAt === 0 ? [] : [{ stream, revision: expected, touchedAt }],
    commandId: derivedId(ROOT, String((commands += 1))),
    attempt: 0,
    metadata: { actor: 'system' },
  });
  return lastPosition;
}

export async function logOf(...events: readonly (readonly [stream: string, event: Event])[]): Promise<MemoryLog> {
  const log = new MemoryLog({ clock: new SimulatedClock(NOON) });
  for (const [stream, event] of events) await append(log, stream, event);
  return log;
}
