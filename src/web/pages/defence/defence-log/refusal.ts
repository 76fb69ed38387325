// Prepares a refusal for its page: the rules that blocked it, and the votes that adopted them.
import { isDeepStrictEqual } from 'node:util';
import { listBarredBuyers } from '#web/pages/custody/enforcement/warnings.ts';
import { explainRefusal } from '#defence/defence-log/refusal.ts';
import type { RecordedRefusal, RefusedRequest } from '#defence/defence-log';
import { mandatesView, protocolsCovering, protocolStatusView } from '#governance';
import { after } from '#kernel';
import { clauseInWords } from '#web/kit/clause.ts';
import { findRuleLink, isAnnulled } from '#web/kit/rules.ts';
import type { Visit } from '#web/visit.ts';
import { materialCustodyView } from '#custody';
import { listBarrierLines, listProtocolLines, type VoteLine } from '#web/pages/governance/proposals/rule-votes.ts';
import { describeBarrierScope, isInForce } from '#web/pages/governance/mandates/barriers.page.tsx';

export interface RuleShown {
  readonly kind: 'protocol' | 'barrier';
  readonly title: string;
  readonly to: string;
  /** The proposers' reasons for the rule. */
  readonly prose: string;
  /** The wording of each clause that refused the request. */
  readonly says: readonly string[];
  /** Whether it bars only named buyers, so that others may still have the material. */
  readonly barsByName?: boolean;
  readonly isAnnulled: boolean;
  /** Whether what refused is still in force, unchanged. */
  readonly stillApplies: boolean;
  /** The vote that adopted the rule, and that of the version which applied. */
  readonly votes: readonly VoteLine[];
}

/** An attempt counts only if a clause with a lockout covered its material then, and one still looks back as far. */
export async function countsTowardsLockout(
  visit: Visit,
  { material, lot, since, at }: RefusedRequest,
): Promise<boolean> {
  const madeOf = (await visit.read(materialCustodyView)).lot.get(lot ?? '')?.madeOf ?? [];
  const thenAndNow = [await visit.atPosition(since - 1).read(protocolStatusView), await visit.read(protocolStatusView)];
  return thenAndNow.every((governance) =>
    protocolsCovering(governance, material, visit.now, madeOf)
      .flatMap(({ clauses, suspended }) => [...clauses, ...suspended])
      .some(
        (clause) => clause.kind === 'barrier-response' && clause.closes && after(at, clause.closes.within) > visit.now,
      ),
  );
}

/** Describes the protocols and barriers that blocked a request, each as it was just before the refusal. */
export async function loadBlockingRules(visit: Visit, refusal: RecordedRefusal): Promise<readonly RuleShown[]> {
  const then = visit.atPosition(refusal.position - 1);
  const before = { governance: await then.read(protocolStatusView), mandates: await then.read(mandatesView) };
  const [tables, mandates, custody] = await Promise.all([
    visit.read(protocolStatusView),
    visit.read(mandatesView),
    visit.read(materialCustodyView),
  ]);
  const sources = { visit, tables, mandates };
  const { clauses, barriers } = explainRefusal(refusal, before.governance);
  const protocols = [...new Set(clauses.map(({ protocol }) => protocol))].flatMap((code): RuleShown[] => {
    const text = before.governance.protocol.get(code);
    if (!text) return [];
    const denied = new Set(clauses.filter(({ protocol }) => protocol === code).map(({ clause }) => clause));
    const denying = text.clauses.filter(({ id }) => denied.has(id));
    const today = tables.protocol.get(code)?.clauses ?? [];
    return [
      {
        kind: 'protocol',
        title: text.title,
        to: findRuleLink(tables, code, refusal.position)?.to ?? `/protocols/${code}`,
        isAnnulled: isAnnulled(tables, text.proposal),
        stillApplies: denying.every((clause) => today.some((one) => isDeepStrictEqual(one, clause))),
        prose: text.prose,
        says: denying.map((clause) => clauseInWords(visit, clause)),
        barsByName: denying.every((clause) => listBarredBuyers(clause).length > 0),
        votes: listProtocolLines(sources, code, { past: before.governance }),
      },
    ];
  });
  const raised = barriers.flatMap(({ barrier: id }): RuleShown[] => {
    const barrier = mandates.barrier.get(id);
    if (!barrier) return [];
    const { until } = before.mandates.barrier.get(id) ?? barrier;
    return [
      {
        kind: 'barrier',
        title: barrier.title,
        to: `/barriers/${id}`,
        isAnnulled: isAnnulled(tables, id),
        stillApplies: isInForce(visit, barrier),
        prose: barrier.reasons,
        says: [
          describeBarrierScope({ visit, custody }, barrier),
          visit.words.defence.barrierThen({ when: visit.say.end.moment(until) }),
        ],
        votes: listBarrierLines(sources, barrier),
      },
    ];
  });
  return [...protocols, ...raised];
}
