// Tells the people who disputed a vote how their dispute ended.
import { disputesView, findVisibleProposal, protocolStatusView } from '#governance';
import { after } from '#kernel';
import type { Task } from '#personal/my-page';
import { OUTCOME_SHOWN_FOR } from '#history/cases/pages/tasks.ts';
import type { Visit } from '#web/visit.ts';
import { findOwnDisputeClaim, disputePathOf, disputeStageOf } from './dispute.ts';

const MAX_ENDED_DISPUTES = 50;

export async function disputeTasks(visit: Visit): Promise<Task[]> {
  if (visit.isPast) return [];
  const { disputes: words, cases } = visit.words;
  const [tables, governance] = [await visit.read(disputesView), await visit.read(protocolStatusView)];
  return tables.ending
    .list({ order: 'newest', limit: MAX_ENDED_DISPUTES })
    .rows.filter(({ at }) => visit.now < after(at, OUTCOME_SHOWN_FOR))
    .flatMap(({ dispute }) => tables.dispute.get(dispute) ?? [])
    .flatMap((dispute): Task[] => {
      const own = findOwnDisputeClaim(visit, tables, dispute.proposal, dispute.round);
      const vote = findVisibleProposal(governance, visit.viewer, dispute.proposal);
      if (!vote || (own?.heardIn ?? own?.key) !== dispute.key) return [];
      const title = `${words.about({ title: vote.title })}. ${words.stage[disputeStageOf(dispute, vote)].heading}.`;
      return [
        { kind: 'closed-disputes', urgency: 'low', href: disputePathOf(dispute), title, action: cases.tasks.read },
      ];
    });
}
