// Encodes a log row as a leaf of the Merkle tree. This format is published and must never change.
import type { EventMetadata, StoredEvent, StoredRow } from '#event-log';
import { sha256 } from '#kernel';
import { base64, parseHash } from './encoding.ts';
import { NotProven } from './not-proven.ts';

/** Everything needed to disclose one row: its chain hash and salt in base64, and its text. */
export type Entry = readonly [chain: string, salt: string, text: string];

/** An entry omits `attempt`, `index` and `recordedAt`, which folds do not need. */
export type EntryEvent = Omit<StoredEvent, 'attempt' | 'index' | 'recordedAt'>;

/**
 * The salt is derived from the stored metadata, which is never disclosed and contains a keyed hash shared by all events
 * of an append. Without that secret, anyone could use the surrounding hashes to test guesses at a private entry's
 * contents.
 */
const saltOf = ({ chain, metadata }: StoredRow): Buffer => sha256(chain, Buffer.from(metadata));

function textOf(row: StoredRow): string {
  const { actor, onBehalfOf = null, touches = [] } = JSON.parse(row.metadata) as EventMetadata;
  const { position, stream, revision, type, commandId, time } = row;
  const fields = [position, stream, revision, type, commandId, time, row.void, actor, onBehalfOf, touches];
  return `${JSON.stringify(fields).slice(0, -1)},${row.data}]`;
}

const leafOf = (chain: Uint8Array, salt: Buffer, text: string): Buffer =>
  Buffer.concat([chain, sha256(salt, Buffer.from(text))]);

export const entryOf = (row: StoredRow): Entry => [base64(row.chain), base64(saltOf(row)), textOf(row)];

/** The row's 64-byte leaf, which reveals nothing about its contents. */
export const leafOfRow = (row: StoredRow): Buffer => leafOf(row.chain, saltOf(row), textOf(row));

/** @throws NotProven */
export const leafOfEntry = ([chain, salt, text]: Entry): Buffer => leafOf(parseHash(chain), parseHash(salt), text);

const isText = (value: unknown): value is string => typeof value === 'string';
const isCount = (value: unknown): value is number => Number.isSafeInteger(value) && (value as number) >= 0;

/** Rejects lone surrogates, which would all be hashed as the same replacement character. */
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
