// Serves the page of a proposal's attachments, and its forms.
import { randomUUID } from 'node:crypto';
import { Controller } from '@nestjs/common';
import { communityRejections, evidenceRejections, evidenceTypeOf } from '#community';
import { EvidenceFiles } from '#community/evidence/evidence.service.ts';
import {
  Acting,
  Command,
  ForLinkedPersons,
  notFound,
  SentFile,
  toValidatedCommand,
  type FileContent,
  type Html,
  type SeeOther,
} from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { FileForm, Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { maySeeAttachments } from '#governance/deliberation/attachments.queries.ts';
import { proposalRejections } from '#governance/proposal-state/rejections.ts';
import { proposalActionsFor } from '#governance/proposals/possible.ts';
import { REVISABLE } from '#governance/proposals/revising.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { renderRevisionWarning } from '../sessions/emergency-offer.page.tsx';
import { AttachFile, RemoveAttachment } from '#governance/deliberation/attachment.commands.ts';
import { AttachmentsPage } from './attachments.page.tsx';
import { attachmentsPath, namesakesOf, readAttachments } from './attachments.tsx';

/** Checks before the upload is filed, because a filed file stays. The decider checks again. */
async function assertMayAttach(visit: Visit): Promise<void> {
  const { proposer, state } = (await loadProposalSubject(visit)).row;
  if (proposer !== visit.viewer.person) throw proposalRejections.NotTheProposer();
  if (!REVISABLE.some((phase) => phase === state))
    throw proposalRejections.WrongPhase({ phase: state, needed: REVISABLE.join(', ') });
}

@Controller('proposals/:proposal/attachments')
export class AttachmentPages {
  constructor(
    private readonly evidence: EvidenceFiles,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    if (!maySeeAttachments(visit.viewer)) throw communityRejections.MembersOnly();
    const { proposal = '' } = visit.params;
    const tables = await visit.read(protocolStatusView);
    const row = findVisibleProposal(tables, visit.viewer, proposal) ?? notFound('proposal', proposal);
    const mayChange = !visit.isPast && proposalActionsFor(tables, visit.viewer, row, visit).revise;
    const files = await readAttachments(visit, proposal);
    const replaces = visit.submittedField('replaces') ?? visit.query['replaces'];
    const replaced = mayChange ? files.find(({ key }) => key === replaces) : undefined;
    const namesake = mayChange
      ? files.find((file) => file.key === visit.query['namesake'] && namesakesOf(file, files).length > 1)
      : undefined;
    return this.pages.show(visit, {
      title: visit.words.attachments.title,
      alone: true,
      main: AttachmentsPage({
        visit,
        row,
        files,
        replaced,
        namesake,
        mayChange,
        warning: await renderRevisionWarning(visit, row),
      }),
    });
  }

  @FileForm('', 'all')
  @ForLinkedPersons()
  async attach(
    @Visiting() visit: Visit,
    @SentFile() file: FileContent | undefined,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    if (!file?.name) throw evidenceRejections.EvidenceEmpty();
    await assertMayAttach(visit);
    const { name } = file;
    // The same content is filed only once, so the filing needs no idempotency key of the form's.
    const { hash } = await this.evidence.fileEvidence(
      { ...file, mediaType: evidenceTypeOf(name, file.mediaType) },
      { ...acting, commandId: randomUUID() },
      visit.viewer,
    );
    const replaces = visit.submittedField('replaces');
    const command = await toValidatedCommand(AttachFile, { ...visit.params, hash, name, replaces });
    const { proposal } = command;
    const files = replaces === undefined ? await readAttachments(visit, proposal) : [];
    const namesake = files.findLast((earlier) => earlier.name === command.name && earlier.hash !== hash);
    const next = namesake ? `${attachmentsPath(proposal)}?namesake=${namesake.key}` : `/proposals/${proposal}`;
    return this.forms.choose(command, acting, next);
  }

  @Form(':attachment/removal', 'all')
  @ForLinkedPersons()
  remove(@Command(RemoveAttachment) command: RemoveAttachment, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}`);
  }
}
