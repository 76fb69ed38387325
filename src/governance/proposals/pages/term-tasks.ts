// Warns members a month before a term of office ends, and for as long as somebody stays on without a successor.
import type { Office } from '#community';
import { successorPath } from '#community/membership/pages/held-role.tsx';
import { after } from '#kernel';
import type { Task } from '#web/task.ts';
import type { Visit } from '#web/visit.ts';
import { listTermEnds, type TermEnd } from '../../calendar/terms.ts';
import type { ProposalState } from '../../proposal-state/machine.ts';
import { sharedTermOf } from '../../proposal-state/measure.ts';
import { newestVisibleProposals, type GovernanceTables } from '../../protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '../../protocol-status/protocol-status.view.ts';
import { proposalsUnderWay } from '../clocks.ts';

const MAX_ROWS = 50;
const WARNING = { days: 31 };
const BEFORE_THE_VOTE: readonly ProposalState[] = ['submitted', 'deliberation'];

/** Whether as many people have lately been elected to serve beyond this term as will leave with it. */
function hasSuccessors({ people }: Visit, term: TermEnd): boolean {
  const successors = [...people.role.scan({ role: term.role })].filter(
    ({ proposal, grantedAt, until }) =>
      proposal !== null && after(grantedAt, WARNING) >= term.until && (until === null || until > term.until),
  );
  return successors.length >= term.holders.length;
}

const findElection = ({ viewer }: Visit, tables: GovernanceTables, role: Office) =>
  [
    ...proposalsUnderWay(tables, viewer),
    ...BEFORE_THE_VOTE.flatMap((state) => newestVisibleProposals(tables, viewer, state, MAX_ROWS)),
  ].find(({ measure }) => (measure.kind === 'grant-role' ? measure : sharedTermOf(measure))?.role === role);

export async function listTermTasks(visit: Visit): Promise<Task[]> {
  const { now, say, words } = visit;
  const { terms } = words.decisions.elections;
  const tables = await visit.read(protocolStatusView);
  return listTermEnds(visit.people, visit.viewer)
    .filter((term) => term.until <= now || (term.until <= after(now, WARNING) && !hasSuccessors(visit, term)))
    .map(({ role, until, holders }) => {
      const election = findElection(visit, tables, role);
      const names = say.list(holders.map((one) => visit.name(one)).toSorted());
      return {
        kind: 'terms',
        urgency: !election && visit.actsAs('steward', role) ? 'normal' : 'low',
        title: terms[until <= now ? 'over' : 'ends']({ role: words.decisions.proposing.roles[role][0], names }),
        action: election ? terms.see : terms.call,
        href: election ? `/proposals/${election.key}` : `${successorPath(role)}&seats=${holders.length}`,
        deadline: until <= now ? undefined : until,
      };
    });
}
