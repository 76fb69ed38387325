// Reads a log file synchronously, in pages. No statement stays open between calls, so readers never block a checkpoint.
import type { DatabaseSync } from 'node:sqlite';
import { LRUCache } from 'lru-cache';
import { LogFileRejected } from '../errors.ts';
import { prepareArrays } from './array-statement.ts';
import { assertChained, genesisHashOf, type StoredRow } from './chain.ts';
import { toDamageError } from './failure.ts';
import { hashOfCommand, hashOfName, openForReading, type CopySetting, type LogFileKind } from './schema.ts';
import { Touches, touchesOf } from './touches.ts';
import type { CommandTrace, Head, LogReader, ReadStreamOptions, StoredEvent, StoredFact } from '../event-log.ts';

const PAGE = 4096;
/** The page size for reading one append. Most have only a few events. */
const APPEND_PAGE = 8;
const CACHED_STREAMS = 10_000;

const EVENT =
  'e.position, e.revision, e.type, e.command, e.attempt, e.idx, e.recorded_at, e.time, e.void, e.data, e.metadata';
type EventCells = [number, number, number, string, number, number, number, number, number, string, string];
type NamedCells = [...EventCells, stream: string];
type RowCells = [...NamedCells, chain: Uint8Array];

/** A log file opened for reading; several may be open in one process, also in worker threads. */
export class SqliteLogReader implements LogReader {
  readonly file: string;
  readonly namespace: string;
  readonly kind: LogFileKind;
  /** Called with the reason when a read finds damage. */
  onDamage: (reason: string) => void = () => {};
  private readonly db: DatabaseSync;
  private readonly touches: Touches;
  private readonly genesis: string;
  private readonly streamIds = new LRUCache<string, number>({ max: CACHED_STREAMS });
  private readonly types = new Map<number, string>();
  private readonly statements: ReturnType<typeof prepareReads>;

  /** The file must already have passed its checks, so use `openCheckedReader` instead of calling this directly. */
  constructor(file: string) {
    this.file = file;
    this.db = openForReading(file);
    this.statements = prepareReads(this.db);
    this.touches = new Touches(this.db);
    this.namespace = this.readSetting('namespace') ?? '';
    this.kind = this.readSetting('kind') === 'copy' ? 'copy' : 'log';
    this.genesis = genesisHashOf(this.namespace).toString('hex');
  }

  head(): Head {
    const row = this.withDamageDetection(() => this.statements.head.all()[0]);
    if (!row) return { position: 0, time: 0, chain: this.genesis };
    return { position: row[0], time: row[1], chain: toHex(row[2]) };
  }

  streamHead(stream: string): { revision: number; position: number; inEffect: number | 'none' } | undefined {
    return this.withDamageDetection(() => {
      const id = this.streamId(stream);
      const last = id === undefined ? undefined : this.statements.streamHead.all(id)[0];
      if (id === undefined || !last) return undefined;
      const revision = last[0];
      const inEffect = last[2] === 0 ? revision : this.statements.streamInEffect.all(id)[0]?.[0];
      return { revision, position: last[1], inEffect: typeof inEffect === 'number' ? inEffect : 'none' };
    });
  }

  touchedAt(stream: string): number {
    return this.withDamageDetection(() => {
      const id = this.streamId(stream);
      return id === undefined ? 0 : this.touches.lastPosition(id);
    });
  }

  readStream(stream: string, { from = 0, limit, upTo, touchedAfter }: ReadStreamOptions = {}): StoredEvent[] {
    return this.withDamageDetection(() => {
      const id = this.streamId(stream);
      if (id === undefined) return [];
      const most = clampPageSize(limit);
      const to = upTo === undefined ? Number.MAX_SAFE_INTEGER : this.findLastRevisionUpTo(id, upTo);
      const readOwnEvents = (): StoredEvent[] =>
        this.statements.stream.all(id, from, to, most).map((cells) => this.toStoredEvent(cells, stream));
      if (touchedAfter === undefined) return readOwnEvents();
      // Read the stream's own events and the events that touch it in one transaction. A commit between the two reads
      // could make a cached fold apply events out of order, and it would stay wrong.
      return this.inOneTransaction(() => {
        const positions = this.touches.positionsBetween(id, touchedAfter, upTo ?? Number.MAX_SAFE_INTEGER, most);
        const touching = positions.flatMap((position) => this.readAll(position - 1, 1));
        return [...readOwnEvents(), ...touching].sort((a, b) => a.position - b.position).slice(0, most);
      });
    });
  }

  readAll(after: number, limit?: number, proof?: 'proven'): StoredEvent[] {
    return this.withDamageDetection(() => {
      const most = clampPageSize(limit);
      const found = proof ? this.readProvenRows(after, most) : this.statements.all.all(after, most);
      return found.map((cells) => this.toStoredEvent(cells, cells[11]));
    });
  }

