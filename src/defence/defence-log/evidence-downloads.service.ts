// Decides what a reader gets of a file that they have found: the original, a copy without its position, or nothing.
import { Injectable, type StreamableFile } from '@nestjs/common';
import { evidenceRejections, getsOriginal } from '#community';
import { EvidenceFiles, type FileOnRecord } from '#community/evidence/evidence.service.ts';
import { Views } from '#http';
import type { Viewer } from '#kernel';
import { PRESENT } from '#runtime';
import { isFileGone } from './file-uses.queries.ts';
import { fileUsesView } from './file-uses.view.ts';

interface DownloadOptions {
  /** What to save the file as. Defaults to its hash. */
  readonly name?: string | undefined;
  /** Whether the reader judges a case that the file is attached to. */
  readonly isJudge?: boolean;
}

@Injectable()
export class EvidenceDownloads {
  constructor(
    private readonly files: EvidenceFiles,
    private readonly views: Views,
  ) {}

  /** @throws Rejection EvidenceIsRemoved, EvidenceIsDeleted, PictureNotCleanable, EvidenceStoreUnavailable */
  async download(file: FileOnRecord, viewer: Viewer, { name, isJudge }: DownloadOptions = {}): Promise<StreamableFile> {
    const uploaders = await this.requireNotGone(file.key, viewer);
    return this.files.download(file, isJudge || getsOriginal(viewer, uploaders), name);
  }

  /** @throws Rejection EvidenceIsRemoved, EvidenceIsDeleted, PictureNotCleanable, EvidenceStoreUnavailable */
  async downloadPicture(file: FileOnRecord, viewer: Viewer): Promise<StreamableFile> {
    await this.requireNotGone(file.key, viewer);
    return this.files.downloadWithoutMetadata(file);
  }

  /** Reads the present state, so that a removed file is gone at past positions too. @returns the file's uploaders */
  private async requireNotGone(hash: string, viewer: Viewer): Promise<readonly string[]> {
    const { tables } = await this.views.read(fileUsesView, PRESENT);
    const use = tables.file.get(hash);
    // The view is further behind than the one in which the caller found the file.
    if (!use) throw evidenceRejections.EvidenceStoreUnavailable({ retryAfter: 5 });
    if (use.state === 'deleted') throw evidenceRejections.EvidenceIsDeleted();
    if (isFileGone(tables, viewer, hash)) throw evidenceRejections.EvidenceIsRemoved();
    return use.uploaders;
  }
}
