// Routes for attaching files to a proposal, and for reading them. They are here because a removed file stays readable
// while a report, a handover or a case cites it.
import { Controller, Delete, Get, Header, Post, Req, Res, type StreamableFile } from '@nestjs/common';
import type { FastifyReply, FastifyRequest } from 'fastify';
import { communityRejections, PUBLIC } from '#community';
import { findAttachment, listAttachments, maySeeAttachments, textsView } from '#governance';
import { AttachFile, RemoveAttachment } from '#governance/deliberation/attachment.commands.ts';
import {
  Acting,
  answer,
  Answers,
  Command,
  Commands,
  Describes,
  ForLinkedPersons,
  notFound,
  PathId,
  phoneOf,
  Reading,
  Rejects,
  rowOf,
  Secrets,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { PRESENT } from '#runtime';
import { EvidenceDownloads } from './evidence-downloads.service.ts';
import { isFileGone } from './file-uses.queries.ts';
import { fileUsesView } from './file-uses.view.ts';

const attachmentRow = rowOf(
  textsView.tables.attachment,
  {
    key: 'The attachment’s id, as the proposal’s revisions list it.',
    proposal: { format: 'uuid' },
    hash: 'The file’s SHA-256 hash, in hex.',
    size: 'The file’s size in bytes.',
    mediaType: 'The media type given when the file was first filed.',
    attachedAt: 'When the file was attached.',
  },
  { name: { type: ['string', 'null'], description: 'The file’s name; null if whoever attached it has been erased.' } },
);

const REVISION_REJECTIONS = [
  'NoSuchProposal',
  'NotTheProposer',
  'MembersOnly',
  'CommunityNotInForce',
  'WrongPhase',
  'NeedsRebase',
  'NoSuchAttachment',
] as const;

@Controller('proposals/:proposal/attachments')
export class AttachmentController {
  constructor(
    private readonly commands: Commands,
    private readonly downloads: EvidenceDownloads,
    private readonly secrets: Secrets,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @Describes(
    'Attach a file to your proposal',
    'Upload it with `POST /evidence` first. Possible while the text can be revised. This increases ' +
      '`textRevision`. Revisions, amendments and rebases keep the files.',
  )
  @Rejects(...REVISION_REJECTIONS, 'EvidenceNotFiled', 'AttachedAlready', 'TooManyAttachments')
  attach(@Command(AttachFile) command: AttachFile, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Delete(':attachment')
  @ForLinkedPersons()
  @Describes(
    'Remove a file from your proposal',
    'This increases `textRevision`. Only its uploaders and auditors can then open the file, also with `asOf`, ' +
      'unless something else cites it or a vote was called on a text that had it.',
  )
  @Rejects(...REVISION_REJECTIONS)
  remove(@Command(RemoveAttachment) command: RemoveAttachment, @Acting() acting: Acting) {
    return this.commands.run(command, acting);
  }

  @Get()
  @ForLinkedPersons()
  @Describes('List the files attached to a proposal’s current text', 'Members only, even if the proposal is public.')
  @Answers('Attachment', attachmentRow, 'page')
  @Rejects('MembersOnly')
  async list(@PathId('proposal') proposal: string, @Reading() at: Reading, @Viewing() viewer: Viewer) {
    if (!maySeeAttachments(viewer)) throw communityRejections.MembersOnly();
    const { position, tables } = await this.views.read(textsView, at);
    if (!tables.present.get(proposal)) notFound('proposal', proposal);
    const { tables: uses } = await this.views.read(fileUsesView, PRESENT);
    const files = listAttachments(tables, this.readerOf(viewer), proposal);
    return answer(position, { rows: files.filter(({ hash }) => !isFileGone(uses, viewer, hash)) });
  }

  @Get(':attachment')
  @ForLinkedPersons()
  @Describes(
    'Download a file attached to a proposal',
    'Members only. The file keeps the name it was attached under, and may belong to an earlier revision. ' +
      'Except for its uploaders and auditors, photos and films come without their GPS position.',
  )
  @Answers({ type: 'string', format: 'binary' }, 'one', { mediaType: '*/*' })
  @Rejects('EvidenceIsRemoved', 'EvidenceIsDeleted', 'PictureNotCleanable', 'EvidenceStoreUnavailable')
  @Header('cache-control', 'private, no-cache')
  @Header('vary', 'authorization')
  async download(
    @PathId('proposal') proposal: string,
    @PathId('attachment', 'The attachment’s id.') id: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
    @Req() request: FastifyRequest,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    const { position, tables } = await this.views.read(textsView, at);
    const file = findAttachment(tables, this.readerOf(viewer), proposal, id) ?? notFound('attachment', id);
    void reply.header('biolithic-position', String(position));
    // The file stays on a shared phone, so it is the copy that every member gets.
    const reader = phoneOf(request)?.active ? PUBLIC : viewer;
    return this.downloads.download({ ...file, key: file.hash }, reader, { name: file.name ?? undefined });
  }

  private readerOf(viewer: Viewer) {
    return { viewer, open: (sealed: string) => this.secrets.open(sealed) };
  }
}
