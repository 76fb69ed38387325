// An inquiry is a query that reads the log directly, and may read any number of events.
import { readStreamHistory, type LogReader } from '#event-log';
import type { Event, EventCatalogue, Fold, Place, Recorded, Rejection } from '#kernel';
import { toRecordedEvent } from '../recorded.ts';

export interface Inquiry<A = never, R = unknown> {
  /** Unique in the service. */
  readonly name: string;
  /**
   * Must be pure: the same log gives the same answer. May be async. The question and the answer must be plain data.
   * @throws Rejection
   */
  readonly answer: (log: WholeLog, asked: A) => R;
  /** Set if the question is an uploaded file. It then gets a thread of its own, which ends with the answer. */
  readonly confined?: Confinement;
}

export interface Confinement {
  readonly heapMb: number;
  /** The refusal for a question that needs more memory. */
  readonly tooLarge: () => Rejection;
}

/** Runs an inquiry as of a position that the log has already reached. @throws Rejection */
export type Inquire = <A, R>(inquiry: Inquiry<A, R>, asked: A, asOf: number) => Promise<Awaited<R>>;

/** The log up to a position, as an inquiry sees it. Void events and unknown event types are left out. */
export interface WholeLog {
  /** Says who may see each event. */
  readonly catalogue: EventCatalogue;
  fold<E extends Event, S>(fold: Fold<E, S>, stream: string): S;
  /** Events of the given types (their names in code) with after < position ≤ upTo, in order. */
  events<E extends Event>(types: readonly E['type'][], after: number, upTo: number): Iterable<Recorded<E>>;
  /** Like `events`, but without the actor and command id, which halves the cost. Use it to count millions of events. */
  facts<E extends Event>(types: readonly E['type'][], after: number, upTo: number): Iterable<Fact<E>>;
}

/** An event with only its position, revision and time. */
type Fact<E extends Event> = E extends Event ? E & Pick<Place, 'position' | 'revision' | 'time'> : never;

/** A stream's own events, plus the events of other streams that also affect it, in log order. */
export function readStreamEvents<E extends Event = Event>(log: WholeLog, stream: string): Recorded<E>[] {
  const events: Recorded<E>[] = [];
  log.fold<E, undefined>({ name: 'events', initial: undefined, evolve: (_, event) => void events.push(event) }, stream);
  return events;
}

/** How many positions one SQL statement reads, so that no statement stays open while events are processed. */
const SPAN = 4_096;

export function readLogAsOf(
  log: Pick<LogReader, 'readStream' | 'readOf' | 'readFacts'>,
  catalogue: EventCatalogue,
  asOf: number,
): WholeLog {
  function* readInPages<S>(
    read: (types: readonly string[], after: number, upTo: number) => readonly S[],
    types: readonly string[],
    after: number,
    upTo: number,
  ): Iterable<readonly S[]> {
    const wires = types.flatMap((type) => catalogue.wireNamesOf(type));
    const end = Math.min(upTo, asOf);
    for (let begin = after; begin < end; begin += SPAN) yield read(wires, begin, Math.min(begin + SPAN, end));
  }
  return {
    catalogue,
    fold<E extends Event, S>({ initial, evolve }: Fold<E, S>, stream: string): S {
      let state = initial;
      for (const stored of readStreamHistory(log, stream, { upTo: asOf })) {
        const event = toRecordedEvent(catalogue, stored);
        if (event) state = evolve(state, event as never);
      }
      return state;
    },
    *events<E extends Event>(types: readonly E['type'][], after: number, upTo: number): Iterable<Recorded<E>> {
      for (const page of readInPages((...span) => log.readOf(...span), types, after, upTo)) {
        for (const stored of page) {
          const event = toRecordedEvent(catalogue, stored);
          if (event) yield event as unknown as Recorded<E>;
        }
      }
    },
    *facts<E extends Event>(types: readonly E['type'][], after: number, upTo: number): Iterable<Fact<E>> {
      for (const page of readInPages((...span) => log.readFacts(...span), types, after, upTo)) {
        for (const { type, data, position, revision, time } of page) {
          const event = catalogue.decode(type, data);
          if (event) yield { type: event.type, data: event.data, position, revision, time } as unknown as Fact<E>;
        }
      }
    },
  };
}
