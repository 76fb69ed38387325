// What was changed about a handover after its receiver accepted it.
import type { Instant, Quantity } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { findArrivalEntry, findCorrections, type CorrectionTables } from '#custody/corrections/corrections.queries.ts';
import { correctionsView } from '#custody/corrections/corrections.view.ts';
import { describeCorrectors } from '../corrections/corrections.ts';
import { altersFigure, listChangesOfLine, type SalesTables } from '#custody/trade/sales.queries.ts';
import { salesView } from '#custody/trade/sales.view.ts';
import { describeChange } from './changes.tsx';

export interface LaterSteps {
  /** What counted as arrived before the first of these steps, if one changed that. */
  readonly firstArrived: Quantity | undefined;
  readonly steps: readonly { readonly at: Instant; readonly text: string; readonly isOfPrice: boolean }[];
}

export const loadLaterSteps = async (visit: Visit, transfer: string): Promise<LaterSteps> =>
  findLaterSteps(visit, await visit.read(correctionsView), await visit.read(salesView), transfer);

export function findLaterSteps(
  visit: Visit,
  corrections: CorrectionTables,
  sales: SalesTables,
  transfer: string,
): LaterSteps {
  const { viewer } = visit;
  const words = visit.words.custody.corrections;
  const entry = findArrivalEntry(corrections, transfer);
  const toStep = (at: Instant, change: string, proposedBy: string, confirmedBy: string | null, isOfPrice = false) => ({
    at,
    isOfPrice,
    text: `${words.changed({ change })}. ${describeCorrectors(visit, proposedBy, confirmedBy)}`,
  });
  if (sales.line.get(transfer)) {
    const changes = listChangesOfLine(sales, viewer, transfer).filter(altersFigure);
    const steps = changes.map((one) =>
      toStep(one.at, describeChange(visit, one), one.proposedBy, one.confirmedBy, !one.arrived),
    );
    return { steps, firstArrived: changes.find(({ was }) => was)?.was ?? undefined };
  }
  const made = entry
    ? findCorrections(corrections, viewer, { lot: entry.lot, entry: entry.entry, state: 'made' }).rows
    : [];
  const steps = made.toReversed().map(({ quantity, was, proposedAt, settledAt, proposedBy, settledBy }) => {
    const change = words.insteadOf({
      right: formatExactQuantity(visit, quantity),
      wrong: formatExactQuantity(visit, was),
    });
    return toStep(settledAt ?? proposedAt, change, proposedBy, settledBy);
  });
  return { steps, firstArrived: made.at(-1)?.was };
}
