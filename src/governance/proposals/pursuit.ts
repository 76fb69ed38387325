// Pursuit: what nobody takes further ends by itself, so that a board shows what people are at.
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
import { owes, process } from '#runtime';
import type { EndUnpursued } from './proposal.commands.ts';
import type { ProposalEvent } from './proposal.events.ts';
import { proposal, type Proposal } from './proposal.ts';
import { proposalRejections } from './rejections.ts';
import { proposalIdOf, type AboutProposal } from './proposal-id.ts';
import type { ProposalState } from './machine.ts';

/** How long a draft, or what waits to be admitted, stays without a step or a new text: a year, as every vote is decided within one. */
const UNPURSUED = { days: 365 };
/** How long what has passed waits for the text that it needs: as long as the longest reading and voting times that a charter can have. */
const UNREBASED = { days: 90 };

const WAITING: readonly ProposalState[] = ['draft', 'submitted', 'inadmissible'];

export const pursuit = decider<ProposalEvent, Proposal>()({
  ...proposal,
  decide: {
    /** Owed at the end of the time; whatever was done meanwhile has put it off, also where who asks has not heard of it yet. */
    EndUnpursued(_: EndUnpursued, state, { actor, now }: Act): Decision<ProposalEvent> {
      if (state.status === 'absent' || actor !== SYSTEM_ACTOR) return refuse(proposalRejections.NoSuchProposal());
      const { proposal: id, status, admitted, pursuedAt } = state;
      const isToBeRebased = status === 'needs-rebase';
      if (!isToBeRebased && !WAITING.includes(status))
        return refuse(proposalRejections.WrongPhase({ phase: status, needed: WAITING }));
      const due = after(pursuedAt, isToBeRebased ? UNREBASED : UNPURSUED);
      if (now < due) return refuse(proposalRejections.NotYetDue({ due }));
      if (isToBeRebased) return accept({ type: 'ProposalLapsed', data: { proposal: id, reason: 'NotRebasedInTime' } });
      return accept({ type: 'ProposalExpired', data: { proposal: id, reason: 'NotPursued', admitted } });
    },
  },
});

const within = (time: typeof UNPURSUED) => (event: Recorded & AboutProposal) => ({
  key: proposalIdOf(event),
  due: after(instantOf(event.time), time),
});

export const pursuing = process<ProposalEvent>()({
  name: 'pursuing',
  version: 1,
  opens: {
    ProposalDrafted: within(UNPURSUED),
    ProposalRevised: (event) => (event.data.admitted ? undefined : within(UNPURSUED)(event)),
    ProposalSubmitted: within(UNPURSUED),
    ProposalFoundInadmissible: within(UNPURSUED),
    ProposalNeedsRebase: within(UNREBASED),
  },
  discharges: {
    ProposalAdmitted: proposalIdOf,
    ProposalRebased: proposalIdOf,
    ProposalWithdrawn: proposalIdOf,
    ProposalExpired: proposalIdOf,
    ProposalLapsed: proposalIdOf,
  },
  run: ({ key }) => owes<EndUnpursued>('EndUnpursued', { proposal: key }),
});
