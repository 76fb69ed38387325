// Describes a delegation's scope: one proposal, a topic or everything.
import { proposalOfScope, topicOfScope } from '#governance';
import type { Visit } from '../visit.ts';
import { humaniseCode } from './clause.ts';

export function describeDelegationScope(
  {
    words: {
      decisions: { delegating: words },
    },
  }: Visit,
  scope: string,
  titleOf: (proposal: string) => string | undefined,
): string {
  const [topic, proposal] = [topicOfScope(scope), proposalOfScope(scope)];
  if (proposal !== undefined) return words.onProposal({ title: titleOf(proposal) ?? '' });
  return topic === undefined ? words.onAll : words.onTopic({ topic: humaniseCode(topic) });
}
