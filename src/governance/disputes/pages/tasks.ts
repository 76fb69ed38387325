// Tells those who disputed a vote how their dispute ended.
import { disputesView, proposalFor, protocolStatus } from '#governance';
import { after } from '#kernel';
import type { Task } from '#personal/my-page';
import { NEWS } from '#history/cases/pages/tasks.ts';
import type { Visit } from '#web/visit.ts';
import { ownClaim, pathOf, stageOf } from './dispute.ts';

const MOST = 50;

export async function disputeTasks(visit: Visit): Promise<Task[]> {
  if (visit.isPast) return [];
  const { disputes: words, cases } = visit.words;
  const [tables, governance] = [await visit.read(disputesView), await visit.read(protocolStatus)];
  return tables.ending
    .list({ order: 'newest', limit: MOST })
    .rows.filter(({ at }) => visit.now < after(at, NEWS))
    .flatMap(({ dispute }) => tables.dispute.get(dispute) ?? [])
    .flatMap((dispute): Task[] => {
      const own = ownClaim(visit, tables, dispute.proposal, dispute.round);
      const vote = proposalFor(governance, visit.viewer, dispute.proposal);
      if (!vote || (own?.heardIn ?? own?.key) !== dispute.key) return [];
      const title = `${words.about(vote.title)}. ${words.stage[stageOf(dispute, vote)].heading}.`;
      return [{ kind: 'closed-disputes', urgency: 'low', href: pathOf(dispute), title, action: cases.tasks.read }];
    });
}
