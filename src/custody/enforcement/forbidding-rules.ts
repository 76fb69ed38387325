// Names the rules behind a check's violations, so that they can still be read once they have ended.
import { findProtocolInForce, type Charter } from '#community';
import type { ForbiddingRule } from '../lot-state/sold-lot.events.ts';
import { findClauseInForce, type Violations } from './check-transfer.ts';

export function listForbiddingRules(
  charter: Charter,
  violations: Pick<Violations, 'clauses' | 'barriers'> | undefined,
): ForbiddingRule[] {
  if (!violations || charter.status === 'absent') return [];
  const clauses = violations.clauses.flatMap((denial): ForbiddingRule[] => {
    const protocol = findProtocolInForce(charter, denial.protocol);
    const clause = findClauseInForce(charter, denial);
    return protocol && clause ? [{ kind: clause.kind, ...denial, title: protocol.title }] : [];
  });
  const barriers = charter.barriers.flatMap(({ barrier, title }): ForbiddingRule[] => {
    const blocking = violations.barriers?.find((one) => one.barrier === barrier);
    return blocking ? [{ kind: 'barrier', ...blocking, title }] : [];
  });
  return [...clauses, ...barriers];
}
