// Explains why a yard entry was not recorded: the protocols that refused it, or the question it is waiting on.
import { mandatesView, protocolStatus } from '#governance';
import type { Instant, Quantity, Rejection } from '#kernel';
import { exactAmount } from '#web/kit/amount.tsx';
import type { Visit } from '#web/visit.ts';
import { explainedRefusal, type RefusalExplained } from '../../enforcement/pages/refusal.ts';
import type { CountQuestion, RefusingRule } from './screens/index.ts';

export const refusalByRule = async (visit: Visit, rejection?: Rejection): Promise<RefusalExplained | undefined> =>
  rejection && explainedRefusal(visit, await visit.read(protocolStatus), await visit.read(mandatesView), rejection);

export async function rulesBehind(visit: Visit, rejection: Rejection): Promise<RefusingRule[]> {
  const { refused } = visit.words.materials;
  const { rules = [] } = (await refusalByRule(visit, rejection)) ?? {};
  return rules.map(({ protocol, title, decided, vote }) => ({
    name: refused.rule(title),
    decided,
    link: vote
      ? { href: `/proposals/${vote.key}`, text: refused.vote }
      : { href: `/protocols/${protocol}`, text: title },
  }));
}

export function countQuestionIn(
  visit: Visit,
  rejection: Rejection | undefined,
): { readonly why: string; readonly question: CountQuestion } | undefined {
  if (rejection?.name !== 'LoadBeforeCount') return undefined;
  const { countedAt, counted } = rejection.details as { readonly countedAt: Instant; readonly counted: Quantity };
  const { loads, question, yes, no } = visit.words.custody.counts.late;
  return {
    why: loads(1, visit.say.dayAndTime(countedAt), exactAmount(visit, counted)),
    question: { text: question(1), yes, no },
  };
}
