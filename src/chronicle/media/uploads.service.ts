// Receives an upload and stores a publishable copy. The original is never stored.
import { createHash } from 'node:crypto';
import type { Readable } from 'node:stream';
import { Injectable } from '@nestjs/common';
import { readCommunity, communityView, publicityOf, stripPictureMetadata } from '#community';
import { Commands, edgeRejections, EvidenceLimit, Views, type Acting } from '#http';
import type { Viewer } from '#kernel';
import { PRESENT, PublishedFiles, withUploadBytes } from '#runtime';
import type { MediumFile, PreparedFile } from './media.events.ts';
import { AddMedium } from './medium.commands.ts';
import { whyCannotAddMedia } from './medium.ts';
import { preparePicture } from './picture.ts';
import { prepareRecording } from './recording.ts';
import { mediumSizeLimit, mediaRejections as rejections, throwStoreUnavailable } from './rejections.ts';
import { mayWrite } from './writers.ts';

export interface AddedMedium extends MediumFile {
  readonly hash: string;
  readonly position: number;
}

@Injectable()
export class MediaUploads {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly files: PublishedFiles,
    private readonly limit: EvidenceLimit,
  ) {}

  /** @throws Rejection */
  async add(content: Readable, acting: Acting, viewer: Viewer): Promise<AddedMedium> {
    // Check permission before reading the upload. The decider checks it again.
    const { tables: people } = await this.views.read(communityView, PRESENT);
    const publicity = publicityOf(readCommunity(people));
    const obstacle = whyCannotAddMedia({ mayWrite: mayWrite({ people, viewer }), publicity });
    if (obstacle) throw obstacle;
    const bytes = mediumSizeLimit(this.limit.bytes);
    const tooLarge = () => edgeRejections.TooLarge({ limit: bytes });
    const limit = { bytes, tooLarge, incomplete: rejections.MediumNotSupported };
    const received = await withUploadBytes(content, limit, async (original) => {
      const picture = stripPictureMetadata(original);
      if (picture) return { picture };
      const recording = await prepareRecording(original);
      if (!recording) throw rejections.MediumNotSupported();
      return this.store(recording, acting);
    });
    // A picture is decoded only once the original has left memory.
    return 'picture' in received ? this.store(await preparePicture(received.picture), acting) : received;
  }

  private async store({ bytes, ...prepared }: PreparedFile, acting: Acting): Promise<AddedMedium> {
    const hash = createHash('sha256').update(bytes).digest('hex');
    if (this.files.isRemoved(hash)) throw rejections.MediumIsWithdrawn();
    if (!acting.dryRun) await this.files.put(hash, bytes).catch(throwStoreUnavailable);
    const file = { ...prepared, size: bytes.length };
    const { position } = await this.commands.run(Object.assign(new AddMedium(), { medium: hash, file }), acting);
    return { hash, ...file, position };
  }
}
