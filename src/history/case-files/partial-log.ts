// Wraps a subset of the log as a `WholeLog`, so that folds and vote counts can run on it.
import type { Event, EventCatalogue, Fold, Recorded } from '#kernel';
import { readStreamEvents, type WholeLog } from '#runtime';

type Read = (types: readonly string[], after: number, upTo: number) => Iterable<Recorded>;

function createLog(catalogue: EventCatalogue, ofStream: (stream: string) => readonly Recorded[], read: Read): WholeLog {
  return {
    catalogue,
    fold: <E extends Event, S>({ initial, evolve }: Fold<E, S>, stream: string) =>
      ofStream(stream).reduce((state, event) => evolve(state, event as Recorded<E>), initial),
    events: read as WholeLog['events'],
    facts: read as WholeLog['facts'],
  };
}

export const filterLog = (log: WholeLog, keep: (event: Recorded) => boolean): WholeLog =>
  createLog(
    log.catalogue,
    (stream) => readStreamEvents(log, stream).filter(keep),
    function* (types, after, upTo) {
      for (const event of log.events(types, after, upTo)) if (keep(event)) yield event;
    },
  );

export const logUpTo = (log: WholeLog, last: number): WholeLog => filterLog(log, ({ position }) => position <= last);

export class ReadTooMuch extends Error {}

/** The same log, which throws `ReadTooMuch` once more than `most` events have been read from it. */
export function limitLog(log: WholeLog, most: number): WholeLog {
  let read = 0;
  function count<E>(event: E): E {
    if (++read > most) throw new ReadTooMuch();
    return event;
  }
  function* countAll<E>(events: Iterable<E>): Generator<E> {
    for (const event of events) yield count(event);
  }
  return {
    catalogue: log.catalogue,
    fold: <E extends Event, S>(fold: Fold<E, S>, stream: string) =>
      log.fold<E, S>({ ...fold, evolve: (state, event) => fold.evolve(state, count(event)) }, stream),
    events: (types, after, upTo) => countAll(log.events(types, after, upTo)),
    facts: (types, after, upTo) => countAll(log.facts(types, after, upTo)),
  };
}

/** Builds a `WholeLog` from a list of events, which must be in log order. */
export function logFromEvents(catalogue: EventCatalogue, events: readonly Recorded[]): WholeLog {
  const streams = new Map<string, Recorded[]>();
  for (const event of events)
    for (const stream of new Set([event.stream, ...catalogue.touchedBy(event)]))
      (streams.get(stream) ?? streams.set(stream, []).get(stream))?.push(event);
  return createLog(
    catalogue,
    (stream) => streams.get(stream) ?? [],
    (types, after, upTo) =>
      events.filter(({ type, position }) => position > after && position <= upTo && types.includes(type)),
  );
}

export const filterEventsByType = <E extends Event, T extends E['type']>(events: readonly Recorded<E>[], type: T) =>
  events.filter((event): event is Recorded<E> & { readonly type: T } => event.type === type);
