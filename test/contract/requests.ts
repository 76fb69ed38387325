// Appends as the contract's tests write them.
import { randomUUID } from 'node:crypto';
import type { AppendRequest, EventLog, Guard, StoredEvent } from '#event-log';

const ACTOR = 'ada';

/** One event on a new stream, unless said otherwise. */
export function request(over: Partial<AppendRequest> = {}): AppendRequest {
  const commandId = over.commandId ?? randomUUID();
  return {
    stream: `note-${commandId}`,
    expected: 'none',
    events: [{ type: 'test.noted.v1', data: { of: commandId } }],
    guards: [],
    commandId,
    attempt: 0,
    metadata: { actor: ACTOR },
    ...over,
  };
}

/** An append with a header, and one event for each guard that touches its stream. */
export const movement = (...guards: Guard[]): AppendRequest =>
  request({
    guards,
    events: [...notes(1), ...guards.map(({ stream }) => ({ type: 'test.moved.v1', data: {}, touches: [stream] }))],
  });

/** Numbered events of one append. */
export const notes = (count: number, text = ''): { type: string; data: unknown }[] =>
  Array.from({ length: count }, (_, n) => ({ type: 'test.noted.v1', data: { n, text } }));

/** Everything after a position, page by page. */
export function everything(log: Pick<EventLog, 'readAll'>, after = 0): StoredEvent[] {
  const events: StoredEvent[] = [];
  for (let position = after; ;) {
    const page = log.readAll(position);
    if (page.length === 0) return events;
    events.push(...page);
    position = page.at(-1)?.position ?? position;
  }
}

export const streamOf = (log: Pick<EventLog, 'readStream'>, stream: string): StoredEvent[] => {
  const events: StoredEvent[] = [];
  for (;;) {
    const page = log.readStream(stream, { from: events.length });
    if (page.length === 0) return events;
    events.push(...page);
  }
};

/** What a test tells apart of an event. */
export const placeOf = (event: StoredEvent) => ({
  position: event.position,
  stream: event.stream,
  revision: event.revision,
  commandId: event.commandId,
  void: event.void,
});

export const settled = async <T>(promise: Promise<T>): Promise<T | Error> => promise.catch((error: Error) => error);
