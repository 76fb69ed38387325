// The tasks that proposals and votes put on the reader's to-do list.
import type { Waiting, Task } from '#personal/my-page';
import { createTaskListMapper } from '#web/task.ts';
import type { Visit } from '#web/visit.ts';
import { findChosenDelegate, ignoresDelegations } from '#governance/delegation/delegation.queries.ts';
import { sessionOfScope } from '#governance/delegation/delegation.ts';
import { delegationsView } from '#governance/delegation/delegation.view.ts';
import type { ProposalRow } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { findRecordInPlaceOf } from '#governance/sessions/records/standing.ts';
import { readRecordTables } from '../council-table/standing.ts';
import { findAwaitedMeeting } from '../room/on-proposal.page.tsx';
import { isCalledToDecide } from '../sessions/emergency-offer.page.tsx';
import { proposalActionsFor } from '#governance/proposals/possible.ts';
import { findCouncilObstacle } from './council.tsx';
import { listTermTasks } from './term-tasks.ts';
import { findRenewal } from './renewal.ts';

/** Leaves out what a meeting is to decide, because an ordinary vote would take it from the meeting. */
async function withoutMeetingBusiness<Row extends { readonly proposal: string }>(visit: Visit, rows: readonly Row[]) {
  const { proposal: proposals } = await visit.read(protocolStatusView);
  const isTaken = await Promise.all(
    rows.map(async ({ proposal }) => {
      const row = proposals.get(proposal);
      return row !== undefined && ((await isCalledToDecide(visit, row)) || (await findAwaitedMeeting(visit, row)));
    }),
  );
  return rows.filter((_, at) => !isTaken[at]);
}

/** Says in a vote's title if the reader's delegate cannot vote for them, since they may not open it otherwise. */
async function withDelegationWarnings(visit: Visit, ballots: Waiting['ballots']): Promise<Waiting['ballots']> {
  const [{ proposal: proposals }, delegations] = await Promise.all([
    visit.read(protocolStatusView),
    visit.read(delegationsView),
  ]);
  const { voteYourself } = visit.words.decisions.delegating;
  return ballots.map((ballot) => {
    const row = proposals.get(ballot.proposal);
    if (!row || !ignoresDelegations(row, visit.community?.rules)) return ballot;
    const delegate = findChosenDelegate(delegations, row, visit.viewer.person ?? '');
    return delegate ? { ...ballot, title: voteYourself({ title: ballot.title, name: visit.name(delegate) }) } : ballot;
  });
}

export async function decisionsTasks(visit: Visit, waiting: Waiting): Promise<Task[]> {
  const { waits } = visit.words.today;
  const governance = await visit.read(protocolStatusView);
  const without = <T extends { readonly proposal: string }>(
    all: readonly T[],
    isLeftOut: (row: ProposalRow) => unknown,
  ) =>
    all.filter(({ proposal }) => {
      const row = governance.proposal.get(proposal);
      return !row || !isLeftOut(row);
    });
  const records = await readRecordTables(visit);
  const nobodyCanCall = (row: ProposalRow) =>
    findRecordInPlaceOf(records, row, visit.now) ?? findCouncilObstacle(visit, governance, row);
  const cannotCall = (row: ProposalRow) =>
    nobodyCanCall(row) ?? !proposalActionsFor(governance, visit.viewer, row, visit).freeze;
  const from = createTaskListMapper(visit, {
    ...waiting,
    ballots: await withDelegationWarnings(visit, waiting.ballots),
    freezes: await withoutMeetingBusiness(visit, without(waiting.freezes, cannotCall)),
    ownFreezes: await withoutMeetingBusiness(visit, without(waiting.ownFreezes, nobodyCanCall)),
  });
  return [
    ...from('ballots', 'high', ({ proposal, title, closesAt }) => ({
      href: `/proposals/${proposal}`,
      title,
      deadline: closesAt,
    })),
    ...from('disputes', 'high', ({ proposal, dispute, title, until }) => ({
      href: `/proposals/${proposal}/disputes/${dispute}`,
      title: waits.disputes.title({ title }),
      deadline: until,
    })),
    ...from('amendments', 'normal', ({ proposal, amendment, title }) => ({
      href: `/proposals/${proposal}/amendments/${amendment}`,
      title: waits.amendments.title({ title }),
    })),
    ...from('rebases', 'normal', ({ proposal, title }) => ({
      href: `/proposals/${proposal}/rebase`,
      title: waits.rebases.title({ title }),
    })),
    ...from('ownFreezes', 'normal', ({ proposal, title }) => ({
      href: `/proposals/${proposal}`,
      title: waits.ownFreezes.title({ title }),
    })),
    ...from('proposals', 'normal', ({ proposal, title }) => ({
      href: `/proposals/${proposal}`,
      title: waits.proposals.title({ title }),
    })),
    ...from('freezes', 'normal', ({ proposal, title }) => ({
      href: `/proposals/${proposal}`,
      title: waits.freezes.title({ title }),
    })),
    ...from('claims', 'normal', ({ proposal, voter }) => ({
      href: `/proposals/${proposal}/claims`,
      title: waits.claims.title({ name: visit.name(voter) }),
    })),
    ...from('appeals', 'normal', ({ proposal, comment }) => ({
      href: `/proposals/${proposal}/comments/${comment}`,
      title: waits.appeals.title,
    })),
    ...(await listTermTasks(visit)),
    ...from('delegations', 'low', ({ to, scope }) => ({
      href: sessionOfScope(scope) ? `/sessions/${sessionOfScope(scope)}/proxy` : '/delegations',
      title: waits.delegations.title({ name: visit.name(to) }),
    })),
    ...from('sunsets', 'low', ({ protocol, title, until }) => ({
      ...findRenewal(visit, governance, protocol),
      title: waits.sunsets.title({ title }),
      deadline: until,
    })),
    ...from('orphans', 'low', ({ proposal, title }) => ({
      href: `/proposals/${proposal}`,
      title: waits.orphans.title({ title }),
    })),
  ];
}
