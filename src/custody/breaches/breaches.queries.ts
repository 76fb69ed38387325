// Reads reports and breaches. They are for members and auditors.
import { defined, mayReadWithdrawn, maySee, quantityOf, type Viewer } from '#kernel';
import { toPageOptions, type Page, type Read, type ReaderOf, type RequestedPage } from '#runtime';
import { listActiveHolders, type CommunityTables } from '#community';
import { saleLineOf, type SalesTables } from '../trade/sales.queries.ts';
import type { breachesView, BreachLine, BreachState } from './breaches.view.ts';
import { listReportConfirmers } from './breach.context.ts';

type Tables = typeof breachesView.tables;

type BreachRow = Read<Tables['breach']['columns']>;

export const BREACH_OUTCOMES = [
  'waiting',
  'declined',
  'withdrawn',
  'cancelled',
  'breach',
  'afterVote',
  'allowed',
] as const;
type BreachOutcome = (typeof BREACH_OUTCOMES)[number];

/** Its texts are decrypted, and null if they were erased. */
export type Breach = BreachRow & { readonly outcome: BreachOutcome };

/** A booked one is a breach only if it broke a rule. */
function outcomeOf({ state, lines }: BreachRow): BreachOutcome {
  if (state !== 'booked') return state;
  if (lines.some(({ broke }) => broke.length > 0)) return 'breach';
  return lines.some(({ predates }) => predates.length > 0) ? 'afterVote' : 'allowed';
}

export interface BreachSources {
  readonly breaches: ReaderOf<Tables>;
  readonly sales: SalesTables;
  readonly viewer: Viewer;
  readonly open: (sealed: string) => string | undefined;
}

/** A booked line follows its sale's corrections. */
function asSold({ sales, viewer }: BreachSources, line: BreachLine): BreachLine {
  const sold = line.transfer === undefined ? undefined : saleLineOf(sales, viewer, line.transfer);
  if (sold?.state !== 'accepted') return line;
  const { price: _, ...unpriced } = line;
  return { ...unpriced, quantity: quantityOf(sold), ...(sold.price && { price: sold.price }) };
}

export function findBreach(sources: BreachSources, id: string): Breach | undefined {
  const { breaches, viewer, open } = sources;
  const row = maySee(viewer, ['community']) ? breaches.breach.get(id) : undefined;
  if (!row) return undefined;
  const decrypt = (sealed: string | null) => (sealed && open(sealed)) ?? null;
  const lines = row.lines.map((line) => asSold(sources, line));
  const isHidden = row.state === 'withdrawn' && !mayReadWithdrawn(viewer, [row.enteredBy]);
  const explanation = isHidden ? null : decrypt(row.explanation);
  return { ...row, outcome: outcomeOf(row), lines, explanation, reason: decrypt(row.reason) };
}

export function findBreachOfSale(sources: BreachSources, sale: string): Breach | undefined {
  const id = sources.breaches.ofSale.get(sale)?.breach;
  return id === undefined ? undefined : findBreach(sources, id);
}

interface BreachFilter extends RequestedPage {
  /** A protocol's code, a barrier's id or a buyer's id. */
  readonly about?: string | undefined;
  readonly state?: BreachState | undefined;
}

/** The last entered comes first. With both filters, a page may be shorter than its limit. */
export function listBreaches(sources: BreachSources, { about, state, ...asked }: BreachFilter): Page<Breach> {
  const { breach, mention } = sources.breaches;
  if (!maySee(sources.viewer, ['community'])) return { rows: [] };
  const options = { ...toPageOptions(asked), order: 'newest' } as const;
  const page =
    about === undefined
      ? breach.list({ where: defined({ state }), ...options })
      : mention.list({ where: { about }, ...options });
  const found = page.rows.flatMap((row) => findBreach(sources, 'breach' in row ? row.breach : row.key) ?? []);
  return { ...page, rows: found.filter((row) => state === undefined || row.state === state) };
}

export const listConfirmersOf = (people: CommunityTables, { enteredBy }: Breach): readonly string[] =>
  listReportConfirmers(enteredBy, (role) => listActiveHolders(people, role));

/** Whether the viewer made the report, and has yet to say why the material left. An erased explanation was given. */
export function owesExplanation({ breaches, viewer }: BreachSources, id: string): boolean {
  const { isReported, state, enteredBy, explanation } = breaches.breach.require(id);
  const isLive = state === 'waiting' || state === 'booked';
  return isReported && isLive && enteredBy === viewer.person && explanation === null;
}
