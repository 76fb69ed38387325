// Attaches files to a proposal, and removes them. Each change is a revision of the text.
// A revision may be public, so it lists only ids. What each id stands for is in an event that only members can read.
import { evidenceRejections, type EvidenceEvent, type EvidenceFiled } from '#community';
import {
  accept,
  contentHash,
  decider,
  defineRejections,
  ignoreUnknown,
  refuse,
  type Decision,
  type Fold,
} from '#kernel';
import { withAttachments } from '../proposal-state/measure.ts';
import type { ProposalEvent } from '../proposal-state/proposal.events.ts';
import { proposalFold, type ExistingProposal, type Proposal } from '../proposal-state/proposal.ts';
import { checkUpToDate, nextRevisionOf, withOwnRevisable, type RevisingContext } from '../proposals/revising.ts';
import type { AttachFile, RemoveAttachment } from './attachment.commands.ts';

export const MAX_ATTACHMENTS = 5;

const rejections = defineRejections({
  TooManyAttachments: [409, 'a proposal can have at most five files', 'Replace one of them, or remove one first.'],
  AttachedAlready: [409, 'this file is already attached', 'Choose another one, or go back to the proposal.'],
  NoSuchAttachment: [404, 'this file is not attached to the proposal', 'It may already have been replaced or removed.'],
});

/** The id fixes the file's content without giving away its hash, which is its address in the evidence store. */
export const attachmentIdOf = (proposal: string, hash: string): string => contentHash({ hash, proposal });

type Filing = Pick<EvidenceFiled['data'], 'size' | 'mediaType'>;

/** How a file was filed as evidence, or null if it never was or has been deleted. */
export const filingFold: Fold<EvidenceEvent, Filing | null> = {
  name: 'evidence-filing',
  initial: null,
  evolve(filing, { type, data }) {
    if (type === 'EvidenceFiled') return data;
    if (type === 'EvidenceFiledAgain') return filing;
    return type === 'EvidenceDeleted' ? null : ignoreUnknown(filing, type);
  },
};

function revisionWith(present: ExistingProposal, attachments: readonly string[]): ProposalEvent {
  const text = withAttachments(present.text, attachments);
  return { type: 'ProposalRevised', data: nextRevisionOf({ ...present, text }, text) };
}

const removalOf = (proposal: string, attachment: string): ProposalEvent => ({
  type: 'AttachmentRemoved',
  data: { proposal, attachment },
});

export const attachmentDecider = decider<ProposalEvent, Proposal>()({
  ...proposalFold,
  decide: {
    AttachFile: (
      { proposal, hash, name, replaces }: AttachFile,
      state,
      context: RevisingContext & { readonly filing: Filing | null },
    ): Decision<ProposalEvent> =>
      withOwnRevisable(state, context, (present) => {
        const { attachments = [] } = present.text;
        const attachment = attachmentIdOf(proposal, hash);
        const kept = attachments.filter((id) => id !== replaces);
        const outdated = checkUpToDate(present, context.charter);
        if (outdated) return refuse(outdated);
        if (!context.filing) return refuse(evidenceRejections.EvidenceNotFiled({ missing: [hash] }));
        if (attachments.includes(attachment)) return refuse(rejections.AttachedAlready());
        if (replaces !== undefined && !attachments.includes(replaces)) return refuse(rejections.NoSuchAttachment());
        if (kept.length >= MAX_ATTACHMENTS) return refuse(rejections.TooManyAttachments({ most: MAX_ATTACHMENTS }));
        const { size, mediaType } = context.filing;
        return accept(
          revisionWith(present, [...kept, attachment]),
          ...(replaces === undefined ? [] : [removalOf(proposal, replaces)]),
          { type: 'AttachmentAdded', data: { proposal, attachment, hash, name, size, mediaType } },
        );
      }),

    RemoveAttachment: (
      { proposal, attachment }: RemoveAttachment,
      state,
      context: RevisingContext,
    ): Decision<ProposalEvent> =>
      withOwnRevisable(state, context, (present) => {
        const { attachments = [] } = present.text;
        const kept = attachments.filter((id) => id !== attachment);
        const outdated = checkUpToDate(present, context.charter);
        if (outdated) return refuse(outdated);
        if (!attachments.includes(attachment)) return refuse(rejections.NoSuchAttachment());
        return accept(revisionWith(present, kept), removalOf(proposal, attachment));
      }),
  },
});
