// Writes rows with their positions and chain hashes, and tracks each stream's head. The caller must hold a transaction.
import type { DatabaseSync } from 'node:sqlite';
import { LRUCache } from 'lru-cache';
import { prepareArrays } from './array-statement.ts';
import { computeChainHash, genesisHashOf } from './chain.ts';
import { hashOfCommand, hashOfName, type CopySetting } from './schema.ts';
import { Touches, touchesOf } from './touches.ts';

/**
 * The current end of a stream. `revision` is that of its last event, and `inEffect` that of its last non-void event.
 * Both are -1 if there is no such event.
 */
export interface StreamHead {
  id: number;
  revision: number;
  inEffect: number;
  /** The position of the last event that touched the stream, or 0. */
  touchedAt: number;
}

/** The log's last row, which the next row builds on. */
export interface LogEnd {
  position: number;
  time: number;
  chain: Uint8Array;
}

export interface NewRow {
  readonly stream: string;
  readonly revision: number;
  readonly type: string;
  readonly commandId: string;
  readonly attempt: number;
  readonly index: number;
  readonly recordedAt: number;
  readonly void: boolean;
  readonly data: string;
  readonly metadata: string;
}

/** An append that is already in the log. */
export interface FoundAppend {
  readonly stream: string;
  readonly attempt: number;
  readonly void: boolean;
  readonly firstPosition: number;
  readonly firstRevision: number;
  readonly lastPosition: number;
  readonly revision: number;
  readonly time: number;
}

const CACHED_STREAMS = 20_000;

export class LogRows {
  end: LogEnd;
  private readonly statements: ReturnType<typeof prepareWrites>;
  private readonly touches: Touches;
  private readonly heads = new LRUCache<string, StreamHead>({ max: CACHED_STREAMS });
  private readonly types = new Map<string, number>();
  private readonly genesis: Uint8Array;

  constructor(db: DatabaseSync, namespace: string) {
    this.statements = prepareWrites(db);
    this.touches = new Touches(db);
    this.genesis = genesisHashOf(namespace);
    this.end = this.readEnd();
  }

  /** Returns undefined if the stream does not exist. */
  headOf(stream: string): StreamHead | undefined {
    const known = this.heads.get(stream);
    if (known) return known;
    const id = this.statements.streamId.all(hashOfName(stream), stream)[0]?.[0];
    if (id === undefined) return undefined;
    const [revision = -1, isVoid] = this.statements.streamHead.all(id)[0] ?? [];
    const inEffect = isVoid === 0 ? revision : (this.statements.streamInEffect.all(id)[0]?.[0] ?? -1);
    return this.cacheHead(stream, { id, revision, inEffect, touchedAt: this.touches.lastPosition(id) });
  }

  /** A command's appends, in log order. */
  appendsOf(commandId: string): FoundAppend[] {
    const positions = this.statements.command.all(hashOfCommand(commandId));
    return positions.flatMap(([position]) => this.readAppendAt(position, commandId) ?? []);
  }

  /**
   * If the row continues the append at the end of the log, returns whether that append is void. Otherwise returns
   * undefined.
   */
  findAppendContinuedBy(
    row: Pick<NewRow, 'stream' | 'revision' | 'commandId' | 'attempt' | 'index'>,
  ): { void: boolean } | undefined {
    const last = this.statements.row.all(this.end.position)[0];
    if (!last) return undefined;
    const [stream, revision, commandId, attempt, index, isVoid] = last;
    const goesOn =
      stream === row.stream &&
      revision === row.revision - 1 &&
      commandId === row.commandId &&
      attempt === row.attempt &&
      index === row.index - 1;
    return goesOn ? { void: isVoid !== 0 } : undefined;
  }

