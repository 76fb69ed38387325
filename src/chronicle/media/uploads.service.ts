// Receives an upload and stores a publishable copy. The original is never stored.
import type { Readable } from 'node:stream';
import { Injectable } from '@nestjs/common';
import { readCommunity, communityView, publicityOf } from '#community';
import { Commands, edgeRejections, EvidenceLimit, Views, type Acting } from '#http';
import type { Viewer } from '#kernel';
import { PRESENT, PublishedFiles } from '#runtime';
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

/** @throws Rejection TooLarge, MediumNotSupported */
async function readUpload(content: Readable, limit: number): Promise<Buffer> {
  const chunks: Buffer[] = [];
  let size = 0;
  try {
    // Leave the request open when the loop ends early, or our response would be cut off.
    for await (const chunk of content.iterator({ destroyOnReturn: false }) as AsyncIterable<Buffer>) {
      if ((size += chunk.length) > limit) break;
      chunks.push(chunk);
    }
  } catch {
    // The upload broke off.
    throw rejections.MediumNotSupported();
  }
  if (size > limit) throw edgeRejections.TooLarge({ limit });
  return Buffer.concat(chunks);
}

@Injectable()
export class MediaUploads {
  /** A queue that decodes one picture at a time, because a large one takes hundreds of megabytes. */
  private decoding: Promise<unknown> = Promise.resolve();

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
    const { bytes, ...prepared } = await this.prepareForPublishing(
      await readUpload(content, mediumSizeLimit(this.limit.bytes)),
    );
    const hash = Buffer.from(await crypto.subtle.digest('SHA-256', bytes as Uint8Array<ArrayBuffer>)).toString('hex');
    if (this.files.isRemoved(hash)) throw rejections.MediumIsWithdrawn();
    if (!acting.dryRun) await this.files.put(hash, bytes).catch(throwStoreUnavailable);
    const file = { ...prepared, size: bytes.length };
    const { position } = await this.commands.run(Object.assign(new AddMedium(), { medium: hash, file }), acting);
    return { hash, ...file, position };
  }

  private async prepareForPublishing(original: Buffer): Promise<PreparedFile> {
    const picture = this.decoding.then(() => preparePicture(original));
    this.decoding = Promise.allSettled([picture]);
    const prepared = (await picture) ?? prepareRecording(original);
    if (!prepared) throw rejections.MediumNotSupported();
    return prepared;
  }
}
