// Decides a proposal's steps from draft to freeze: drafting, rebasing, submitting, admitting, withdrawing and freezing.
import { accept, type Act, decider, type Decision, refuse, type Rejection } from '#kernel';
import {
  canonicalCharterText,
  communityRejections,
  holdsRole,
  isInForce,
  isMember,
  resolutionTermsOf,
} from '#community';
import { checkBaseRevision, requireBaseRevision } from './basis.ts';
import { charterChangeSince } from '../proposal-state/charter-changes.ts';
import { ballotTermsFor, canonicalInstant, decideFreeze, type FreezeContext } from './freezing.ts';
import {
  measureConcerns,
  measureSubjectOf,
  withAttachments,
  type ProposedText,
  type SingleMeasure,
} from '../proposal-state/measure.ts';
import { candidatesMayCall } from '../proposal-state/seats.ts';
import type {
  AdmitProposal,
  DraftProposal,
  FreezeProposal,
  RebaseProposal,
  StatedOption,
  StatedText,
  SubmitProposal,
  WithdrawProposal,
} from './proposal.commands.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { type ExistingProposal, type Proposal, proposalFold } from '../proposal-state/proposal.ts';
import { withProposalInPhase, proposalRejections } from '../proposal-state/rejections.ts';
import type { ProposalState } from '../proposal-state/machine.ts';
import { checkResolutionEnding } from '../proposal-state/resolutions.ts';
import { checkProposedText, type TextReferences } from './text-checks.ts';
import { checkStaysWithMembers } from '../proposal-state/council.ts';

const WITHDRAWABLE: readonly ProposalState[] = ['draft', 'submitted', 'inadmissible', 'deliberation', 'needs-rebase'];

export interface ProposalContext extends TextReferences, FreezeContext {}

type Context = ProposalContext & Act;

/** Converts the text fields of a validated command into an ordinary object in canonical form. */
export function toProposedText({
  title,
  prose,
  measure,
  topic,
  requires = [],
  privacy,
  decidedBy,
}: StatedText): ProposedText {
  const about = {
    ...(topic === undefined ? {} : { topic }),
    ...(requires.length === 0 ? {} : { requires: requires.toSorted() }),
    ...(privacy === undefined ? {} : { privacy }),
    ...(decidedBy === 'council' ? { decidedBy } : {}),
  };
  if (measure.kind !== 'choose-one') return { ...toSingleMeasureText({ title, prose, measure }), ...about };
  const { kind, method, tie, options, seats = 1, replacesHolders } = measure;
  return {
    title,
    prose,
    ...about,
    measure: {
      kind,
      method,
      tie,
      options: options.map(({ option, ...text }) => ({ option, ...toSingleMeasureText(text) })),
      ...(seats > 1 && { seats }),
      ...(replacesHolders && { replacesHolders }),
    },
  };
}

function toSingleMeasureText({ title, prose, measure }: Omit<StatedOption, 'option'>): ProposedText<SingleMeasure> {
  if (measure.kind === 'change-charter-text') {
    const text = canonicalCharterText(measure.text);
    const replaces = canonicalCharterText(measure.replaces);
    return { title, prose, measure: { kind: measure.kind, text, replaces } };
  }
  if (measure.kind === 'resolution')
    return { title, prose, measure: { kind: measure.kind, ...resolutionTermsOf(measure) } };
  // The JSON round trip drops undefined fields.
  const plain = JSON.parse(JSON.stringify(measure)) as SingleMeasure;
  const from = 'from' in plain && plain.from !== undefined && { from: canonicalInstant(plain.from) };
  const until = 'until' in plain && plain.until !== undefined && { until: canonicalInstant(plain.until) };
  return { title, prose, measure: { ...plain, ...from, ...until } };
}

function decideDraft(command: DraftProposal, state: Proposal, context: Context): Decision<ProposalEvent> {
  const { charter, membership, actor, newId } = context;
  if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
  if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
  if (state.status !== 'absent') return refuse(proposalRejections.ProposalExists());
  const text = toProposedText(command);
  const { writtenAgainst, forItem } = command;
  const fault =
    checkBaseRevision(text, writtenAgainst, charter) ??
    checkProposedText(text, charter, context) ??
    requireBaseRevision(text, writtenAgainst, charter);
  if (fault) return refuse(fault);
  return accept({
    type: 'ProposalDrafted',
    data: {
      proposal: newId(),
      proposer: actor,
      writtenAgainst: writtenAgainst ?? charter.revision,
      ...(forItem && { forItem }),
      ...text,
    },
  });
}

