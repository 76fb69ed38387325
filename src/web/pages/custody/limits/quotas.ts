// Says how much of a quota is used, or why it cannot be.
import { protocolStatusView, barriersCovering, listProtocolBindings, mandatesView } from '#governance';
import { compare, subtract } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import { formatDuration } from '#web/kit/clause.ts';
import type { Visit } from '#web/visit.ts';
import { listVisibleQuotas, type QuotaShown } from '#custody/limits/accounts.queries.ts';
import { accountsView } from '#custody/limits/accounts.view.ts';
import { barrierBars, findProtocolConflicts } from '#community';
import { quoteTitles, type KeepingRule } from '../enforcement/warnings.ts';
import { isOutsider } from '#web/kit/members.ts';

/** `blockedBy` is empty if the party can still get any of the quota's materials. */
export type Quota = QuotaShown & { readonly blockedBy: readonly KeepingRule[] };

/** No material has this code, so only a rule on all materials covers it. */
const ANY_MATERIAL = '*';

async function findBlockingRules(visit: Visit, { protocol, clause: id, party }: QuotaShown): Promise<KeepingRule[]> {
  const [governance, mandates] = await Promise.all([visit.read(protocolStatusView), visit.read(mandatesView)]);
  const inForce = listProtocolBindings(governance, visit.now);
  const clause = governance.protocol.require(protocol).clauses.find((one) => one.id === id);
  if (!clause) return [];
  const byMaterial = (clause.materials === 'all' ? [ANY_MATERIAL] : clause.materials).map((material) => {
    // Without a code, it is also compared with the other clauses of its own protocol.
    const own = { protocol: '', title: '', clauses: [{ ...clause, materials: [material] }] };
    const protocols = inForce.filter((other) =>
      findProtocolConflicts(own, [other], (one) => isOutsider(visit, one), visit.now).some(
        ({ how, hits, against }) =>
          how === 'denied-here' && hits.includes(party) && !other.suspended?.includes(against),
      ),
    );
    const barriers = barriersCovering(mandates, material, visit.now).filter(({ scope }) => barrierBars(scope, party));
    return [
      ...protocols.map(({ protocol: code, title }) => ({ id: code, title })),
      ...barriers.map(({ barrier, title }) => ({ id: barrier, title })),
    ];
  });
  return byMaterial.every(({ length }) => length > 0)
    ? [...new Map(byMaterial.flat().map((rule) => [rule.id, rule])).values()]
    : [];
}

/** The quotas of these protocols that the reader may see. */
export async function loadQuotas(visit: Visit, codes: readonly string[]): Promise<Quota[]> {
  const { protocol } = await visit.read(protocolStatusView);
  const inForce = [...new Set(codes)].flatMap((code) => protocol.get(code) ?? []);
  const bindings = inForce.map(({ key, title, clauses }) => ({ protocol: key, title, clauses }));
  const quotas = listVisibleQuotas(await visit.read(accountsView), visit.people, bindings, visit.viewer, visit.now);
  return Promise.all(quotas.map(async (quota) => ({ ...quota, blockedBy: await findBlockingRules(visit, quota) })));
}

export function describeQuotaUse(visit: Visit, { party, quantity, window, taken, left, blockedBy }: Quota): string {
  const rules = quoteTitles(visit, blockedBy);
  const isExpelled = Boolean(visit.people.party.get(party)?.expelledBy);
  if (rules || isExpelled)
    return visit.words.custody.rations.quotaBlocked({
      party: visit.name(party),
      quota: formatExactQuantity(visit, quantity),
      isExpelled,
      rules: rules ?? '',
    });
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
