// Warns members a month before a term of office ends, and for as long as somebody stays on without a successor.
import type { Office } from '#community';
import { successorPath } from '#web/pages/community/membership/held-role.tsx';
import { after, dayOf, msOf, addDays } from '#kernel';
import type { Task } from '#personal/my-page';
import type { Visit } from '#web/visit.ts';
import { listTermEnds, type TermEnd } from '#governance/calendar/terms.ts';
import type { ProposalState } from '#governance/proposal-state/machine.ts';
import { MAX_LEAD_TO_TERM, sharedTermOf } from '#governance/proposal-state/measure.ts';
import { seatsOf } from '#governance/proposal-state/seats.ts';
import { newestVisibleProposals, type GovernanceTables } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { proposalsUnderWay } from '#governance/proposals/clocks.ts';

const MAX_ROWS = 50;
const WARNING = { days: 31 };
const BEFORE_THE_VOTE: readonly ProposalState[] = ['submitted', 'deliberation'];

/** The term's seats for which nobody has lately been elected to serve beyond it. */
function countOpenSeats({ people }: Visit, tables: GovernanceTables, term: TermEnd): number {
  const successors = [...people.role.scan({ role: term.role })].filter(
    ({ proposal, grantedAt, until }) =>
      proposal !== null &&
      grantedAt > term.grantedAt &&
      after(grantedAt, MAX_LEAD_TO_TERM) >= term.until &&
      (until === null || until > term.until),
  );
  const election = tables.proposal.get(term.proposal ?? '');
  return Math.max(term.holders.length, election ? seatsOf(election.measure) : 0) - successors.length;
}

/** The last day of another term of the same length. */
const suggestLastDay = ({ now, say }: Visit, { grantedAt, until }: TermEnd): string =>
  dayOf(Math.max(msOf(now), msOf(until)) + msOf(until) - msOf(grantedAt), say.timeZone);

/** Successors begin on the day after a term that has yet to end, so that there is one council at a time. */
const firstDayQuery = ({ now, say }: Visit, { until }: TermEnd): string =>
  until > now ? `&from=${addDays(dayOf(msOf(until) - 1, say.timeZone), 1)}` : '';

const findElection = ({ viewer }: Visit, tables: GovernanceTables, role: Office) =>
  [
    ...proposalsUnderWay(tables, viewer),
    ...BEFORE_THE_VOTE.flatMap((state) => newestVisibleProposals(tables, viewer, state, MAX_ROWS)),
  ].find(({ measure }) => (measure.kind === 'grant-role' ? measure : sharedTermOf(measure))?.role === role);

export async function listTermTasks(visit: Visit): Promise<Task[]> {
  const { now, say, words } = visit;
  const { terms } = words.decisions.elections;
  const tables = await visit.read(protocolStatusView);
  // An outside auditor's term is meant to end, and she cannot call an election herself.
  const isOfMembers = ({ holders }: TermEnd) => holders.some((one) => visit.people.member.get(one)?.roles.length);
  return (visit.viewer.member ? listTermEnds(visit.people, visit.viewer) : [])
    .filter(isOfMembers)
    .filter(
      (term) => term.until <= now || (term.until <= after(now, WARNING) && countOpenSeats(visit, tables, term) > 0),
    )
    .map((term) => {
      const { role, until, holders } = term;
      const seats = Math.max(1, countOpenSeats(visit, tables, term));
      const election = findElection(visit, tables, role);
      const names = say.list(holders.map((one) => visit.name(one)).toSorted());
      return {
        kind: 'terms',
        urgency: !election && visit.actsAs('steward', role) ? 'normal' : 'low',
        title: terms[until <= now ? 'over' : 'ends']({ role: words.decisions.proposing.roles[role][0], names }),
        action: election ? terms.see : terms.call,
        href: election
          ? `/proposals/${election.key}`
          : `${successorPath(role)}&seats=${seats}${firstDayQuery(visit, term)}&until=${suggestLastDay(visit, term)}`,
        deadline: until <= now ? undefined : until,
      };
    });
}
