// Divides the books twice: as they stood at the last payday, and as they stand for the next.
import { runInSteps } from '#runtime';
import { broughtView } from '../brought/brought.view.ts';
import { ledgerView } from '../ledger/ledger.view.ts';
import { productionView } from '../runs/production.view.ts';
import { salesView } from '../trade/sales.view.ts';
import { divideAsPaid, findCheckpoint, hasCheckpoints, identifyPayday } from './checkpoints.ts';
import { Division, START } from './division.ts';
import { Dues, listDueSales } from './dues.ts';
import { isFirstEdition, rulesOf } from './editions.ts';
import { readFirstParts, type FirstParts } from './first-edition.ts';
import { listPastChanges } from './past-changes.ts';
import type { PaydayTerms } from './payday.events.ts';
import type { PaydayRow } from './paydays.view.ts';
import { listPostponed, readDoubts } from './postponed.ts';
import type { StockTables } from './steps.ts';
import type { ReadView } from './view-reader.ts';

const readBooks = async (read: ReadView, position: number): Promise<StockTables> => ({
  brought: await read(broughtView, position),
  ledger: await read(ledgerView, position),
  production: await read(productionView, position),
  sales: await read(salesView, position),
});

/** The last that were read. They never change. */
let firstParts: { readonly of: string; readonly parts: FirstParts } | undefined;

async function loadFirstParts(read: ReadView, recorded: readonly PaydayRow[], draft: PaydayTerms): Promise<FirstParts> {
  const rows = recorded.filter(({ terms }) => isFirstEdition(terms));
  const paydays = [...rows.map(({ terms }) => terms), draft].filter(isFirstEdition);
  const { until } = paydays.at(-1)!;
  const of = [...rows.slice(-1).map(identifyPayday), until].join();
  if (firstParts?.of !== of) firstParts = { of, parts: await readFirstParts(await readBooks(read, until), paydays) };
  return firstParts.parts;
}

/** What is due for the sales, and what has changed about the past. The terms that it returns name the postponed sales. */
export async function compareBooks(read: ReadView, recorded: readonly PaydayRow[], asked: PaydayTerms) {
  const earlier = recorded.map(({ terms }) => terms);
  const books = await readBooks(read, asked.until);
  const last = earlier.at(-1);
  const paidBooks = last && (await readBooks(read, last.until));
  // After a start, this reads all history once instead of twice.
  if (paidBooks && !hasCheckpoints(recorded)) await divideAsPaid(paidBooks, recorded);
  const { from, steps } = await findCheckpoint(books, recorded);
  const before = paidBooks
    ? await divideAsPaid(paidBooks, recorded, from)
    : { division: new Division(rulesOf(asked), START, []), steps: [] };

  const doubts = await readDoubts(read, asked.until);
  const lines = [
    ...from.standing.lines.values().map(({ line }) => line),
    ...steps.filter((one) => one.kind === 'sale'),
  ];
  const postponed = isFirstEdition(asked) ? [] : listPostponed(doubts, earlier, lines);
  const draft = { ...asked, ...(postponed.length > 0 && { postponed }) };
  const now = new Division(rulesOf(draft), from.standing, earlier, draft);
  await runInSteps(now.count(steps));
  await runInSteps(now.close());

  const sales = listDueSales(before.division, now);
  const needsFirstParts = sales.some(({ paidBy }) => isFirstEdition(paidBy));
  const dues = new Dues(
    before.division,
    now,
    needsFirstParts ? await loadFirstParts(read, recorded, draft) : new Map(),
  );
  await runInSteps(dues.addSales(sales));
  return { draft, dues, changes: listPastChanges(before, { division: now, steps }) };
}
