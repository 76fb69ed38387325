// Messages to and from the writer thread. They are flat arrays, because cloning objects costs twice as much.
import type { EncodedAppend } from '../append-encoding.ts';
import type { ConflictKind } from '../errors.ts';
import type { Guard } from '../event-log.ts';

/** -1 stands for 'none'. */
export type RevisionOrNone = number;

export interface AppendOperation {
  readonly kind: 'append';
  readonly stream: string;
  readonly expected: RevisionOrNone;
  readonly commandId: string;
  readonly attempt: number;
  readonly recordedAt: number;
  readonly guards: readonly FlatGuard[];
  readonly types: readonly string[];
  readonly datas: readonly string[];
  readonly metadatas: readonly string[];
}

export interface FlatGuard {
  readonly stream: string;
  readonly revision: RevisionOrNone;
  /** The position of the last event that touched the stream, or 0 if none has. */
  readonly touchedAt: number;
}

export interface FollowedRow {
  readonly stream: string;
  readonly revision: number;
  readonly type: string;
  readonly commandId: string;
  readonly attempt: number;
  readonly index: number;
  readonly eventId: string;
  readonly recordedAt: number;
  readonly data: string;
  readonly metadata: string;
  readonly sourcePosition: string;
  readonly wasVoid?: boolean | undefined;
  readonly guards: readonly FlatGuard[];
}

/** An event in the log's namespace that somebody else wrote. It takes no position. */
export interface ForeignEvent {
  readonly foreign: true;
  /** Set if this stands for all of the stream's events from before the copy began: their number. */
  readonly earlier?: number;
  readonly stream: string;
  readonly type: string;
  readonly sourcePosition: string;
}

export interface FollowOperation {
  readonly kind: 'follow';
  /**
   * The cluster position at which the previous batch ended, or '' for the first batch. This batch is stored only if the
   * previous one was.
   */
  readonly after: string;
  readonly rows: readonly (FollowedRow | ForeignEvent)[];
}

export type Operation = AppendOperation | FollowOperation;

export type Reply =
  | {
      readonly kind: 'appended';
      readonly first: number;
      readonly last: number;
      readonly revision: number;
      readonly time: number;
    }
  | { readonly kind: 'followed'; readonly last: number; readonly source: string }
  | {
      readonly kind: 'conflict';
      readonly of: ConflictKind;
      readonly stream: string;
      readonly expected: RevisionOrNone;
      readonly actual: RevisionOrNone;
    }
  | { readonly kind: 'already' }
  | { readonly kind: 'diverged'; readonly reason: string }
  | { readonly kind: 'unavailable'; readonly outcome: 'none' | 'unknown'; readonly reason: string };

/** A message from the writer: replies in the order of the operations, or a change of its state. */
export type FromWriter =
  | { readonly replies: readonly unknown[] }
  | { readonly state: 'ok' }
  | { readonly state: 'unavailable' | 'diverged'; readonly reason: string }
  | { readonly state: 'closed' };

/** To the writer: operations, or 'close' when no more will come. */
export type ToWriter = readonly unknown[] | 'close';

const encodeRevision = (revision: number | 'none'): RevisionOrNone => (revision === 'none' ? -1 : revision);
export const decodeRevision = (revision: RevisionOrNone): number | 'none' => (revision === -1 ? 'none' : revision);

type Guards = readonly Guard[];

function writeGuards(to: unknown[], guards: Guards): void {
  to.push(guards.length);
  for (const { stream, revision, touchedAt = 0 } of guards) to.push(stream, encodeRevision(revision), touchedAt);
}

export function writeAppend(to: unknown[], append: EncodedAppend, recordedAt: number): void {
  const { stream, expected, commandId, attempt, types, datas, metadatas } = append;
  to.push('append', stream, encodeRevision(expected), commandId, attempt, recordedAt);
  writeGuards(to, append.guards);
  to.push(types.length);
  for (let i = 0; i < types.length; i++) to.push(types[i], datas[i], metadatas[i]);
}

export function writeFollow(
  to: unknown[],
  after: string,
  rows: readonly ((Omit<FollowedRow, 'guards'> & { readonly guards: Guards }) | ForeignEvent)[],
): void {
  to.push('follow', after, rows.length);
  for (const row of rows) {
    to.push('foreign' in row, row.stream, row.type, row.sourcePosition);
    if ('foreign' in row) {
      to.push(row.earlier ?? 0);
      continue;
    }
    to.push(row.revision, row.commandId, row.attempt, row.index, row.eventId, row.recordedAt);
    to.push(row.data, row.metadata, row.wasVoid);
    writeGuards(to, row.guards);
  }
}

