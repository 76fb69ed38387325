// Explains why a yard entry was not recorded: the protocols that refused it, or the question it is waiting on.
import { mandatesView, protocolStatusView } from '#governance';
import type { Instant, Quantity, Rejection } from '#kernel';
import { formatExactQuantity } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { explainRuleRefusal, type RefusalExplained } from '../../enforcement/pages/refusal.ts';
import type { CountQuestion, RefusingRule } from './screens/index.ts';

export const loadRuleRefusal = async (visit: Visit, rejection?: Rejection): Promise<RefusalExplained | undefined> =>
  rejection &&
  explainRuleRefusal(visit, await visit.read(protocolStatusView), await visit.read(mandatesView), rejection);

export function listRefusingRules(visit: Visit, refusal: RefusalExplained | undefined): RefusingRule[] {
  const { refused } = visit.words.materials;
  return (refusal?.rules ?? []).map(({ title, heading, href, decided, vote }) => ({
    name: heading,
    decided,
    link: vote ? { href: `/proposals/${vote.key}`, text: refused.vote } : { href, text: title },
  }));
}

export function stockCountQuestionOf(
  visit: Visit,
  rejection: Rejection | undefined,
): { readonly why: string; readonly question: CountQuestion } | undefined {
  if (rejection?.name !== 'LoadBeforeCount') return undefined;
  const { countedAt, counted } = rejection.details as { readonly countedAt: Instant; readonly counted: Quantity };
  const { loads, question, yes, no } = visit.words.custody.counts.late;
  return {
    why: loads({ count: 1, when: visit.say.dayAndTime(countedAt), amount: formatExactQuantity(visit, counted) }),
    question: { text: question({ count: 1 }), yes, no },
  };
}
