// Describes a delegation's scope: one proposal, a topic or everything.
import type { Visit } from '#web/visit.ts';
import { humaniseCode } from '#web/kit/clause.ts';
import { proposalOfScope, topicOfScope } from '../delegation.ts';

export function describeDelegationScope(
  {
    words: {
      decisions: { delegating: words },
    },
  }: Visit,
  scope: string,
  titleOf: (proposal: string) => string | undefined,
): string {
  const topic = topicOfScope(scope);
  const proposal = proposalOfScope(scope);
  if (proposal !== undefined) return words.onProposal({ title: titleOf(proposal) ?? '' });
  return topic === undefined ? words.onAll : words.onTopic({ topic: humaniseCode(topic) });
}
