// An amendment: a member's alternative text for the current revision of a proposal in deliberation. The proposer
// accepts or rejects it. It lapses, with no event of its own, when the text changes or the proposal leaves
// deliberation.
import {
  accept,
  decider,
  defineRejections,
  describeEvents,
  ignoreUnknown,
  refuse,
  type Act,
  type Decision,
  type Event,
  type Recorded,
  type Fold,
} from '#kernel';
import { communityRejections, isMember, proposalReaders } from '#community';
import type { Encrypted } from '#runtime';
import { acceptWithinLimit, type Contributions } from './contributions.ts';
import type { ProposeAmendment, RejectAmendment, WithdrawAmendment } from './amendment.commands.ts';
import { toProposedText, type ProposalContext } from '../proposals/proposal.decider.ts';
import type { ProposedText } from '../proposal-state/measure.ts';
import type { ExistingProposal, Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import { checkRevision } from '../proposals/revising.ts';

export const amendmentStream = (amendment: string): string => `amendment-${amendment}`;

interface OfAmendment {
  readonly amendment: string;
  readonly proposal: string;
  readonly author: string;
}

export type AmendmentEvent =
  | Event<
      'AmendmentProposed',
      OfAmendment & ProposedText & { /** The revision that it amends. */ readonly against: number }
    >
  | Event<'AmendmentWithdrawn', OfAmendment>
  | Event<'AmendmentRejected', OfAmendment & { readonly reason: Encrypted }>;

export const amendmentEvents = describeEvents<AmendmentEvent>({
  AmendmentProposed: { wire: 'governance.amendment-proposed.v1', visibility: proposalReaders },
  AmendmentWithdrawn: { wire: 'governance.amendment-withdrawn.v1', visibility: proposalReaders },
  AmendmentRejected: { wire: 'governance.amendment-rejected.v1', visibility: proposalReaders },
});

const amendmentRejections = defineRejections({
  NoSuchAmendment: [404, 'this proposal has no such suggested change', 'Check the link, or look for it in the list.'],
  AmendmentOutdated: [
    409,
    'the text has changed since this change was suggested',
    'Read the current text to see whether the change is still needed.',
  ],
  AmendmentSettled: [
    409,
    'this suggestion has already been answered or withdrawn',
    'Reload to see where things stand.',
  ],
  NotTheAmender: [403, 'only the person who suggested this change can withdraw it', 'Get in touch with them.'],
});

export type Amendment =
  | { readonly status: 'absent' }
  | (OfAmendment & {
      readonly status: 'open' | 'withdrawn' | 'rejected';
      readonly against: number;
      readonly text: ProposedText;
    });

function evolve(state: Amendment, event: Recorded<AmendmentEvent>): Amendment {
  if (event.type === 'AmendmentProposed') {
    const { amendment, proposal, author, against, ...text } = event.data;
    return { status: 'open', amendment, proposal, author, against, text };
  }
  if (state.status === 'absent') return state;
  if (event.type === 'AmendmentWithdrawn') return { ...state, status: 'withdrawn' };
  return event.type === 'AmendmentRejected' ? { ...state, status: 'rejected' } : ignoreUnknown(state, event);
}

export const amendment: Fold<AmendmentEvent, Amendment> = { name: 'amendment', initial: { status: 'absent' }, evolve };

/** An amendment that can still be accepted, and the proposal that it would change. */
type Open = { readonly found: Exclude<Amendment, { status: 'absent' }>; readonly present: ExistingProposal };

/** Returns the amendment and its proposal if the amendment is still open, or else a refusal. */
export function requireOpenAmendment(
  state: Amendment,
  proposal: Proposal,
  id: string,
): Open | { readonly refused: ReturnType<typeof refuse> } {
  if (proposal.status === 'absent') return { refused: refuse(proposalRejections.NoSuchProposal()) };
  if (state.status === 'absent' || state.proposal !== id)
    return { refused: refuse(amendmentRejections.NoSuchAmendment()) };
  if (state.status !== 'open')
    return { refused: refuse(amendmentRejections.AmendmentSettled({ state: state.status })) };
  if (proposal.status !== 'deliberation')
    return { refused: refuse(proposalRejections.WrongPhase({ phase: proposal.status, needed: 'deliberation' })) };
  const { textRevision } = proposal;
  if (state.against !== textRevision)
    return { refused: refuse(amendmentRejections.AmendmentOutdated({ against: state.against, textRevision })) };
  return { found: state, present: proposal };
}

type Context = ProposalContext & {
  readonly proposal: Proposal;
  /** The author's contributions so far. */ readonly contributions?: Contributions;
} & Act;

const amendmentRefOf = ({ amendment: id, proposal, author }: OfAmendment): OfAmendment => ({
  amendment: id,
  proposal,
  author,
});

export const amendmentDecider = decider<AmendmentEvent, Amendment>()({
  ...amendment,
  decide: {
    ProposeAmendment(command: ProposeAmendment, _, context: Context): Decision<AmendmentEvent> {
      const { proposal, membership, contributions = [], actor, newId } = context;
      if (proposal.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
      if (proposal.proposer === actor) return refuse(proposalRejections.OwnProposal());
      if (proposal.status !== 'deliberation')
        return refuse(proposalRejections.WrongPhase({ phase: proposal.status, needed: 'deliberation' }));
      const { against } = command;
      const { textRevision } = proposal;
      if (against !== textRevision) return refuse(amendmentRejections.AmendmentOutdated({ against, textRevision }));
      const text = toProposedText(command);
      const fault = checkRevision(proposal, text, context);
      if (fault) return refuse(fault);
      const { proposal: about } = proposal;
      return acceptWithinLimit(
        contributions,
        { kind: 'amendment', id: newId(), proposal: about, person: actor, against },
        {
          type: 'AmendmentProposed',
          data: { amendment: newId(), proposal: about, author: actor, against, ...text },
        },
      );
    },

    WithdrawAmendment(
      { proposal: id }: WithdrawAmendment,
      state,
      { proposal, actor }: Context,
    ): Decision<AmendmentEvent> {
      const open = requireOpenAmendment(state, proposal, id);
      if ('refused' in open) return open.refused;
      return open.found.author === actor
        ? accept({ type: 'AmendmentWithdrawn', data: amendmentRefOf(open.found) })
        : refuse(amendmentRejections.NotTheAmender());
    },

    RejectAmendment(
      { proposal: id, reason }: RejectAmendment,
      state,
      { proposal, actor }: Context,
    ): Decision<AmendmentEvent> {
      const open = requireOpenAmendment(state, proposal, id);
      if ('refused' in open) return open.refused;
      if (open.present.proposer !== actor) return refuse(proposalRejections.NotTheProposer());
      return accept({ type: 'AmendmentRejected', data: { ...amendmentRefOf(open.found), reason } });
    },
  },
});
