// A person's own data: what they did, and what others recorded about them.
import { type actsView, memberStream, personStream, type Somebody } from '#community';
import type { broughtView, LoadRow, OwnStatement } from '#custody';
import { readStreamHistory, type LogReader, type StoredEvent } from '#event-log';
import type { BallotEvent } from '#governance';
import { instantOf, maySee, type Event, type EventCatalogue, type Instant } from '#kernel';
import {
  currentAudienceOf,
  nextStep,
  redactEvent,
  SealBroken,
  toRecordedEvent,
  type Folds,
  type ReaderOf,
  type Secrets,
} from '#runtime';
import { REACHES, type RecordTables } from '#history/record';

export interface OwnEntry {
  readonly position: number;
  readonly time: Instant;
  readonly type: string;
  readonly by: string;
  readonly data: object;
}

export type OwnLoad = Pick<LoadRow, 'material' | 'amount' | 'unit' | 'at' | 'by'> & { readonly lot: string };

export interface OwnData {
  readonly person: string;
  readonly name: string | null;
  readonly entries: readonly OwnEntry[];
  readonly loads: readonly OwnLoad[];
  readonly statements: readonly OwnStatement[];
}

interface EntrySources {
  readonly log: Pick<LogReader, 'readAll' | 'readStream'>;
  readonly catalogue: EventCatalogue;
  readonly folds: Folds;
  readonly secrets: Pick<Secrets, 'open'>;
  readonly acts: ReaderOf<typeof actsView.tables>;
  readonly record: RecordTables;
  readonly position: number;
}

interface Sources extends EntrySources {
  readonly brought: ReaderOf<typeof broughtView.tables>;
  readonly statements: Iterable<OwnStatement>;
}

/** How many events to read before yielding to the event loop. */
const STEP = 200;

/**
 * Decrypts a value if it is one of the person's own encrypted texts, and otherwise returns undefined. A user can type
 * text that merely looks encrypted, so failing to decrypt is not an error.
 */
function decryptOwnText(person: string, value: unknown, { secrets }: EntrySources): string | undefined {
  if (typeof value !== 'string' || !value.startsWith(`sealed.1.${person}.`)) return undefined;
  try {
    return secrets.open(value);
  } catch (error) {
    if (error instanceof SealBroken) return undefined;
    throw error;
  }
}

/** Only members may read ballots, but one's own stay one's own. */
const isOwnBallot = ({ type, data }: Event, person: string): boolean =>
  (type === 'BallotCast' || type === 'BallotWithdrawn') && (data as BallotEvent['data']).voter === person;

function toOwnEntry(stored: StoredEvent, viewer: Somebody, sources: EntrySources): OwnEntry | undefined {
  const { catalogue, folds, log } = sources;
  const event = toRecordedEvent(catalogue, stored);
  if (!event) return undefined;
  // Check visibility as if the viewer had no roles. If the export included events that only officers may see, each
  // would have to be recorded as a disclosure.
  const isShown =
    isOwnBallot(event, viewer.person) || maySee({ ...viewer, roles: [] }, currentAudienceOf(catalogue, log, event));
  if (!isShown && event.actor !== viewer.person) return undefined;
  const redacted = redactEvent(catalogue, folds, event, { ...viewer, roles: [] });
  const fields = Object.entries(catalogue.visibleDataOf(redacted, viewer) as object).flatMap(
    ([name, value]: [string, unknown]) => {
      const text = decryptOwnText(viewer.person, value, sources);
      return text !== undefined || isShown ? [[name, text ?? value] as const] : [];
    },
  );
  const { position, time, type, actor } = event;
  return { position, time: instantOf(time), type, by: actor, data: Object.fromEntries(fields) };
}

function* readEventsOf(rows: Iterable<{ readonly since: number }>, { log }: EntrySources): Generator<StoredEvent> {
  for (const { since } of rows) yield* log.readAll(since - 1, 1);
}

/** The load that an event is about, as it stands after corrections, if it is still the person's. */
function findOwnLoad({ data }: StoredEvent, person: string, { brought }: Sources): OwnLoad | undefined {
  const { lot } = data as { readonly lot?: unknown };
  const load = typeof lot === 'string' ? brought.load.get(lot) : undefined;
  if (load?.member !== person) return undefined;
  const { key, material, amount, unit, at, by } = load;
  return { lot: key, material, amount, unit, at, by };
}

/**
 * Merges the person's acts, the streams of their account and membership, and the entries that name them: oldest first,
 * and each event once. It starts after the position `after`.
 */
function* readEventsOfPerson(person: string, sources: EntrySources, after = 0): Generator<StoredEvent> {
  const { log, position: upTo } = sources;
  // `touchedAfter` leaves out the events of other streams that touch these.
  const streams = [personStream(person), memberStream(person)].map((stream) =>
    readStreamHistory(log, stream, { upTo, touchedAfter: upTo }),
  );
  const firstFact = `${after}.0`;
  const naming = REACHES.map((reach) => sources.record.entry.scan({ reach, tag: person }, firstFact));
  const listed = [sources.acts.act.scan({ person }, firstFact), ...naming].map((rows) => readEventsOf(rows, sources));
  const readers = [...streams, ...listed];
  let heads: (StoredEvent | undefined)[] = readers.map((reader) => reader.next().value);
  for (;;) {
    const [oldest] = heads.filter((head) => head !== undefined).toSorted((a, b) => a.position - b.position);
    if (!oldest) return;
    if (oldest.position > after) yield oldest;
    heads = heads.map((head, index) => (head?.position === oldest.position ? readers[index]?.next().value : head));
  }
}

/** The `entries` of a person's data that follow the position `after`. */
export function* scanOwnEntries(viewer: Somebody, sources: EntrySources, after: number): Generator<OwnEntry> {
  for (const stored of readEventsOfPerson(viewer.person, sources, after)) {
    const entry = toOwnEntry(stored, viewer, sources);
    if (entry) yield entry;
  }
}

const toIndentedJson = (value: object, indent: string): string =>
  JSON.stringify(value, undefined, 2).replaceAll('\n', `\n${indent}`);

/** Yields the `OwnData` as JSON, piece by piece. Only the last piece closes its brackets, so a part is never valid. */
export async function* writeOwnData(viewer: Somebody, name: OwnData['name'], sources: Sources): AsyncGenerator<string> {
  let piece = `{\n  "person": ${JSON.stringify(viewer.person)},\n  "name": ${JSON.stringify(name)},\n  "entries": [`;
  let read = 0;
  let isEmpty = true;
  const loads = new Map<string, OwnLoad>();
  for (const stored of readEventsOfPerson(viewer.person, sources)) {
    const entry = toOwnEntry(stored, viewer, sources);
    if (entry) piece += `${isEmpty ? '' : ','}\n    ${toIndentedJson(entry, '    ')}`;
    isEmpty &&= !entry;
    const load = findOwnLoad(stored, viewer.person, sources);
    if (load) loads.set(load.lot, load);
    if (++read % STEP > 0) continue;
    yield piece;
    piece = '';
    await nextStep();
  }
  yield `${piece}${isEmpty ? '' : '\n  '}],\n  "loads": ${toIndentedJson([...loads.values()], '  ')},\n`;
  yield `  "statements": ${toIndentedJson([...sources.statements], '  ')}\n}\n`;
}