function decideRebase(command: RebaseProposal, state: Proposal, context: Context): Decision<ProposalEvent> {
  const { charter, membership, actor } = context;
  if (state.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
  if (state.proposer !== actor) return refuse(proposalRejections.NotTheProposer());
  if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
  if (!isInForce(charter)) return refuse(communityRejections.CommunityNotInForce());
  const { status, proposal: id, text: before } = state;
  if (status !== 'needs-rebase' && status !== 'deliberation')
    return refuse(proposalRejections.WrongPhase({ phase: status, needed: 'needs-rebase' }));
  if (status === 'deliberation' && !charterChangeSince(charter, before, state.writtenAgainst))
    return refuse(proposalRejections.NoRebaseNeeded());
  const text = withAttachments(toProposedText(command), before.attachments);
  if (measureSubjectOf(text.measure) !== measureSubjectOf(before.measure))
    return refuse(proposalRejections.AnotherMatter({ proposed: measureSubjectOf(before.measure) }));
  const { writtenAgainst } = command;
  const fault =
    checkStaysWithMembers(before, text) ??
    checkBaseRevision(text, writtenAgainst, charter) ??
    checkProposedText(text, charter, context, state) ??
    requireBaseRevision(text, writtenAgainst, charter);
  if (fault) return refuse(fault);
  return accept({
    type: 'ProposalRebased',
    data: { proposal: id, writtenAgainst: writtenAgainst ?? charter.revision, ...text },
  });
}

export function whyCannotAdmit(
  read: { readonly textRevision: number },
  { proposer, text, textRevision }: ExistingProposal,
  { charter, membership, representatives = [], actor }: FreezeContext & Act,
): Rejection | undefined {
  if (!holdsRole(membership, 'steward')) return communityRejections.StewardRequired();
  if (proposer === actor) return proposalRejections.OwnProposal();
  const isExempt = isInForce(charter) && candidatesMayCall(text, charter.rules);
  if (measureConcerns(text.measure, actor, representatives) && !isExempt) return proposalRejections.OwnCase();
  return read.textRevision === textRevision ? undefined : proposalRejections.TextChanged({ textRevision });
}

export const proposalDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    DraftProposal: decideDraft,
    RebaseProposal: decideRebase,

    SubmitProposal(_: SubmitProposal, state, { charter, membership, actor }: Context): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'draft', ({ proposal: id, proposer, text }) => {
        if (proposer !== actor) return refuse(proposalRejections.NotTheProposer());
        if (!isMember(membership)) return refuse(communityRejections.MembersOnly());
        const cannotEnd = isInForce(charter) && checkResolutionEnding(text, charter);
        if (cannotEnd) return refuse(cannotEnd);
        return accept({ type: 'ProposalSubmitted', data: { proposal: id } });
      });
    },

    AdmitProposal(command: AdmitProposal, state, context: Context): Decision<ProposalEvent> {
      return withProposalInPhase(state, 'submitted', (present) => {
        const fault = whyCannotAdmit(command, present, context);
        if (fault) return refuse(fault);
        return accept({ type: 'ProposalAdmitted', data: { proposal: present.proposal, by: context.actor } });
      });
    },

    WithdrawProposal(_: WithdrawProposal, state, { actor }: Context): Decision<ProposalEvent> {
      if (state.status === 'absent') return refuse(proposalRejections.NoSuchProposal());
      if (state.proposer !== actor) return refuse(proposalRejections.NotTheProposer());
      if (state.status === 'withdrawn') return refuse(proposalRejections.WrongPhase({ phase: state.status }));
      if (!WITHDRAWABLE.includes(state.status))
        return refuse(proposalRejections.NoLongerWithdrawable({ phase: state.status }));
      if (state.takenOver) return refuse(proposalRejections.NotOnesOwn());
      return accept({ type: 'ProposalWithdrawn', data: { proposal: state.proposal, admitted: state.admitted } });
    },

    FreezeProposal(command: FreezeProposal, state, context: Context): Decision<ProposalEvent> {
      return decideFreeze(command, state, context, (asked) => ballotTermsFor(command, asked, context));
    },
  },
});
