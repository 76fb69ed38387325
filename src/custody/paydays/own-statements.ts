// A person's own statements, which stay hers when her membership ends. They have no totals, and nothing about others.
import { defined, type Instant } from '#kernel';
import type { Read } from '#runtime';
import type { PastChange, PaydayTerms, Statement } from './payday.events.ts';
import type { PaydayTables, paydaysView } from './paydays.view.ts';

export type OwnTerms = Pick<PaydayTerms, 'edition' | 'until' | 'day' | 'method' | 'share' | 'prices'>;

export interface OwnStatement extends Statement {
  readonly payday: string;
  readonly terms: OwnTerms;
  readonly changes: readonly PastChange[];
  readonly struckOutAt: Instant | null;
}

/** Only what her printed statement shows. The costs would tell what all sales fetched. */
function pickOwnTerms({ edition, until, day, method, share, prices }: PaydayTerms, own: Statement): OwnTerms {
  const weighed = own.goods.filter(({ unit, brought }) => unit === 'KGM' && brought);
  const ownPrices = prices?.filter((price) => weighed.some(({ material }) => material === price.material));
  const shared = weighed.length > 0 ? { share, prices: ownPrices } : {};
  return { until, day, method, ...defined({ edition, ...shared }) };
}

/** An amount is shared among the weighed loads of all materials, so any of them can change a member's share. */
const changesShares = ({ kind, unit }: PastChange): boolean =>
  unit === 'KGM' && ['load-corrected', 'load-moved', 'load-priced'].includes(kind);

export function pickOwnChanges<C extends PastChange>(changes: readonly C[], { goods, pay }: Statement): C[] {
  const corrections = pay.flatMap((one) => one.corrections ?? []);
  const materials = new Set([...goods, ...corrections].map(({ material }) => material));
  const hasCorrectedShare = corrections.some(({ material }) => material === undefined);
  const isHers = ({ material, products = [] }: C) => [material, ...products].some((one) => materials.has(one));
  return changes.filter((change) => isHers(change) || (hasCorrectedShare && changesShares(change)));
}

function toOwnStatement(
  tables: PaydayTables,
  { payday, member, goods, pay }: Read<typeof paydaysView.tables.statement.columns>,
): OwnStatement {
  const { terms, changes, struckOutAt } = tables.payday.require(payday);
  const own = { member, goods, pay };
  return { payday, terms: pickOwnTerms(terms, own), ...own, changes: pickOwnChanges(changes, own), struckOutAt };
}

/** Newest first. */
export function listOwnStatements(
  tables: PaydayTables,
  member: string,
  paging: { readonly after?: string; readonly limit?: number },
) {
  const page = tables.statement.list({ ...paging, where: { member }, order: 'newest' });
  return { ...page, rows: page.rows.map((row) => toOwnStatement(tables, row)) };
}

/** Oldest first. */
export const scanOwnStatements = (tables: PaydayTables, member: string) =>
  Iterator.from(tables.statement.scan({ member })).map((row) => toOwnStatement(tables, row));
