// Asks the people named in a dispute for their side, and tells those who disputed a vote how it ended.
import { after } from '#kernel';
import { OUTCOME_SHOWN_FOR } from '#web/pages/history/cases/tasks.ts';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { disputesView, listUnheardIn, type DisputeTables } from '#governance/disputes/dispute.view.ts';
import { findVisibleProposal, type GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { findTitleVotedOn } from '#governance/protocol-status/votes.queries.ts';
import { findOwnDisputeClaim, disputePathOf, disputeStageOf } from './dispute.ts';

const MAX_ENDED_DISPUTES = 50;

function answerTasks(visit: Visit, tables: DisputeTables, governance: GovernanceTables): Task[] {
  const { viewer, words, now } = visit;
  if (!viewer.member) return [];
  return [...tables.dispute.scan({ state: 'open' })].flatMap((dispute): Task[] => {
    const isAsked = listUnheardIn(dispute).some((one) => one === viewer.person);
    const vote = isAsked ? findVisibleProposal(governance, viewer, dispute.proposal) : undefined;
    if (!vote || disputeStageOf(dispute, vote) !== 'open') return [];
    const { answerBy } = dispute;
    return [
      {
        kind: 'disputes-to-answer',
        urgency: 'high',
        href: `${disputePathOf(dispute)}/answers`,
        title: words.disputes.namesYou({ title: findTitleVotedOn(governance, vote, dispute.round) }),
        action: words.disputes.answer.title,
        ...(answerBy !== null && now < answerBy && { deadline: answerBy }),
      },
    ];
  });
}

function outcomeTasks(visit: Visit, tables: DisputeTables, governance: GovernanceTables): Task[] {
  const { disputes: words, cases } = visit.words;
  return tables.ending
    .list({ order: 'newest', limit: MAX_ENDED_DISPUTES })
    .rows.filter(({ at }) => visit.now < after(at, OUTCOME_SHOWN_FOR))
    .flatMap(({ dispute }) => tables.dispute.get(dispute) ?? [])
    .flatMap((dispute): Task[] => {
      const own = findOwnDisputeClaim(visit, tables, dispute.proposal, dispute.round);
      const vote = findVisibleProposal(governance, visit.viewer, dispute.proposal);
      const isNamed = dispute.named.some((one) => one === visit.viewer.person);
      if (!vote || (!isNamed && (own?.heardIn ?? own?.key) !== dispute.key)) return [];
      const about = words.about({ title: findTitleVotedOn(governance, vote, dispute.round) });
      const title = `${about}: ${words.states[disputeStageOf(dispute, vote)]}.`;
      return [
        { kind: 'closed-disputes', urgency: 'low', href: disputePathOf(dispute), title, action: cases.tasks.read },
      ];
    });
}

export async function disputeTasks(visit: Visit): Promise<Task[]> {
  if (visit.isPast) return [];
  const tables = await visit.read(disputesView);
  const governance = await visit.read(protocolStatusView);
  return [...answerTasks(visit, tables, governance), ...outcomeTasks(visit, tables, governance)];
}
