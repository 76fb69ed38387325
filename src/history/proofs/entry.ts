// Encodes a log row as a leaf of the Merkle tree. This format is published and must never change.
import type { EventMetadata, StoredEvent, StoredRow } from '#event-log';
import { sha256 } from '#kernel';
import { encodeBase64, parseHash } from './encoding.ts';
import { NotProven } from './not-proven.ts';

/** Everything needed to disclose one log row: its chain hash and its salt, both in base64, and its text. */
export type Entry = readonly [chain: string, salt: string, text: string];

/**
 * The event that a disclosed entry holds. It has no `attempt`, `index` or `recordedAt`, because folds do not need them.
 */
export type EntryEvent = Omit<StoredEvent, 'attempt' | 'index' | 'recordedAt'>;

/**
 * The secret salt for a row's leaf. Without a salt, anybody could guess a private entry's contents and test the guess
 * against the published hashes.
 * It is derived from the stored metadata, which is never disclosed and contains a keyed hash of the append.
 */
const deriveSalt = ({ chain, metadata }: StoredRow): Buffer => sha256(chain, Buffer.from(metadata));

function serialiseRow(row: StoredRow): string {
  const { actor, onBehalfOf = null, touches = [] } = JSON.parse(row.metadata) as EventMetadata;
  const { position, stream, revision, type, commandId, time } = row;
  const fields = [position, stream, revision, type, commandId, time, row.void, actor, onBehalfOf, touches];
  return `${JSON.stringify(fields).slice(0, -1)},${row.data}]`;
}

const computeLeaf = (chain: Uint8Array, salt: Buffer, text: string): Buffer =>
  Buffer.concat([chain, sha256(salt, Buffer.from(text))]);

export const toDisclosedEntry = (row: StoredRow): Entry => [
  encodeBase64(row.chain),
  encodeBase64(deriveSalt(row)),
  serialiseRow(row),
];

/** The row's 64-byte leaf, which reveals nothing about its contents. */
export const leafOfRow = (row: StoredRow): Buffer => computeLeaf(row.chain, deriveSalt(row), serialiseRow(row));

/** @throws NotProven */
export const leafOfEntry = ([chain, salt, text]: Entry): Buffer => computeLeaf(parseHash(chain), parseHash(salt), text);

const isText = (value: unknown): value is string => typeof value === 'string';
const isCount = (value: unknown): value is number =>
  typeof value === 'number' && Number.isSafeInteger(value) && value >= 0;

/**
 * Whether the value is an `Entry`. Strings with lone surrogates are rejected, because different ones would produce the
 * same hash.
 */
export const isEntry = (value: unknown): value is Entry =>
  Array.isArray(value) && value.length === 3 && value.every((part) => isText(part) && part.isWellFormed());

function parseJsonArray(text: string): unknown[] {
  try {
    const fields: unknown = JSON.parse(text);
    return Array.isArray(fields) ? fields : [];
  } catch {
    return [];
  }
}

/**
 * Parses an entry's event. This checks only its format, not that it is in any log.
 * @throws NotProven
 */
export function parseEntryEvent([, , text]: Entry): EntryEvent {
  const fields = parseJsonArray(text);
  const [position, stream, revision, type, commandId, time, isVoid, actor, onBehalfOf, touches, data] = fields;
  const isPlaced = isCount(position) && position > 0 && isText(stream) && isCount(revision) && isCount(time);
  const isNamed = isText(type) && isText(commandId) && isText(actor) && (onBehalfOf === null || isText(onBehalfOf));
  const isListed = Array.isArray(touches) && touches.every(isText);
  if (fields.length !== 11 || !isPlaced || !isNamed || !isListed || typeof isVoid !== 'boolean')
    throw new NotProven('malformed', 'an entry is damaged');
  const metadata = { actor, ...(onBehalfOf === null ? {} : { onBehalfOf }), ...(touches.length ? { touches } : {}) };
  return { position, stream, revision, type, commandId, time, void: isVoid, metadata, data };
}