  /** Adds a row to the end of the log, and returns its log time. `begins` marks the first row of an append. */
  add(row: NewRow, begins: boolean): number {
    const head = this.headOf(row.stream) ?? this.addStream(row.stream);
    const position = this.end.position + 1;
    const time = Math.max(this.end.time, row.recordedAt);
    const chain = computeChainHash(this.end.chain, { ...row, position, time });
    this.statements.addEvent.run(
      position,
      head.id,
      row.revision,
      this.findOrAddTypeId(row.type),
      row.commandId,
      row.attempt,
      row.index,
      row.recordedAt,
      time,
      row.void ? 1 : 0,
      row.data,
      row.metadata,
      chain,
    );
    if (begins) this.statements.addCommand.run(hashOfCommand(row.commandId), position);
    head.revision = row.revision;
    if (!row.void) head.inEffect = row.revision;
    for (const stream of touchesOf(row)) {
      const touched = this.headOf(stream) ?? this.addStream(stream);
      this.touches.add(touched.id, position);
      touched.touchedAt = position;
    }
    this.end = { position, time, chain };
    return time;
  }

  readSetting(key: CopySetting): string | undefined {
    return this.statements.setting.all(key)[0]?.[0];
  }

  writeSetting(key: CopySetting | 'written-again', value: string): void {
    this.statements.set.run(key, value);
  }

  private readAppendAt(first: number, commandId: string): FoundAppend | undefined {
    const [row] = this.statements.row.all(first);
    if (!row || row[2] !== commandId) return undefined;
    let last = row;
    let position = first;
    for (;;) {
      const [next] = this.statements.row.all(position + 1);
      if (!next || next[2] !== commandId || next[3] !== row[3] || next[4] !== last[4] + 1) break;
      last = next;
      position += 1;
    }
    return {
      stream: row[0],
      attempt: row[3],
      void: row[5] !== 0,
      firstPosition: first,
      firstRevision: row[1],
      lastPosition: position,
      revision: last[1],
      time: last[6],
    };
  }

  private addStream(name: string): StreamHead {
    const { lastInsertRowid } = this.statements.addStream.run(hashOfName(name), name);
    return this.cacheHead(name, { id: Number(lastInsertRowid), revision: -1, inEffect: -1, touchedAt: 0 });
  }

  private cacheHead(name: string, head: StreamHead): StreamHead {
    this.heads.set(name, head);
    return head;
  }

  private findOrAddTypeId(name: string): number {
    let id = this.types.get(name) ?? this.statements.typeId.all(name)[0]?.[0];
    id ??= Number(this.statements.addType.run(name).lastInsertRowid);
    this.types.set(name, id);
    return id;
  }

  private readEnd(): LogEnd {
    const row = this.statements.end.all()[0];
    if (!row) return { position: 0, time: 0, chain: this.genesis };
    return { position: row[0], time: row[1], chain: row[2] };
  }
}

function prepareWrites(db: DatabaseSync) {
  const prepare = <Cells extends readonly unknown[]>(sql: string) => prepareArrays<Cells>(db, sql);
  return {
    end: prepare<[number, number, Uint8Array]>(
      'SELECT position, time, chain FROM event ORDER BY position DESC LIMIT 1',
    ),
    row: prepare<
      [string, number, string, number, number, number, number]
    >(`SELECT s.name, e.revision, e.command, e.attempt, e.idx, e.void, e.time
      FROM event e JOIN stream s ON s.id = e.stream WHERE e.position = ?`),
    streamId: prepare<[number]>('SELECT id FROM stream WHERE hash = ? AND name = ?'),
    streamHead: prepare<[number, number]>(
      'SELECT revision, void FROM event WHERE stream = ? ORDER BY revision DESC LIMIT 1',
    ),
    streamInEffect: prepare<[number]>(
      'SELECT revision FROM event WHERE stream = ? AND void = 0 ORDER BY revision DESC LIMIT 1',
    ),
    typeId: prepare<[number]>('SELECT id FROM type WHERE name = ?'),
    command: prepare<[number]>('SELECT position FROM command WHERE hash = ? ORDER BY position'),
    setting: prepare<[string]>('SELECT value FROM log WHERE key = ?'),
    addEvent: db.prepare('INSERT INTO event VALUES (?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?, ?)'),
    addStream: db.prepare('INSERT INTO stream (hash, name) VALUES (?, ?)'),
    addType: db.prepare('INSERT INTO type (name) VALUES (?)'),
    addCommand: db.prepare('INSERT INTO command VALUES (?, ?)'),
    set: db.prepare('INSERT INTO log VALUES (?, ?) ON CONFLICT DO UPDATE SET value = excluded.value'),
  };
}