  readOf(types: readonly string[], after: number, upTo: number): StoredEvent[] {
    return this.withDamageDetection(() =>
      this.statements.ofTypes
        .all(after, upTo, JSON.stringify(types))
        .map((cells) => this.toStoredEvent(cells, cells[11])),
    );
  }

  readFacts(types: readonly string[], after: number, upTo: number): StoredFact[] {
    return this.withDamageDetection(() =>
      this.statements.facts.all(after, upTo, JSON.stringify(types)).map(([position, revision, type, time, data]) => ({
        position,
        revision,
        type: this.typeNameOf(type),
        data: JSON.parse(data),
        time,
      })),
    );
  }

  /** Raw rows with their chain hashes, for verification. */
  readRows(after: number, limit?: number): StoredRow[] {
    return this.withDamageDetection(() =>
      this.statements.rows.all(after, clampPageSize(limit)).map((cells) => this.toStoredRow(cells)),
    );
  }

  /** Whether the stream, touch and command indexes all point to this row. */
  isIndexed(row: StoredRow): boolean {
    const id = this.streamId(row.stream);
    if (id === undefined || this.statements.place.all(id, row.revision)[0]?.[0] !== row.position) return false;
    const isTouched = (stream: string): boolean =>
      this.touches.positionsBetween(this.streamId(stream) ?? 0, row.position - 1, row.position, 1).length > 0;
    if (!touchesOf(row).every(isTouched)) return false;
    return (
      row.index > 0 || this.statements.command.all(hashOfCommand(row.commandId)).some(([at]) => at === row.position)
    );
  }

  /** Counts the rows of the touch index, up to a log position. */
  countTouches(upTo: number): number {
    return this.withDamageDetection(() => this.touches.count(upTo));
  }

  findCommand(commandId: string): CommandTrace | undefined {
    return this.withDamageDetection(() => {
      const events: StoredEvent[] = [];
      for (const [first] of this.statements.command.all(hashOfCommand(commandId))) {
        events.push(...this.readAppendAt(first, commandId));
      }
      return events.length === 0 ? undefined : { events };
    });
  }

  positionAt(time: number): number {
    return this.withDamageDetection(() => {
      let low = 0;
      let high = this.head().position;
      while (low < high) {
        const middle = Math.ceil((low + high) / 2);
        const at = this.statements.time.all(middle)[0]?.[0] as number;
        if (at <= time) low = middle;
        else high = middle - 1;
      }
      return low;
    });
  }

  chainAt(position: number): string | undefined {
    if (position === 0) return this.genesis;
    const row = this.withDamageDetection(() => this.statements.chain.all(position)[0]);
    return row && toHex(row[0]);
  }

  /** The wire names of all types of event in the log. */
  listTypes(): string[] {
    return this.withDamageDetection(() => this.statements.types.all().map(([, name]) => name));
  }

  readSetting(key: 'namespace' | 'kind' | CopySetting): string | undefined {
    return this.statements.setting.all(key)[0]?.[0];
  }

  close(): void {
    if (this.db.isOpen) this.db.close();
  }

  private readProvenRows(after: number, limit: number): RowCells[] {
    const found = this.statements.rows.all(after, limit);
    const before = found.length > 0 ? this.chainAt(after) : undefined;
    const toRow = (cells: RowCells) => this.toStoredRow(cells);
    if (before !== undefined) assertChained(this.file, Buffer.from(before, 'hex'), after, found.map(toRow));
    return found;
  }

  private inOneTransaction<R>(read: () => R): R {
    this.statements.begin.run();
    try {
      return read();
    } finally {
      if (this.db.isTransaction) this.statements.end.run();
    }
  }

  /** Runs a read, and reports SQLite corruption or malformed rows as damage. @throws LogFileRejected */
  private withDamageDetection<R>(read: () => R): R {
    try {
      return read();
    } catch (error) {
      const damage = toDamageError(this.file, error);
      if (!damage) throw error;
      this.onDamage(damage.message);
      throw damage;
    }
  }

  /** Reads one append: the consecutive rows from `first` that have the same command and attempt. */
  private readAppendAt(first: number, commandId: string): StoredEvent[] {
    const events: StoredEvent[] = [];
    for (;;) {
      const page = this.statements.all.all(first + events.length - 1, APPEND_PAGE);
      for (const cells of page) {
        if (cells[3] !== commandId) return events;
        const event = this.toStoredEvent(cells, cells[11]);
        const before = events.at(-1);
        if (before && (event.attempt !== before.attempt || event.index !== before.index + 1)) return events;
        events.push(event);
      }
      if (page.length < APPEND_PAGE) return events;
    }
  }

