// Revises a proposal's text before the freeze. Once the proposal is admitted, its subject cannot change.
import { accept, contentHash, decider, refuse, type Act, type Decision } from '#kernel';
import { communityRejections, isInForce, isMember, type Charter } from '#community';
import { checkBaseRevision, requireBaseRevision } from './basis.ts';
import { charterChangeSince } from '../proposal-state/charter-changes.ts';
import { toProposedText, type ProposalContext } from './proposal.decider.ts';
import { checkProposedText } from './text-checks.ts';
import { measureSubjectOf, withAttachments, type ProposedText } from '../proposal-state/measure.ts';
import type { ReviseProposal } from './proposal.commands.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { proposalRejections } from '../proposal-state/rejections.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import { checkStaysWithMembers } from '../proposal-state/council.ts';

/** The phases in which the text can still be revised. */
export const REVISABLE: readonly ProposalState[] = ['draft', 'submitted', 'deliberation'];

type Context = ProposalContext & Act;
export type RevisingContext = Pick<Context, 'charter' | 'membership' | 'actor'>;

/** Runs `decide` if the actor is the proposer and the text can still be revised; otherwise refuses. */
export function withOwnRevisable(
  state: Proposal,
  { membership, actor }: RevisingContext,
  decide: (present: ExistingProposal) => Decision<ProposalEvent>,
): Decision<ProposalEvent> {
  if (state.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
  if (state.proposer !== actor) return refuse(proposalRejections.NotTheProposer());
  if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
  if (!REVISABLE.includes(state.status))
    return refuse(proposalRejections.WrongPhase({ phase: state.status, needed: REVISABLE.join(', ') }));
  return decide(state);
}

/** Refuses any change to an admitted text that another decision has overtaken. It needs a rebase first. */
export function checkUpToDate({ status, text, writtenAgainst }: ExistingProposal, charter: Charter) {
  if (!isInForce(charter)) return communityRejections.CommunityNotInForce();
  const moved = status === 'deliberation' ? charterChangeSince(charter, text, writtenAgainst) : undefined;
  return moved && proposalRejections.NeedsRebase({ ...moved, writtenAgainst });
}

/**
 * Why `text` cannot replace the current text; undefined if it can. `from` is the charter revision that it claims to be
 * based on.
 */
export function checkRevision(
  present: ExistingProposal,
  text: ProposedText,
  context: Pick<
    Context,
    'charter' | 'tooManyNamed' | 'unregistered' | 'uncatalogued' | 'concerned' | 'required' | 'isExternal' | 'now'
  >,
  from?: number,
) {
  const { charter } = context;
  if (!isInForce(charter)) return communityRejections.CommunityNotInForce();
  const admitted = present.status === 'deliberation';
  const outdated = checkUpToDate(present, charter);
  if (outdated) return outdated;
  const before = measureSubjectOf(present.text.measure);
  const after = measureSubjectOf(text.measure);
  if (admitted && before !== after) return proposalRejections.AnotherMatter({ proposed: before });
  if (contentHash(withAttachments(text, present.text.attachments)) === contentHash(present.text))
    return proposalRejections.TextUnchanged();
  // A revision that changes the subject must state its charter revision, just like a new draft.
  return (
    (admitted ? checkStaysWithMembers(present.text, text) : undefined) ??
    checkBaseRevision(text, from, charter) ??
    checkProposedText(text, charter, context, present) ??
    (before === after ? undefined : requireBaseRevision(text, from, charter))
  );
}

/**
 * Builds the event data for a proposal's next revision, which keeps its attachments. The revision stays based on the
 * same charter revision, unless the proposer says they have read a newer one (`from`).
 */
export const nextRevisionOf = (
  { proposal: id, textRevision, writtenAgainst, status, text: before }: ExistingProposal,
  text: ProposedText,
  from = writtenAgainst,
) => ({
  proposal: id,
  textRevision: textRevision + 1,
  writtenAgainst: from,
  admitted: status === 'deliberation',
  ...withAttachments(text, before.attachments),
});

export const revisionDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    ReviseProposal(command: ReviseProposal, state, context: Context): Decision<ProposalEvent> {
      return withOwnRevisable(state, context, (present) => {
        const text = toProposedText(command);
        const fault = checkRevision(present, text, context, command.writtenAgainst);
        if (fault) return refuse(fault);
        return accept({ type: 'ProposalRevised', data: nextRevisionOf(present, text, command.writtenAgainst) });
      });
    },
  },
});
