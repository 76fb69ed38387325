// A person's own data: what they did, and what was recorded about their account and membership.
import { type actsView, memberStream, personStream, type Somebody } from '#community';
import type { LogReader, StoredEvent } from '#event-log';
import { instantOf, maySee, type EventCatalogue, type Instant } from '#kernel';
import { recordedOf, SealBroken, type ReaderOf, type Secrets } from '#runtime';

export interface OwnEntry {
  readonly position: number;
  readonly time: Instant;
  readonly type: string;
  readonly by: string;
  readonly data: object;
}

interface Sources {
  readonly log: Pick<LogReader, 'readAll' | 'readStream'>;
  readonly catalogue: EventCatalogue;
  readonly secrets: Pick<Secrets, 'open'>;
  readonly acts: ReaderOf<typeof actsView.tables>;
  readonly position: number;
}

/** Events read before other requests get a turn. */
const STEP = 100;

/** Somebody could type text that only looks sealed, so it counts as theirs only if it opens. */
function openedFor(person: string, value: unknown, { secrets }: Sources): string | undefined {
  if (typeof value !== 'string' || !value.startsWith(`sealed.1.${person}.`)) return undefined;
  try {
    return secrets.open(value);
  } catch (error) {
    if (error instanceof SealBroken) return undefined;
    throw error;
  }
}

function entryOf(stored: StoredEvent, viewer: Somebody, sources: Sources): OwnEntry | undefined {
  const { catalogue } = sources;
  const event = recordedOf(catalogue, stored);
  if (!event) return undefined;
  // An office gives no access here, because officers' reads go on record.
  const isShown = maySee({ ...viewer, roles: [] }, catalogue.audienceOf(event));
  if (!isShown && event.actor !== viewer.person) return undefined;
  const fields = Object.entries(catalogue.toldOf(event) as object).flatMap(([name, value]: [string, unknown]) => {
    const text = openedFor(viewer.person, value, sources);
    return text !== undefined || isShown ? [[name, text ?? value] as const] : [];
  });
  const { position, time, type, actor } = event;
  return { position, time: instantOf(time), type, by: actor, data: Object.fromEntries(fields) };
}

function* eventsOf(person: string, { log, acts, position }: Sources): Generator<StoredEvent> {
  for (const stream of [personStream(person), memberStream(person)]) yield* log.readStream(stream);
  // A seeker must not be kept while other requests have their turn.
  const firstFrom = (from: number) => acts.act.seeker({ person }, 'oldest')(from);
  for (let at = firstFrom(1); at !== undefined && at <= position; at = firstFrom(at + 1)) yield* log.readAll(at - 1, 1);
}

/** Oldest first. */
export function* ownEntries(viewer: Somebody, sources: Sources): Generator<undefined, OwnEntry[]> {
  const entries = new Map<number, OwnEntry>();
  for (const stored of eventsOf(viewer.person, sources)) {
    const entry = stored.position <= sources.position ? entryOf(stored, viewer, sources) : undefined;
    if (entry && entries.set(entry.position, entry).size % STEP === 0) yield;
  }
  return [...entries.values()].toSorted((a, b) => a.position - b.position);
}
