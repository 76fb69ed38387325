// Finds which of a file's tickets are already recorded. A matching number is not enough, because two weighbridges can
// issue the same one.
import { derivedId, inBaseUnit, msOf, quantityOf, type Quantity } from '#kernel';
import { materialAndCodeText, type Matching } from './matching.ts';
import type { localTimeConverter } from './local-time.ts';
import type { LoadFacts } from './reading/findings.ts';
import type { Ticket } from './reading/read-tickets.ts';
import { normaliseName } from './reading/vocabulary.ts';
import { handEnteredTicketKey, type TicketTables } from './ticket-files.view.ts';

export interface RecognitionContext {
  readonly community: string;
  readonly place: string;
  readonly files: TicketTables;
  readonly matching: Matching;
  readonly clock: ReturnType<typeof localTimeConverter>;
}

export interface RecordedLoad extends LoadFacts {
  readonly lot: string;
}

type TicketRow = NonNullable<ReturnType<TicketTables['ticket']['get']>>;

/**
 * How long after its weighing a ticket may have been entered by hand. If the dates are further apart, the same number
 * is assumed to belong to a different ticket.
 */
const TYPED_WITHIN_MS = 31 * 86_400_000;

export function isSameAmount(one: Quantity, other: Quantity): boolean {
  const a = inBaseUnit(one);
  const b = inBaseUnit(other);
  return a.amount === b.amount && a.unit === b.unit;
}

export class Recognition {
  /**
   * Lots already matched to a line of the file. Each lot matches only one line, so two identical loads stay separate.
   */
  private readonly claimed = new Set<string>();
  private readonly namesakes = new Map<string, TicketRow[]>();
  private readonly freeIds = new Map<string, string[]>();
  private readonly equalLoads = new Map<string, readonly TicketRow[]>();
  private readonly editable = new Map<string, TicketRow[]>();
  private readonly books: RecognitionContext;

  constructor(books: RecognitionContext) {
    this.books = books;
  }

  /** Returns the tickets that are not definitely recorded already. Call this before the other methods. */
  *findUnknownTickets(tickets: readonly Ticket[]): Generator<void, Set<Ticket>> {
    const unknown = new Set(tickets);
    for (const [identity, alike] of Map.groupBy(tickets, (ticket) => ticket.identity)) {
      yield* this.loadRecordedAndFreeIds(identity, alike.length);
      for (const ticket of alike.filter(({ state }) => state === 'incoming')) {
        const lot =
          this.findSameIdentity(ticket, (row) => this.matchesExactly(ticket, row))?.key ??
          this.findExactHandEnteredLot(ticket);
        if (lot) {
          this.claimed.add(lot);
          unknown.delete(ticket);
        }
        yield;
      }
    }
    return unknown;
  }

  /** Finds a recorded load that might be the same as this ticket. Only the keeper can tell. */
  findLookalike(ticket: Ticket, load: LoadFacts): RecordedLoad | undefined {
    const row =
      this.findSameIdentity(ticket, ({ material }) => material === load.material) ??
      this.findSameIdentity(ticket) ??
      this.findEqualLoad(ticket, load);
    if (!row) return this.findHandEnteredLoad(ticket);
    // Leave a row of another material unclaimed, because a later line of the same ticket may match it.
    if (row.material === load.material) this.claimed.add(row.key);
    return this.toRecordedLoad(row);
  }

  /**
   * Finds the load that a line without a number may have been before its amount was edited. Call this after
   * `findLookalike` has seen every line, so that it takes no load which another line matches better.
   */
  findEditedLoad({ ticket }: Ticket, { occurredAt, material, provenance }: LoadFacts): RecordedLoad | undefined {
    if (ticket !== '') return undefined;
    const where = { occurredAt, material, provenance };
    const isLeftOver = (row: TicketRow): boolean =>
      row.ticket === null && !this.claimed.has(row.key) && this.placeOf(row) === this.books.place;
    const key = JSON.stringify(where);
    const rows =
      this.editable.get(key) ?? Iterator.from(this.books.files.ticket.scan(where)).filter(isLeftOver).toArray();
    this.editable.set(key, rows);
    const row = rows.shift();
    if (row) this.claimed.add(row.key);
    return row && this.toRecordedLoad(row);
  }

