// Divides the books twice: as they stood at the last payday, and as they stand for the next.
import { runInSteps } from '#runtime';
import { Checkpoints } from './checkpoints.ts';
import { findPaydayOfSale } from './coverage.ts';
import { Division, START } from './division.ts';
import { Dues, listDueSales } from './dues.ts';
import { isFirstEdition, rulesOf } from './editions.ts';
import { keepOpeningPaid, readFirstParts } from './first-edition.ts';
import { listPastChanges } from './past-changes.ts';
import type { PaydayTerms } from './payday.events.ts';
import { paydaysView, type PaydayRow } from './paydays.view.ts';
import { listSalesInDoubt } from './postponed.ts';
import { recall, remember, type Remembered } from './remembered.ts';
import { readBooks } from './steps.ts';
import type { ReadView } from './view-reader.ts';

async function loadFirstParts(read: ReadView, all: readonly PaydayTerms[], kept: Remembered['first']) {
  const paydays = all.filter(isFirstEdition);
  const { until } = paydays.at(-1)!;
  return kept?.until === until ? kept : { until, parts: await readFirstParts(await readBooks(read, until), paydays) };
}

/** What is due for the sales, and what has changed about the past. The terms that it returns name the postponed sales. */
export async function compareBooks(read: ReadView, recorded: readonly PaydayRow[], asked: PaydayTerms) {
  const earlier = recorded.map(({ terms }) => terms);
  const tables = await read(paydaysView, asked.until);
  const kept = await recall(tables);
  const checkpoints = new Checkpoints(kept.checkpoints, recorded);
  const last = earlier.at(-1);
  const paidBooks = last && (await readBooks(read, last.until));
  // This reads all history once instead of twice.
  if (paidBooks && checkpoints.all.length === 0) await checkpoints.divideAsPaid(paidBooks);
  const { from, steps } = await checkpoints.findLatest(await readBooks(read, asked.until));
  const before = paidBooks
    ? await checkpoints.divideAsPaid(paidBooks, from)
    : { division: new Division(rulesOf(asked), START, []), steps: [] };

  const carried = Array.from(from.standing.lines.values(), ({ line }) => line);
  const lines = [...carried, ...steps.filter((one) => one.kind === 'sale')];
  const due = lines.filter((line) => line.value && findPaydayOfSale(earlier, line) < 0);
  const postponed = isFirstEdition(asked) ? [] : await listSalesInDoubt(read, asked.until, due);
  const draft = { ...asked, ...(postponed.length > 0 && { postponed }) };
  const now = new Division(rulesOf(draft), from.standing, earlier, draft);
  await runInSteps(now.count(steps));
  await runInSteps(now.close());

  await runInSteps(keepOpeningPaid(before, from.standing, now.rules));
  const sales = await runInSteps(listDueSales(before.division, now));
  const needsFirstParts = sales.some(({ paidBy }) => isFirstEdition(paidBy));
  const first = needsFirstParts ? await loadFirstParts(read, now.paydays, kept.first) : undefined;
  await remember(tables, kept, { position: asked.until, checkpoints: checkpoints.all, first: first ?? kept.first });
  const dues = new Dues(before.division, now, first?.parts ?? new Map());
  await runInSteps(dues.addSales(sales));
  return { draft, dues, changes: last ? await runInSteps(listPastChanges(before, { division: now, steps })) : [] };
}
