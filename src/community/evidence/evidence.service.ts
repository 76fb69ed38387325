// Stores uploads, records them as evidence, and serves them for download.
import { Injectable, StreamableFile } from '@nestjs/common';
import pLimit from 'p-limit';
import { Blobs, Commands, EvidenceLimit, LogReader, type Acting, type FileContent } from '#http';
import { Rejection, type Viewer, defined } from '#kernel';
import { freeBuffer } from '#runtime';
import { downloadHeaders, canStripMetadata, mayHoldPosition } from './evidence-types.ts';
import { receiveEvidence } from './evidence-upload.ts';
import { FileEvidence } from './evidence.commands.ts';
import { evidenceRejections, evidenceStream, type EvidenceEvent } from './evidence.ts';
import { stripPictureMetadata, type Picture } from './picture.ts';

interface Filing {
  readonly hash: string;
  readonly size: number;
  readonly mediaType: string;
  readonly position: number;
}

/** An evidence file's row in the defence log view. `key` is the file's hash. */
type FileOnRecord = Pick<Filing, 'size' | 'mediaType'> & { readonly key: string };

@Injectable()
export class EvidenceFiles {
  /** Photos are cleaned one at a time, because each is read into memory and a page may show many. */
  private readonly oneAtATime = pLimit(1);

  constructor(
    private readonly commands: Commands,
    private readonly log: LogReader,
    private readonly blobs: Blobs,
    private readonly limit: EvidenceLimit,
  ) {}

  /**
   * Stores an upload and records it as evidence. Members only.
   * @throws Rejection
   */
  async fileEvidence(file: FileContent, acting: Acting, viewer: Viewer): Promise<Filing> {
    // Check before storing the upload. The decider checks again.
    if (!viewer.member) throw evidenceRejections.MayNotFileEvidence();
    return this.storeAndFile(new FileEvidence(), file, acting);
  }

  /**
   * Stores an upload, sets its hash, size and media type on `emptyCommand`, and runs that command. If the same content
   * was filed before, returns the earlier filing.
   * @throws Rejection
   */
  async storeAndFile(emptyCommand: FileEvidence, file: FileContent, acting: Acting): Promise<Filing> {
    file.leaveQueue();
    const { hash, size } = await receiveEvidence(this.blobs, file, this.limit.bytes);
    const command: FileEvidence = Object.assign(emptyCommand, { hash, size, mediaType: file.mediaType });
    try {
      const filed = await this.commands.run(command, acting);
      const { mediaType } = filed.dataOf<EvidenceEvent>('EvidenceFiled');
      return { hash, size, mediaType, position: filed.position };
    } catch (error) {
      if (error instanceof Rejection && error.name === 'EvidenceAlreadyFiled') return this.readFirstFiling(hash);
      throw error;
    }
  }

  /**
   * The file, saved under `name` or else under its hash. Unless it is to be the original, a photo loses its position.
   * @throws Rejection PictureNotCleanable, EvidenceStoreUnavailable
   */
  async download(file: FileOnRecord, isOriginal: boolean, name?: string): Promise<StreamableFile> {
    const { key: hash, mediaType } = file;
    if (!isOriginal && mayHoldPosition(file))
      return this.downloadWithoutMetadata(file, downloadHeaders(hash, mediaType, name).disposition);
    const { content, size } = await this.loadBlob(hash);
    return new StreamableFile(content, { ...downloadHeaders(hash, mediaType, name), length: size });
  }

  /**
   * A copy of a photo without its GPS position or other metadata.
   * @throws Rejection PictureNotCleanable, EvidenceStoreUnavailable
   */
  async downloadWithoutMetadata(file: FileOnRecord, disposition?: string): Promise<StreamableFile> {
    if (!canStripMetadata(file)) throw evidenceRejections.PictureNotCleanable();
    const picture = await this.readCleaned(file.key);
    if (Buffer.isBuffer(picture)) throw evidenceRejections.PictureNotCleanable();
    return new StreamableFile(picture.bytes, { type: picture.type, ...defined({ disposition }) });
  }

  /**
   * A photo without its metadata, or the bytes of any other file.
   * @throws Rejection EvidenceStoreUnavailable, or Error if the file is damaged
   */
  readCleaned(hash: string): Promise<Picture | Buffer> {
    return this.oneAtATime(async () => {
      const original = await this.readWhole(hash);
      const picture = stripPictureMetadata(original);
      if (picture) freeBuffer(original);
      return picture ?? original;
    });
  }

  private async readWhole(hash: string): Promise<Buffer> {
    const { content, size } = await this.loadBlob(hash);
    const whole = Buffer.alloc(size);
    let at = 0;
    for await (const chunk of content as AsyncIterable<Buffer>) {
      at += chunk.copy(whole, at);
      freeBuffer(chunk);
    }
    return whole;
  }

  private async loadBlob(hash: string) {
    const stored = await this.blobs.get(hash);
    if (!stored) throw evidenceRejections.EvidenceStoreUnavailable({ retryAfter: 60 });
    return stored;
  }

  /** Reads from the log rather than a view, because views may lag behind. */
  private readFirstFiling(hash: string): Filing {
    const filed = this.log.readStream(evidenceStream(hash)).find((event) => !event.void);
    if (!filed) throw new Error(`evidence ${hash} is filed and has no filing`);
    const { size, mediaType } = filed.data as EvidenceEvent['data'];
    return { hash, size, mediaType, position: filed.position };
  }
}
