// Asks stewards to confirm the ballots that another steward has entered.
import type { JoinableTask } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { VOTING_STATES } from '../../../proposal-state/proposal.ts';
import { currentVoteKey } from '../../../protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '../../../protocol-status/protocol-status.view.ts';
import { choiceInWords } from '../../../voting/pages/voters.ts';
import { dependsOnStewards, entryPath, mayEnterBallots } from './entering.ts';

const MAX_TASKS_PER_VOTE = 50;

export async function enteringTasks(visit: Visit): Promise<JoinableTask[]> {
  if (!visit.viewer.roles.includes('steward')) return [];
  const tables = await visit.read(protocolStatusView);
  if (tables.unconfirmedBallot.count() === 0) return [];
  const words = visit.words.polling.entering;
  const votes = VOTING_STATES.flatMap((state) => [...tables.proposal.scan({ state })]);
  return votes
    .filter((row) => mayEnterBallots(visit, row))
    .flatMap((row) =>
      tables.unconfirmedBallot
        .list({ where: { vote: currentVoteKey(row) }, limit: MAX_TASKS_PER_VOTE })
        .rows.filter(
          ({ steward, voter }) => steward !== visit.viewer.person && dependsOnStewards(visit, tables, row, voter),
        )
        .map(({ steward, voter, choice }): JoinableTask => {
          const href = entryPath(row.key, voter);
          const heard = {
            steward: visit.capitalisedName(steward),
            name: visit.name(voter),
            choice: choiceInWords(visit, row, choice),
          };
          return {
            kind: 'ballotEntries',
            urgency: 'high',
            title: words.task({ ...heard, title: row.title }),
            action: words.confirm,
            href,
            deadline: row.closesAt ?? undefined,
            sends: { action: href, values: { choice } },
          };
        }),
    );
}
