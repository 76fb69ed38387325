// Routes for uploading and downloading evidence.
import { Controller, Get, Header, Post, Res, StreamableFile } from '@nestjs/common';
import type { FastifyReply } from 'fastify';
import { IsInt, IsString, Min } from 'class-validator';
import {
  Acting,
  Answers,
  Describes,
  FileContent,
  ForLinkedPersons,
  notFound,
  PathId,
  Reading,
  Rejects,
  TakesFile,
  Viewing,
  Views,
} from '#http';
import type { Viewer } from '#kernel';
import { findEvidence } from './defence-log.queries.ts';
import { defenceLogView } from './defence-log.view.ts';
import { EvidenceDownloads } from './evidence-downloads.service.ts';
import { EvidenceFiles } from '#community/evidence/evidence.service.ts';
import { Doc, IsSha256 } from '#validation';

/** The response to an evidence upload. */
export class FiledEvidence {
  @Doc('The file’s SHA-256 hash, which reports use to refer to it.')
  @IsSha256()
  readonly hash!: string;

  @Doc('The file’s size in bytes.')
  @IsInt()
  @Min(1)
  readonly size!: number;

  @Doc('The media type given when it was first filed.')
  @IsString()
  readonly mediaType!: string;

  @Doc('The log position at which it was filed.')
  @IsInt()
  @Min(1)
  readonly position!: number;
}

@Controller('evidence')
export class EvidenceController {
  constructor(
    private readonly downloads: EvidenceDownloads,
    private readonly files: EvidenceFiles,
    private readonly views: Views,
  ) {}

  @Post()
  @ForLinkedPersons()
  @TakesFile()
  @Describes(
    'Upload an evidence file',
    'Members only. Send the file as the body, then use the `hash` in the response to refer to it. If anyone has ' +
      'uploaded the same file before, you get the original record.',
  )
  @Answers(FiledEvidence)
  @Rejects(
    'MayNotFileEvidence',
    'MediaTypeNotTaken',
    'EvidenceEmpty',
    'EvidenceIncomplete',
    'EvidenceIsDeleted',
    'EvidenceStoreUnavailable',
  )
  async file(
    @FileContent() file: FileContent,
    @Acting() acting: Acting,
    @Viewing() viewer: Viewer,
  ): Promise<FiledEvidence> {
    return this.files.fileEvidence(file, acting, viewer);
  }

  @Get(':hash')
  @ForLinkedPersons()
  @Describes(
    'Download an evidence file by its hash',
    'Only its uploaders and auditors get a photo, a film or MP4 or WebM sound as it was uploaded. Others get it without its GPS position, and so with another hash, or `PictureNotCleanable`. The content decides, not the media type.',
  )
  @Answers({ type: 'string', format: 'binary' }, 'one', { mediaType: '*/*' })
  @Rejects('EvidenceIsRemoved', 'EvidenceIsDeleted', 'PictureNotCleanable', 'EvidenceStoreUnavailable')
  @Header('cache-control', 'private, no-cache')
  @Header('vary', 'authorization')
  async content(
    @PathId('hash', 'The file’s SHA-256 hash, in hex.') hash: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    const file = await this.requireEvidenceRow(hash, at, viewer, reply);
    return this.downloads.download(file, viewer);
  }

  @Get(':hash/picture')
  @ForLinkedPersons()
  @Describes(
    'Download a photo without its GPS position',
    'A copy of a JPEG, PNG or WebP file of up to 64 MiB, with no metadata but its orientation and colours. Pages show this copy. Its hash differs from the original’s.',
  )
  @Answers({ type: 'string', format: 'binary' }, 'one', { mediaType: '*/*' })
  @Rejects('EvidenceIsRemoved', 'EvidenceIsDeleted', 'PictureNotCleanable', 'EvidenceStoreUnavailable')
  @Header('cache-control', 'private, no-cache')
  @Header('vary', 'authorization')
  async picture(
    @PathId('hash', 'The original’s SHA-256 hash, in hex.') hash: string,
    @Reading() at: Reading,
    @Viewing() viewer: Viewer,
    @Res({ passthrough: true }) reply: FastifyReply,
  ): Promise<StreamableFile> {
    return this.downloads.downloadPicture(await this.requireEvidenceRow(hash, at, viewer, reply), viewer);
  }

  /**
   * Looks up the file and sets the response's position header.
   * @throws Rejection NotFound
   */
  private async requireEvidenceRow(hash: string, at: Reading, viewer: Viewer, reply: FastifyReply) {
    const { position, tables } = await this.views.read(defenceLogView, at);
    const file = findEvidence(tables, viewer, hash) ?? notFound('evidence', hash);
    void reply.header('biolithic-position', String(position));
    return file;
  }
}