/** Reads the fields of a flat array in order. */
class Fields {
  private readonly fields: readonly unknown[];
  private at = 0;

  constructor(fields: readonly unknown[]) {
    this.fields = fields;
  }

  get done(): boolean {
    return this.at >= this.fields.length;
  }

  readText(): string {
    return this.fields[this.at++] as string;
  }

  readNumber(): number {
    return this.fields[this.at++] as number;
  }

  readFlag(): boolean | undefined {
    return this.fields[this.at++] as boolean | undefined;
  }

  readList<T>(read: () => T): T[] {
    const count = this.readNumber();
    const found: T[] = [];
    for (let i = 0; i < count; i++) found.push(read());
    return found;
  }
}

export function readOperations(flat: readonly unknown[]): Operation[] {
  const fields = new Fields(flat);
  const operations: Operation[] = [];
  const readGuard = (): FlatGuard => ({
    stream: fields.readText(),
    revision: fields.readNumber(),
    touchedAt: fields.readNumber(),
  });
  while (!fields.done)
    operations.push(fields.readText() === 'append' ? readAppend(fields, readGuard) : readFollow(fields, readGuard));
  return operations;
}

function readAppend(fields: Fields, guard: () => FlatGuard): AppendOperation {
  const stream = fields.readText();
  const expected = fields.readNumber();
  const commandId = fields.readText();
  const attempt = fields.readNumber();
  const recordedAt = fields.readNumber();
  const guards = fields.readList(guard);
  const types: string[] = [];
  const datas: string[] = [];
  const metadatas = fields.readList(() => {
    types.push(fields.readText());
    datas.push(fields.readText());
    return fields.readText();
  });
  return { kind: 'append', stream, expected, commandId, attempt, recordedAt, guards, types, datas, metadatas };
}

function readFollow(fields: Fields, guard: () => FlatGuard): FollowOperation {
  const after = fields.readText();
  const rows = fields.readList((): FollowedRow | ForeignEvent => {
    const foreign = fields.readFlag();
    const stream = fields.readText();
    const type = fields.readText();
    const sourcePosition = fields.readText();
    if (foreign) return { foreign, stream, type, sourcePosition, earlier: fields.readNumber() };
    const revision = fields.readNumber();
    const commandId = fields.readText();
    const attempt = fields.readNumber();
    const index = fields.readNumber();
    const eventId = fields.readText();
    const recordedAt = fields.readNumber();
    const data = fields.readText();
    const metadata = fields.readText();
    return {
      stream,
      revision,
      type,
      commandId,
      attempt,
      index,
      eventId,
      recordedAt,
      data,
      metadata,
      sourcePosition,
      wasVoid: fields.readFlag(),
      guards: fields.readList(guard),
    };
  });
  return { kind: 'follow', after, rows };
}

export function writeReply(to: unknown[], reply: Reply): void {
  to.push(reply.kind);
  if (reply.kind === 'appended') to.push(reply.first, reply.last, reply.revision, reply.time);
  else if (reply.kind === 'followed') to.push(reply.last, reply.source);
  else if (reply.kind === 'conflict') to.push(reply.of, reply.stream, reply.expected, reply.actual);
  else if (reply.kind === 'diverged') to.push(reply.reason);
  else if (reply.kind === 'unavailable') to.push(reply.outcome, reply.reason);
}

export function readReplies(flat: readonly unknown[]): Reply[] {
  const fields = new Fields(flat);
  const replies: Reply[] = [];
  while (!fields.done) replies.push(readReply(fields));
  return replies;
}

function readReply(fields: Fields): Reply {
  const kind = fields.readText() as Reply['kind'];
  switch (kind) {
    case 'appended':
      return {
        kind,
        first: fields.readNumber(),
        last: fields.readNumber(),
        revision: fields.readNumber(),
        time: fields.readNumber(),
      };
    case 'followed':
      return { kind, last: fields.readNumber(), source: fields.readText() };
    case 'conflict':
      return {
        kind,
        of: fields.readText() as ConflictKind,
        stream: fields.readText(),
        expected: fields.readNumber(),
        actual: fields.readNumber(),
      };
    case 'already':
      return { kind };
    case 'diverged':
      return { kind, reason: fields.readText() };
    case 'unavailable':
      return { kind, outcome: fields.readText() as 'none' | 'unknown', reason: fields.readText() };
  }
}
