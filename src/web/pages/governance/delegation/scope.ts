// Describes a delegation's scope: one proposal, one meeting, a topic or everything.
import type { Visit } from '#web/visit.ts';
import { humaniseCode } from '#web/kit/clause.ts';
import type { SessionTables } from '#governance/sessions/sessions.queries.ts';
import { proposalOfScope, sessionOfScope, topicOfScope } from '#governance/delegation/delegation.ts';

export function describeDelegationScope(
  {
    words: {
      decisions: { delegating: words },
    },
    say,
  }: Visit,
  scope: string,
  titleOf: (proposal: string) => string | undefined,
  sessions: SessionTables,
): string {
  const meeting = sessions.session.get(sessionOfScope(scope) ?? '');
  if (meeting) return words.atMeeting({ title: meeting.title, day: say.day(meeting.beginsAt) });
  const topic = topicOfScope(scope);
  const proposal = proposalOfScope(scope);
  if (proposal !== undefined) return words.onProposal({ title: titleOf(proposal) ?? '' });
  return topic === undefined ? words.onAll : words.onTopic({ topic: humaniseCode(topic) });
}
