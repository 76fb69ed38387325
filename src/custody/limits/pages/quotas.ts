// Says how much of a quota is used.
import { protocolStatusView } from '#governance';
import { compare, subtract } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { formatDuration } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import { listVisibleQuotas, type QuotaShown } from '../accounts.queries.ts';
import { accountsView } from '../accounts.view.ts';

/** The quotas of these protocols that the reader may see. */
export async function loadQuotas(visit: Visit, codes: readonly string[]): Promise<QuotaShown[]> {
  const { protocol } = await visit.read(protocolStatusView);
  const inForce = [...new Set(codes)].flatMap((code) => protocol.get(code) ?? []);
  const bindings = inForce.map(({ key, title, clauses }) => ({ protocol: key, title, clauses }));
  return listVisibleQuotas(await visit.read(accountsView), visit.people, bindings, visit.viewer, visit.now);
}

export function describeQuotaUse(visit: Visit, { party, quantity, window, taken, left }: QuotaShown): string {
  const isOver = compare(taken, quantity) > 0;
  return visit.words.custody.rations.quotaUse({
    party: visit.name(party),
    taken: formatExactQuantity(visit, taken),
    quota: formatExactQuantity(visit, quantity),
    window: formatDuration(visit, window),
    isOver,
    rest: formatExactQuantity(visit, isOver ? subtract(taken, quantity) : left),
  });
}
