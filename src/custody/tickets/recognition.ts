// Recognises the tickets of a file among the loads on record. A number proves nothing by itself: two weighbridges can both issue it.
import { derivedId, inBaseUnit, msOf, quantityOf, type Quantity } from '#kernel';
import { materialText, type Matching } from './matching.ts';
import type { clockIn } from './reading/dates.ts';
import type { LoadFacts } from './reading/findings.ts';
import type { Ticket } from './reading/read-tickets.ts';
import { nameKey } from './reading/vocabulary.ts';
import { typedKey, type TicketTables } from './ticket-files.view.ts';

export interface Comparing {
  readonly community: string;
  readonly place: string;
  readonly files: TicketTables;
  readonly matching: Matching;
  readonly clock: ReturnType<typeof clockIn>;
}

export interface RecordedLoad extends LoadFacts {
  readonly lot: string;
}

type TicketRow = NonNullable<ReturnType<TicketTables['ticket']['get']>>;

/** A ticket may be typed in days after the weighing. Beyond this, its number is taken to have come round again. */
const TYPED_WITHIN_MS = 31 * 86_400_000;

export function isSameAmount(one: Quantity, other: Quantity): boolean {
  const [a, b] = [inBaseUnit(one), inBaseUnit(other)];
  return a.amount === b.amount && a.unit === b.unit;
}

export class Recognition {
  /** Lots that a line of the file accounts for. Each stands for one line only, so that two equal loads stay two. */
  private readonly claimed = new Set<string>();
  private readonly namesakes = new Map<string, TicketRow[]>();
  private readonly freeIds = new Map<string, string[]>();
  private readonly equalLoads = new Map<string, readonly TicketRow[]>();
  private readonly books: Comparing;

  constructor(books: Comparing) {
    this.books = books;
  }

  /** Gives the tickets that are not certain to be on record. Call it first. */
  *unknownAmong(tickets: readonly Ticket[]): Generator<void, Set<Ticket>> {
    const unknown = new Set(tickets);
    for (const [identity, alike] of Map.groupBy(tickets, (ticket) => ticket.identity)) {
      yield* this.lookUp(identity, alike.length);
      for (const ticket of alike.filter(({ state }) => state === 'incoming')) {
        const lot = this.namesake(ticket, (row) => this.agrees(ticket, row))?.key ?? this.typedExactly(ticket);
        if (lot) {
          this.claimed.add(lot);
          unknown.delete(ticket);
        }
        yield;
      }
    }
    return unknown;
  }

  /** A load on record that may be this one: only the keeper can tell. */
  lookalike(ticket: Ticket, load: LoadFacts): RecordedLoad | undefined {
    const row =
      this.namesake(ticket, ({ material }) => material === load.material) ??
      this.namesake(ticket) ??
      this.equalLoad(ticket, load);
    if (!row) return this.typed(ticket);
    const { key: lot, occurredAt, material, provenance } = row;
    // A row of another material stays available: a later line of the same ticket may be the one that it belongs to.
    if (material === load.material) this.claimed.add(lot);
    const place = this.books.files.file.get(row.file)?.place ?? null;
    return { lot, ticket: row.ticket, occurredAt, material, quantity: quantityOf(row), provenance, place };
  }

  /** Whether a cancelled ticket is on record, with no other line to account for it. */
  cancelsLoad(ticket: Ticket): boolean {
    return (
      this.namesake(
        ticket,
        (row) => ticket.quantity.amount === '0' || isSameAmount(quantityOf(row), ticket.quantity),
      ) !== undefined
    );
  }

  /** These lookalikes turned out to be other loads. */
  release(lots: readonly string[]): void {
    for (const lot of lots) this.claimed.delete(lot);
  }

  /** Files that are recorded at the same time choose the same id, so only one of them can record the ticket. */
  newLot({ identity }: Ticket): string {
    const lot = this.freeIds.get(identity)?.shift();
    if (!lot) throw new Error(`ticket ${identity} was not looked up`);
    return lot;
  }

  /** Loads with one identity are numbered from 1. A refused one leaves a gap, so the search goes beyond the ids it needs. */
  private *lookUp(identity: string, needed: number): Generator<void, void> {
    const rows: TicketRow[] = [];
    const free: string[] = [];
    for (let count = 1; free.length <= needed; count += 1) {
      const lot = derivedId(this.books.community, `ticket ${identity}|${count}`);
      const row = this.books.files.ticket.get(lot);
      if (row) rows.push(row);
      else free.push(lot);
      yield;
    }
    this.namesakes.set(identity, rows);
    this.freeIds.set(identity, free);
  }

  private namesake({ identity }: Ticket, fits: (row: TicketRow) => boolean = () => true): TicketRow | undefined {
    return this.namesakes.get(identity)?.find((row) => !this.claimed.has(row.key) && fits(row));
  }

  /** In everything that the ticket states. */
  private agrees(ticket: Ticket, row: TicketRow): boolean {
    const { files, matching, clock, place } = this.books;
    const file = files.file.get(row.file);
    if (file?.place !== place || !isSameAmount(ticket.quantity, quantityOf(row))) return false;
    const weighedAt = clock(ticket.day, ticket.time);
    // A time that was still to come went on record as the time of the upload.
    const isSameTime = ticket.time === '' || weighedAt === msOf(row.occurredAt) || weighedAt > msOf(file.acceptedAt);
    const isSameSource = [ticket.source, matching.source(ticket) ?? row.provenance]
      .map(nameKey)
      .includes(nameKey(row.provenance));
    const material = matching.material(ticket);
    return isSameTime && isSameSource && (material ? material === row.material : materialText(ticket) === '');
  }

  /** The same load may come once with a number and once without. If even its time matches, its source may have been respelled. */
  private equalLoad(
    { ticket, time }: Ticket,
    { occurredAt, material, quantity: { amount }, provenance }: LoadFacts,
  ): TicketRow | undefined {
    const key = `${occurredAt} ${amount}`;
    const rows = this.equalLoads.get(key) ?? [...this.books.files.ticket.scan({ occurredAt, amount })];
    this.equalLoads.set(key, rows);
    const isAlike = (row: TicketRow): boolean =>
      row.material === material && (time !== '' || row.provenance === provenance);
    return rows.find((row) => !(ticket && row.ticket) && isAlike(row) && !this.claimed.has(row.key));
  }

  private typed(ticket: Ticket): RecordedLoad | undefined {
    const { files, matching, clock } = this.books;
    const material = ticket.ticket && matching.material(ticket);
    const load = material
      ? (files.typed.get(typedKey({ ...ticket, material }))?.load as RecordedLoad | undefined)
      : undefined;
    if (!load || this.claimed.has(load.lot)) return undefined;
    return Math.abs(msOf(load.occurredAt) - clock(ticket.day, ticket.time)) <= TYPED_WITHIN_MS ? load : undefined;
  }

  private typedExactly(ticket: Ticket): string | undefined {
    const load = this.typed(ticket);
    return load && isSameAmount(load.quantity, ticket.quantity) ? load.lot : undefined;
  }
}
