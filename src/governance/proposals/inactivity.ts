// Closes proposals that have been inactive for too long, so that the list shows only what people are working on.
import {
  accept,
  after,
  decider,
  instantOf,
  refuse,
  SYSTEM_ACTOR,
  type Act,
  type Decision,
  type Recorded,
} from '#kernel';
import { commandToRun, process } from '#runtime';
import type { EndUnpursued } from './proposal.commands.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { proposalIdOf, type AboutProposal } from '../proposal-state/proposal-id.ts';
import type { ProposalState } from '../proposal-state/machine.ts';

/**
 * How long an unadmitted proposal may be inactive before it expires. A year is enough, because no vote that it could be
 * waiting for takes longer.
 */
const MAX_INACTIVITY = { days: 365 };
/**
 * How long a proposal may wait for a rebase before it lapses. This equals the longest reading or voting period that a
 * charter can set.
 */
const MAX_REBASE_WAIT = { days: 90 };

const UNADMITTED_STATES: readonly ProposalState[] = ['draft', 'submitted', 'inadmissible'];

export const inactivityDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    /** Checks the deadline again, because the process that sent this command may not have seen the latest activity. */
    EndUnpursued(_: EndUnpursued, state, { actor, now }: Act): Decision<ProposalEvent> {
      if (state.status === 'absent' || actor !== SYSTEM_ACTOR) return refuse(proposalRejections.NoSuchProposal());
      const { proposal: id, status, admitted, pursuedAt } = state;
      const isToBeRebased = status === 'needs-rebase';
      if (!isToBeRebased && !UNADMITTED_STATES.includes(status))
        return refuse(proposalRejections.WrongPhase({ phase: status, needed: UNADMITTED_STATES }));
      const due = after(pursuedAt, isToBeRebased ? MAX_REBASE_WAIT : MAX_INACTIVITY);
      if (now < due) return refuse(proposalRejections.NotYetDue({ due }));
      if (isToBeRebased) return accept({ type: 'ProposalLapsed', data: { proposal: id, reason: 'NotRebasedInTime' } });
      return accept({ type: 'ProposalExpired', data: { proposal: id, reason: 'NotPursued', admitted } });
    },
  },
});

const scheduleAfter = (time: typeof MAX_INACTIVITY) => (event: Recorded & AboutProposal) => ({
  key: proposalIdOf(event),
  due: after(instantOf(event.time), time),
});

export const inactivityProcess = process<ProposalEvent>()({
  name: 'pursuing',
  version: 1,
  opens: {
    ProposalDrafted: scheduleAfter(MAX_INACTIVITY),
    ProposalRevised: (event) => (event.data.admitted ? undefined : scheduleAfter(MAX_INACTIVITY)(event)),
    ProposalSubmitted: scheduleAfter(MAX_INACTIVITY),
    ProposalFoundInadmissible: scheduleAfter(MAX_INACTIVITY),
    ProposalNeedsRebase: scheduleAfter(MAX_REBASE_WAIT),
  },
  discharges: {
    ProposalAdmitted: proposalIdOf,
    ProposalRebased: proposalIdOf,
    ProposalWithdrawn: proposalIdOf,
    ProposalExpired: proposalIdOf,
    ProposalLapsed: proposalIdOf,
  },
  run: ({ key }) => commandToRun<EndUnpursued>('EndUnpursued', { proposal: key }),
});
