// Totals the material that came in, went out or was refused at a gathering, using the ledger and the defence log.
import { CAUSES, type Cause, type CustodyTables, type LedgerTables } from '#custody';
import type { LedgerEntryRow } from '#custody/ledger';
import { findReportOfOffer, type DefenceTables } from '../defence-log/index.ts';
import { add, inBaseUnit, isPositive, negated, quantityOf, type Quantity } from '#kernel';
import type { ListOptions, Page } from '#runtime';

/** Whether a change in a lot's quantity counts as material that came in or went out. */
const WAY_OF_CAUSE: Readonly<Record<Cause, 'in' | 'out' | 'neither'>> = {
  intake: 'in',
  found: 'neither',
  made: 'neither',
  used: 'neither',
  disposed: 'out',
  lost: 'neither',
  taken: 'neither',
};

export interface MaterialTotal {
  readonly material: string;
  readonly quantity: Quantity;
}

export interface MaterialReport {
  readonly cameIn: readonly MaterialTotal[];
  readonly wentOut: readonly MaterialTotal[];
  /** The amounts in refused requests and denied offers. A lot that was requested twice counts twice. */
  readonly refused: readonly MaterialTotal[];
  readonly refusals: number;
}

export interface MaterialSources {
  /** The log position at which the gathering started. */
  readonly start: number;
  readonly lotsAtStart: CustodyTables['lot'];
  /** These three sets of tables (`custody`, `ledger` and `defence`) are read as of the gathering's end. */
  readonly custody: CustodyTables;
  readonly ledger: LedgerTables;
  readonly defence: DefenceTables;
}

interface Whereabouts {
  readonly place: string | null;
  readonly custodian: string;
}

interface Listable<R> {
  list(options: Pick<ListOptions<never>, 'order' | 'after'>): Page<R>;
}

/**
 * Collects the rows that were added after a log position, oldest first. Yields between pages, so that other work can
 * run.
 */
function* rowsAddedAfter<R extends { readonly since: number }>(
  table: Listable<R>,
  position: number,
): Generator<void, R[]> {
  const found: R[] = [];
  for (let page = table.list({ order: 'newest' }); ; page = table.list({ order: 'newest', after: page.next })) {
    const rows = page.rows.filter(({ since }) => since > position);
    found.push(...rows);
    if (rows.length < page.rows.length || page.next === undefined) return found.toReversed();
    yield;
  }
}

class Totals {
  private readonly totals = new Map<string, MaterialTotal>();

  add(material: string, more: Quantity): void {
    const quantity = inBaseUnit(more);
    const key = `${material} ${quantity.unit}`;
    const before = this.totals.get(key)?.quantity;
    this.totals.set(key, { material, quantity: before ? add(before, quantity) : quantity });
  }

  list(): MaterialTotal[] {
    return [...this.totals.values()].filter(({ quantity }) => isPositive(quantity));
  }
}

/** Replays the ledger entries in order, and totals the material that enters and leaves the site. */
class SiteFlows {
  readonly cameIn = new Totals();
  readonly wentOut = new Totals();
  private readonly moved = new Map<string, Whereabouts>();
  private readonly site: string | null;
  private readonly sources: MaterialSources;

  constructor(site: string | null, sources: MaterialSources) {
    this.site = site;
    this.sources = sources;
  }

  /**
   * Whether the lot is at the site. A request without a lot has no location, so it counts only in a community-wide
   * report.
   */
  isAtSite(lot: string | null): boolean {
    if (lot === null) return this.site === null;
    const at = this.moved.get(lot) ?? this.sources.lotsAtStart.get(lot);
    if (!at || this.sources.custody.outsider.get(at.custodian)) return false;
    return this.site === null || this.site === at.place || this.site === at.custodian;
  }

  applyEntry(entry: LedgerEntryRow): void {
    const { lot, material, kind, otherLot, unit } = entry;
    const wasThere = this.isAtSite(lot);
    this.moved.set(lot, entry);
    const isThere = this.isAtSite(lot);
    const change = quantityOf(entry);
    const balance = quantityOf({ amount: entry.balance, unit });
    const cause = CAUSES.find((one) => one === kind);
    const way = cause && WAY_OF_CAUSE[cause];
    if (kind === 'moved' || entry.formerCustodian !== null) this.countMovement(wasThere, isThere, material, balance);
    // A split or merge has two entries. Count only the second, which belongs to the lot that receives the material.
    else if (otherLot !== null && isPositive(change))
      this.countMovement(this.isAtSite(otherLot), isThere, material, change);
    else if (way === 'in') this.countMovement(false, isThere, material, change);
    else if (way === 'out') this.countMovement(isThere, false, material, negated(change));
  }

  private countMovement(wasThere: boolean, isThere: boolean, material: string, quantity: Quantity): void {
    if (isThere !== wasThere) (isThere ? this.cameIn : this.wentOut).add(material, quantity);
  }
}

/**
 * Builds the report. This generator yields between batches, so run it with `runInSteps`.
 * @param site a facility or a place, or null for the whole community
 */
export function* buildMaterialReport(site: string | null, sources: MaterialSources): Generator<void, MaterialReport> {
  const { start, ledger, defence } = sources;
  const happenings = [
    ...(yield* rowsAddedAfter(ledger.entry, start)),
    ...(yield* rowsAddedAfter(defence.attempt, start)),
    ...(yield* rowsAddedAfter(defence.deniedOffer, start)).filter(({ key }) => !findReportOfOffer(defence, key)),
  ].toSorted((a, b) => a.since - b.since);
  const passages = new SiteFlows(site, sources);
  const refused = new Totals();
  let refusals = 0;
  for (const [index, one] of happenings.entries()) {
    if (index % 100 === 99) yield;
    if ('balance' in one) passages.applyEntry(one);
    else if (passages.isAtSite(one.lot)) {
      refused.add(one.material, quantityOf(one));
      refusals += 1;
    }
  }
  return { cameIn: passages.cameIn.list(), wentOut: passages.wentOut.list(), refused: refused.list(), refusals };
}