  /** A stream's last revision at or before a position, by binary search. */
  private findLastRevisionUpTo(id: number, position: number): number {
    const last = this.statements.streamHead.all(id)[0];
    if (!last || last[1] <= position) return Number.MAX_SAFE_INTEGER;
    let low = -1;
    let high = last[0] - 1;
    while (low < high) {
      const middle = Math.ceil((low + high) / 2);
      const at = this.statements.place.all(id, middle)[0]?.[0] as number;
      if (at <= position) low = middle;
      else high = middle - 1;
    }
    return low;
  }

  private streamId(name: string): number | undefined {
    const known = this.streamIds.get(name);
    if (known !== undefined) return known;
    const row = this.statements.streamId.all(hashOfName(name), name)[0];
    if (!row) return undefined;
    this.streamIds.set(name, row[0]);
    return row[0];
  }

  private toStoredEvent(cells: [...EventCells, ...unknown[]], stream: string): StoredEvent {
    return {
      position: cells[0],
      stream,
      revision: cells[1],
      type: this.typeNameOf(cells[2]),
      data: JSON.parse(cells[9]),
      metadata: JSON.parse(cells[10]),
      commandId: cells[3],
      attempt: cells[4],
      index: cells[5],
      recordedAt: cells[6],
      time: cells[7],
      void: cells[8] !== 0,
    };
  }

  private toStoredRow(cells: RowCells): StoredRow {
    return {
      position: cells[0],
      stream: cells[11],
      revision: cells[1],
      type: this.typeNameOf(cells[2]),
      commandId: cells[3],
      attempt: cells[4],
      index: cells[5],
      recordedAt: cells[6],
      time: cells[7],
      void: cells[8] !== 0,
      data: cells[9],
      metadata: cells[10],
      chain: cells[12],
    };
  }

  private typeNameOf(id: number): string {
    let name = this.types.get(id);
    if (name === undefined) {
      for (const [known, text] of this.statements.types.all()) this.types.set(known, text);
      name = this.types.get(id);
      if (name === undefined) throw new LogFileRejected(this.file, 'damaged', `event type ${id} is missing`);
    }
    return name;
  }
}

function prepareReads(db: DatabaseSync) {
  const prepare = <Cells extends readonly unknown[]>(sql: string) => prepareArrays<Cells>(db, sql);
  // `LIMIT +?` is deliberate: with a bare `LIMIT ?`, SQLite would recompile the statement every time it runs.
  const inOrder = 'FROM event e JOIN stream s ON s.id = e.stream WHERE e.position > ? ORDER BY e.position LIMIT +?';
  // The + stops SQLite from using an index on the type, so that it scans the range of positions.
  const ofTypes =
    'e.position > ? AND e.position <= ? AND +e.type IN (SELECT id FROM type WHERE name IN (SELECT value FROM json_each(?))) ORDER BY e.position';
  return {
    begin: db.prepare('BEGIN'),
    end: db.prepare('ROLLBACK'),
    head: prepare<[number, number, Uint8Array]>(
      'SELECT position, time, chain FROM event ORDER BY position DESC LIMIT 1',
    ),
    streamId: prepare<[number]>('SELECT id FROM stream WHERE hash = ? AND name = ?'),
    streamHead: prepare<[number, number, number]>(
      'SELECT revision, position, void FROM event WHERE stream = ? ORDER BY revision DESC LIMIT 1',
    ),
    streamInEffect: prepare<[number]>(
      'SELECT revision FROM event WHERE stream = ? AND void = 0 ORDER BY revision DESC LIMIT 1',
    ),
    stream: prepare<EventCells>(
      `SELECT ${EVENT} FROM event e WHERE e.stream = ? AND e.revision BETWEEN ? AND ? ORDER BY e.revision LIMIT +?`,
    ),
    place: prepare<[number]>('SELECT position FROM event WHERE stream = ? AND revision = ?'),
    all: prepare<NamedCells>(`SELECT ${EVENT}, s.name ${inOrder}`),
    rows: prepare<RowCells>(`SELECT ${EVENT}, s.name, e.chain ${inOrder}`),
    ofTypes: prepare<NamedCells>(
      `SELECT ${EVENT}, s.name FROM event e JOIN stream s ON s.id = e.stream WHERE ${ofTypes}`,
    ),
    facts: prepare<[number, number, number, number, string]>(
      `SELECT e.position, e.revision, e.type, e.time, e.data FROM event e WHERE e.void = 0 AND ${ofTypes}`,
    ),
    command: prepare<[number]>('SELECT position FROM command WHERE hash = ? ORDER BY position'),
    time: prepare<[number]>('SELECT time FROM event WHERE position = ?'),
    chain: prepare<[Uint8Array]>('SELECT chain FROM event WHERE position = ?'),
    types: prepare<[number, string]>('SELECT id, name FROM type'),
    setting: prepare<[string]>('SELECT value FROM log WHERE key = ?'),
  };
}

const clampPageSize = (limit = PAGE): number => Math.min(limit, PAGE);

const toHex = (cell: Uint8Array): string => Buffer.from(cell).toString('hex');
