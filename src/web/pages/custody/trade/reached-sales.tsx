// Tells whoever enters or confirms a correction which sales it reaches, with their value before and after.
import type { VNode } from 'preact';
import { materialCustodyView, type CustodyTables } from '#custody';
import { add, isNegative, type Quantity } from '#kernel';
import type { CommandExecutor } from '#runtime';
import { Phrase } from '#web/kit/phrase.tsx';
import type { Visit } from '#web/visit.ts';
import { loaderOfCachedStreams } from '#custody/lots/leaving.ts';
import { describeMaterialAmount } from '../lots/naming.ts';
import type { Money } from '#custody/trade/money.ts';
import { sumMoney } from '#custody/trade/price.ts';
import { findReachedLines, type PlannedCorrection, type ReachedLine } from '#custody/trade/reached-lines.ts';
import { tradeRejections } from '#custody/trade/rejections.ts';
import { foreseeValue, saleById, type SaleLine } from '#custody/trade/sales.queries.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { howSaleStands } from '#custody/trade/standing.ts';
import { isSold } from './lines.tsx';
import { describeNewAmount, formatMoney, formatSaleName, materialNameOf } from './wording.ts';

type Executor = Pick<CommandExecutor, 'folds'>;

interface ReachedSale {
  readonly sale: string;
  readonly lines: readonly ReachedLine[];
  readonly before: readonly Money[];
  readonly after: readonly Money[];
}

/** The details of the rejection `SaleWouldChange`. */
interface SalesToCheck {
  readonly sales: readonly ReachedSale[];
  readonly checked: string;
}

/** A correction that would leave less than nothing is refused when it is sent. */
function amountAfter({ amount, unit }: SaleLine, change: Quantity | undefined): Quantity {
  const after = change ? add({ amount, unit }, change) : { amount, unit };
  return isNegative(after) ? { amount: '0', unit } : after;
}

async function foreseeSales(visit: Visit, { folds }: Executor, corrections: readonly PlannedCorrection[]) {
  const tables = await visit.read(salesView);
  const load = loaderOfCachedStreams(folds);
  const reached = findReachedLines(corrections, tables, visit.viewer, load);
  return Array.from(
    Map.groupBy(reached, ({ line }) => line.sale),
    ([sale, lines]): ReachedSale => {
      const all = saleById(tables, visit.viewer, sale)?.lines.filter(isSold) ?? [];
      const changeOf = ({ key }: SaleLine) => lines.find(({ line }) => line.key === key)?.change;
      const after = sumMoney(all.map((line) => foreseeValue(tables, line, amountAfter(line, changeOf(line)))));
      return { sale, lines, before: howSaleStands(all).total, after };
    },
  );
}

const changesValue = ({ before, after }: ReachedSale): boolean => JSON.stringify(before) !== JSON.stringify(after);

/** @throws Rejection SaleWouldChange, unless the form has already shown these new values */
export async function assertSalesChecked(visit: Visit, executor: Executor, corrections: readonly PlannedCorrection[]) {
  const sales = await foreseeSales(visit, executor, corrections);
  const checked = sales.flatMap(({ after }) => after.map(({ amount }) => amount)).join(' ');
  if (sales.some(changesValue) && checked !== visit.submittedField('checked'))
    throw tradeRejections.SaleWouldChange({ sales, checked } satisfies SalesToCheck);
}

/** Set if the form is shown again only so that its sender sees what it does to a sale. */
export function salesToCheckOn({ refused }: Visit): SalesToCheck | undefined {
  const { name, details } = refused?.rejection ?? {};
  return name === 'SaleWouldChange' ? (details as unknown as SalesToCheck) : undefined;
}

export function CheckedSalesField({ visit }: { readonly visit: Visit }) {
  const checked = salesToCheckOn(visit)?.checked;
  return checked === undefined ? null : <input type="hidden" name="checked" value={checked} />;
}

function describeLine(visit: Visit, custody: CustodyTables, { line, follows, change }: ReachedLine): string {
  const words = visit.words.custody.trade.reached;
  if (!change) return words[follows ? 'willFollow' : 'stays']({ goods: describeMaterialAmount(visit, custody, line) });
  const amounts = describeNewAmount(visit, amountAfter(line, change), line);
  const text = words.follows({ material: materialNameOf(visit, line), amounts });
  return amountAfter(line, change).amount === '0' ? `${text} ${words.emptied}` : text;
}

function describeTotal(visit: Visit, sale: ReachedSale) {
  const words = visit.words.custody.trade.reached;
  const before = formatMoney(visit, ...sale.before);
  if (!changesValue(sale)) return before && words.total({ total: before });
  return <Phrase of={words.newTotal({ before, after: formatMoney(visit, ...sale.after) })} />;
}

export async function renderReachedSales(
  visit: Visit,
  executor: Executor,
  corrections: readonly PlannedCorrection[],
): Promise<VNode | undefined> {
  const toCheck = salesToCheckOn(visit);
  const sales = toCheck?.sales ?? (visit.isPast ? [] : await foreseeSales(visit, executor, corrections));
  if (sales.length === 0) return undefined;
  const { say } = visit;
  const words = visit.words.custody.trade.reached;
  const custody = await visit.read(materialCustodyView);
  const nameSale = ({ sale, to, day }: SaleLine) =>
    words.sale({ sale: formatSaleName(visit, sale), buyer: visit.name(to), day: say.day(say.noonOn(day)) });
  const alert = { class: 'yours', role: 'alert', tabindex: -1, id: 'mend', autofocus: true } as const;
  return (
    <section {...(toCheck && alert)}>
      <h2>{toCheck ? words.check : words.title}</h2>
      {sales.map((one) => (
        <p>
          <a href={`/sales/${one.sale}`}>{one.lines[0] && nameSale(one.lines[0].line)}</a>.{' '}
          {one.lines.map((line) => describeLine(visit, custody, line)).join(' ')} {describeTotal(visit, one)}
        </p>
      ))}
      {toCheck && <p>{words.notRecordedYet}</p>}
    </section>
  );
}
