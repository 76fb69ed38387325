// Nothing is paid on a sale whose figures are in doubt: it is left for the next payday.
import { msOf } from '#kernel';
import { correctionsView } from '../corrections/corrections.view.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { salesView } from '../trade/sales.view.ts';
import type { SoldLine } from './step.ts';
import type { ReadView } from './view-reader.ts';

/**
 * The sales for which a correction waits: of the sale, of the lot that it sold, or of an earlier load of its material.
 * Such a load can be part of any later sale, whichever lot it went into.
 */
export async function listSalesInDoubt(
  read: ReadView,
  position: number,
  lines: readonly SoldLine[],
): Promise<string[]> {
  const ledger = await read(ledgerView, position);
  const sales = new Set(Array.from((await read(salesView, position)).waiting.scan(), ({ key }) => key));
  const corrections = [...(await read(correctionsView, position)).correction.scan({ state: 'waiting' })];
  const lots = new Set(corrections.map(({ lot }) => lot));
  const loads = corrections
    .flatMap(({ cause, entry }) => (cause === 'intake' ? ledger.entry.require(`${entry}.0`) : []))
    .filter(({ owner }) => ledger.ourSide.get(owner));
  const followsLoad = ({ material, unit, time }: SoldLine) =>
    loads.some((load) => load.material === material && load.unit === unit && msOf(load.at) <= time);
  const inDoubt = lines.filter((line) => sales.has(line.sale) || lots.has(line.lot) || followsLoad(line));
  return [...new Set(inDoubt.map(({ sale }) => sale))];
}

/** Whether any of these lines has changed between the two log positions, or has come into doubt. */
export async function isAnyOutdated(read: ReadView, until: number, head: number, lines: readonly SoldLine[]) {
  const changed = new Set(Array.from((await read(salesView, head)).line.changedAfter(until), ({ key }) => key));
  if (lines.some(({ key }) => changed.has(key))) return true;
  return (await listSalesInDoubt(read, head, lines)).length > 0;
}
