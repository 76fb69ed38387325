// Describes a delegation's scope: one proposal, a topic or everything.
import { proposalIn, topicIn } from '#governance';
import type { Visit } from '../visit.ts';
import { humaniseCode } from './clause.ts';

export function scopeInWords(
  {
    words: {
      decisions: { delegating: words },
    },
  }: Visit,
  scope: string,
  titleOf: (proposal: string) => string | undefined,
): string {
  const [topic, proposal] = [topicIn(scope), proposalIn(scope)];
  if (proposal !== undefined) return words.onProposal({ title: titleOf(proposal) ?? '' });
  return topic === undefined ? words.onAll : words.onTopic({ topic: humaniseCode(topic) });
}
