// `revoked.jsonl` lists the commands that shut somebody out, so that a restore can send them again. It lies in the data
// directory and beside the backups. A copy inside a backup would be as old as that backup's log.
import { appendFileSync, existsSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { CHARTER_STREAM } from '#community';
import type { LogReader, StoredEvent } from '#event-log';
import type { Event, Instant } from '#kernel';

export interface Revocation {
  /** Versions up to 2.0 did not note the community or the position. */
  readonly community?: string | undefined;
  readonly position?: number;
  readonly at: Instant;
  readonly command: string;
  readonly actor: string;
  readonly onBehalfOf?: string;
  readonly fields: Readonly<Record<string, unknown>>;
}

export type Repeat = Omit<Revocation, 'at'> & Partial<Pick<Revocation, 'at'>>;
export type Log = Pick<LogReader, 'readStream' | 'readAll'>;
export type Repeater<D> = (data: D, event: StoredEvent, log: Log) => Repeat | Repeat[];
export type Repeaters<E extends Event> = { readonly [T in E['type']]?: Repeater<Extract<E, { type: T }>['data']> };

const fileIn = (directory: string): string => join(directory, 'revoked.jsonl');

export const sizeOfRevocations = (directory: string): number =>
  statSync(fileIn(directory), { throwIfNoEntry: false })?.size ?? 0;

/** A line that a crash cut short gives nothing. */
function parseLine(line: string): Revocation[] {
  try {
    return line.endsWith('}}') ? [JSON.parse(line) as Revocation] : [];
  } catch {
    return [];
  }
}

/** Oldest first. */
export const readRevocations = (directory: string): Revocation[] =>
  existsSync(fileIn(directory)) ? readFileSync(fileIn(directory), 'utf8').split('\n').flatMap(parseLine) : [];

/** Appends those that the directory's file lacks. */
export function addRevocations(directory: string, revocations: readonly Revocation[]): void {
  if (revocations.length === 0) return;
  // The leading line break keeps a line whole after one that a crash cut short.
  const toLines = (all: readonly Revocation[]) => new Set(all.map((one) => `\n${JSON.stringify(one)}`));
  const missing = toLines(revocations).difference(toLines(readRevocations(directory)));
  if (missing.size > 0) appendFileSync(fileIn(directory), [...missing].join(''), { mode: 0o600, flush: true });
}

export function communityOf(log: Pick<LogReader, 'readStream'>): string | undefined {
  const [founding] = log.readStream(CHARTER_STREAM, { limit: 1 });
  return (founding?.data as { readonly community: string } | undefined)?.community;
}

/** Two communities may keep their backups in one directory, and know a person by the same id. */
export const readOwnRevocations = (directory: string, own: string | undefined): Revocation[] =>
  readRevocations(directory).filter(({ community = own }) => community === own);

/** The people who were erased, and the files that were deleted. That is for good, so its time does not matter. */
export function listDestroyed(revocations: readonly Revocation[]) {
  const listField = (name: string, field: string): string[] =>
    revocations.filter(({ command }) => command === name).map(({ fields }) => String(fields[field]));
  return {
    people: listField('OrderErasure', 'person'),
    media: listField('WithdrawMedium', 'medium'),
    evidence: listField('DeleteEvidence', 'hash'),
  };
}