  /** Whether a cancelled ticket matches a recorded load that no other line accounts for. */
  cancelsLoad(ticket: Ticket): boolean {
    return (
      this.findSameIdentity(
        ticket,
        (row) => ticket.quantity.amount === '0' || isSameAmount(quantityOf(row), ticket.quantity),
      ) !== undefined
    );
  }

  /** Frees recorded lots that the keeper said are different loads, so that other lines can match them. */
  releaseLots(lots: readonly string[]): void {
    for (const lot of lots) this.claimed.delete(lot);
  }

  /**
   * The lot id for a new ticket. It is derived from the ticket, so if two files with this ticket are imported at once,
   * only one can record it.
   */
  nextLotId({ identity }: Ticket): string {
    const lot = this.freeIds.get(identity)?.shift();
    if (!lot) throw new Error(`ticket ${identity} was not looked up`);
    return lot;
  }

  /**
   * Finds the recorded loads with this ticket identity, and the lot ids that are still free for it. Those ids are
   * derived from the identity and a counter that starts at 1. A refused load leaves a gap, so the search continues one
   * free id further than needed.
   */
  private *loadRecordedAndFreeIds(identity: string, needed: number): Generator<void, void> {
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

  private placeOf({ file }: TicketRow): string | null {
    return this.books.files.file.get(file)?.place ?? null;
  }

  private toRecordedLoad(row: TicketRow): RecordedLoad {
    const { key: lot, ticket, occurredAt, material, provenance } = row;
    return { lot, ticket, occurredAt, material, quantity: quantityOf(row), provenance, place: this.placeOf(row) };
  }

  private findSameIdentity(
    { identity }: Ticket,
    fits: (row: TicketRow) => boolean = () => true,
  ): TicketRow | undefined {
    return this.namesakes.get(identity)?.find((row) => !this.claimed.has(row.key) && fits(row));
  }

  /** Whether a recorded load matches everything that the ticket states. */
  private matchesExactly(ticket: Ticket, row: TicketRow): boolean {
    const { files, matching, clock, place } = this.books;
    const file = files.file.get(row.file);
    if (file?.place !== place || !isSameAmount(ticket.quantity, quantityOf(row))) return false;
    const weighedAt = clock(ticket.day, ticket.time);
    // A ticket time in the future was recorded as the time of the upload.
    const isSameTime = ticket.time === '' || weighedAt === msOf(row.occurredAt) || weighedAt > msOf(file.acceptedAt);
    const isSameSource = [ticket.source, matching.matchSource(ticket) ?? row.provenance]
      .map(normaliseName)
      .includes(normaliseName(row.provenance));
    const material = matching.matchMaterial(ticket);
    return isSameTime && isSameSource && (material ? material === row.material : materialAndCodeText(ticket) === '');
  }

  /**
   * Finds a recorded load with the same time, amount and material, where the ticket or the record has no ticket number.
   * The source must match too, unless the ticket has a time of day.
   */
  private findEqualLoad(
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

  private findHandEnteredLoad(ticket: Ticket): RecordedLoad | undefined {
    const { files, matching, clock } = this.books;
    const material = ticket.ticket && matching.matchMaterial(ticket);
    const load = material ? files.typed.get(handEnteredTicketKey({ ...ticket, material }))?.load : undefined;
    if (!load || this.claimed.has(load.lot)) return undefined;
    return Math.abs(msOf(load.occurredAt) - clock(ticket.day, ticket.time)) <= TYPED_WITHIN_MS ? load : undefined;
  }

  private findExactHandEnteredLot(ticket: Ticket): string | undefined {
    const load = this.findHandEnteredLoad(ticket);
    return load && isSameAmount(load.quantity, ticket.quantity) ? load.lot : undefined;
  }
}
