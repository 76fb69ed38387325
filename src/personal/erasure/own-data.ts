// A person's own data: what they did, and what was recorded about their account and membership.
import { type actsView, memberStream, personStream, type Somebody } from '#community';
import type { LogReader, StoredEvent } from '#event-log';
import { instantOf, maySee, type EventCatalogue, type Instant } from '#kernel';
import { toRecordedEvent, SealBroken, type ReaderOf, type Secrets } from '#runtime';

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

/** How many events to read before yielding to the event loop. */
const STEP = 100;

/**
 * Decrypts a value if it is one of the person's own encrypted texts, and otherwise returns undefined. A user can type
 * text that merely looks encrypted, so failing to decrypt is not an error.
 */
function decryptOwnText(person: string, value: unknown, { secrets }: Sources): string | undefined {
  if (typeof value !== 'string' || !value.startsWith(`sealed.1.${person}.`)) return undefined;
  try {
    return secrets.open(value);
  } catch (error) {
    if (error instanceof SealBroken) return undefined;
    throw error;
  }
}

function toOwnEntry(stored: StoredEvent, viewer: Somebody, sources: Sources): OwnEntry | undefined {
  const { catalogue } = sources;
  const event = toRecordedEvent(catalogue, stored);
  if (!event) return undefined;
  // Check visibility as if the viewer had no roles. If the export included events that only officers may see, each
  // would have to be recorded as a disclosure.
  const isShown = maySee({ ...viewer, roles: [] }, catalogue.audienceOf(event));
  if (!isShown && event.actor !== viewer.person) return undefined;
  const fields = Object.entries(catalogue.visibleDataOf(event) as object).flatMap(
    ([name, value]: [string, unknown]) => {
      const text = decryptOwnText(viewer.person, value, sources);
      return text !== undefined || isShown ? [[name, text ?? value] as const] : [];
    },
  );
  const { position, time, type, actor } = event;
  return { position, time: instantOf(time), type, by: actor, data: Object.fromEntries(fields) };
}

function* readEventsOfPerson(person: string, { log, acts, position }: Sources): Generator<StoredEvent> {
  for (const stream of [personStream(person), memberStream(person)]) yield* log.readStream(stream);
  // Create a new seeker for each look-up. This generator pauses between look-ups, and a seeker must not be kept across
  // a pause.
  const findFirstActFrom = (from: number) => acts.act.seeker({ person }, 'oldest')(from);
  for (let at = findFirstActFrom(1); at !== undefined && at <= position; at = findFirstActFrom(at + 1))
    yield* log.readAll(at - 1, 1);
}

/** Collects the log entries for a person's data export, oldest first. */
export function* collectOwnEntries(viewer: Somebody, sources: Sources): Generator<undefined, OwnEntry[]> {
  const entries = new Map<number, OwnEntry>();
  for (const stored of readEventsOfPerson(viewer.person, sources)) {
    const entry = stored.position <= sources.position ? toOwnEntry(stored, viewer, sources) : undefined;
    if (entry && entries.set(entry.position, entry).size % STEP === 0) yield;
  }
  return [...entries.values()].toSorted((a, b) => a.position - b.position);
}
