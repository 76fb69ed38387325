// Stores uploads, records them as evidence, and serves them for download.
import { Injectable, StreamableFile } from '@nestjs/common';
import pLimit from 'p-limit';
import { Blobs, Commands, EvidenceLimit, LogReader, type Acting, type FileContent } from '#http';
import { Rejection, type Viewer, defined } from '#kernel';
import { freeBuffer } from '#runtime';
import { downloadHeaders, MAX_PICTURE_BYTES, mayHoldPosition } from './evidence-types.ts';
import { receiveEvidence } from './evidence-upload.ts';
import { FileEvidence } from './evidence.commands.ts';
import { evidenceRejections, evidenceStream, type EvidenceFiled } from './evidence.ts';
import { cleanFilmStream, FilmNotCleanable, type FilmPlan } from './film-parts.ts';
import { planFilm } from './film.ts';
import { detectCameraFormat, SIGNATURE_BYTES } from './formats.ts';
import { stripPictureMetadata, type Picture } from './picture.ts';

interface Filing {
  readonly hash: string;
  readonly size: number;
  readonly mediaType: string;
  readonly position: number;
}

/** An evidence file's row in the defence log view. `key` is the file's hash. */
export type FileOnRecord = Pick<Filing, 'size' | 'mediaType'> & { readonly key: string };

@Injectable()
export class EvidenceFiles {
  /** Photos and the indexes of films are read into memory one at a time, because a page may show many. */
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
    if (this.blobs.isRemoved(hash)) throw evidenceRejections.EvidenceIsDeleted();
    const command: FileEvidence = Object.assign(emptyCommand, { hash, size, mediaType: file.mediaType });
    try {
      const filed = await this.commands.run(command, acting);
      if (filed.events.some(({ type }) => type === 'EvidenceFiledAgain')) return this.readFirstFiling(hash);
      const { mediaType } = filed.dataOf<EvidenceFiled>('EvidenceFiled');
      return { hash, size, mediaType, position: filed.position };
    } catch (error) {
      if (error instanceof Rejection && error.name === 'EvidenceAlreadyFiled') return this.readFirstFiling(hash);
      throw error;
    }
  }

  /**
   * The file, saved under `name` or else under its hash. Unless it is to be the original, a photo or a film loses its
   * position, whatever its media type says.
   * @throws Rejection PictureNotCleanable, EvidenceIsDeleted, EvidenceStoreUnavailable
   */
  async download(file: FileOnRecord, isOriginal: boolean, name?: string): Promise<StreamableFile> {
    const { key: hash, mediaType } = file;
    const headers = downloadHeaders(hash, mediaType, name);
    const format = isOriginal ? undefined : detectCameraFormat(await this.readPart(hash, 0, SIGNATURE_BYTES));
    if (format === 'photo') return this.downloadWithoutMetadata(file, headers.disposition);
    const film = format && (await this.planCleaning(file));
    if (!isOriginal && !film && mayHoldPosition(file)) throw evidenceRejections.PictureNotCleanable();
    const { content, size } = await this.loadBlob(hash);
    return new StreamableFile(film ? cleanFilmStream(content, film.parts) : content, { ...headers, length: size });
  }

  /**
   * A copy of a photo without its GPS position or other metadata.
   * @throws Rejection PictureNotCleanable, EvidenceIsDeleted, EvidenceStoreUnavailable
   */
  async downloadWithoutMetadata({ key: hash, size }: FileOnRecord, disposition?: string): Promise<StreamableFile> {
    const picture = size <= MAX_PICTURE_BYTES && (await this.readCleaned(hash));
    if (!picture || Buffer.isBuffer(picture)) throw evidenceRejections.PictureNotCleanable();
    return new StreamableFile(picture.bytes, { type: picture.type, ...defined({ disposition }) });
  }

  /**
   * A photo without its metadata, or the bytes of any other file.
   * @throws Rejection EvidenceIsDeleted, EvidenceStoreUnavailable, or Error if the file is damaged
   */
  readCleaned(hash: string): Promise<Picture | Buffer> {
    return this.oneAtATime(async () => {
      const original = await this.readWhole(hash);
      const picture = stripPictureMetadata(original);
      if (picture) freeBuffer(original);
      return picture ?? original;
    });
  }

  private planCleaning({ key: hash, size }: FileOnRecord): Promise<FilmPlan | undefined> {
    const read = (at: number, length: number) => this.readPart(hash, at, length);
    return this.oneAtATime(planFilm, { size, read }).catch((error: unknown) => {
      throw error instanceof FilmNotCleanable ? evidenceRejections.PictureNotCleanable() : error;
    });
  }

  private async readPart(hash: string, at: number, length: number): Promise<Buffer> {
    return (await this.blobs.read(hash, at, length)) ?? this.refuseMissing(hash);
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
    return (await this.blobs.get(hash)) ?? this.refuseMissing(hash);
  }

  private refuseMissing(hash: string): never {
    if (this.blobs.isRemoved(hash)) throw evidenceRejections.EvidenceIsDeleted();
    throw evidenceRejections.EvidenceStoreUnavailable({ retryAfter: 60 });
  }

  /** Reads from the log rather than a view, because views may lag behind. */
  private readFirstFiling(hash: string): Filing {
    const filed = this.log.readStream(evidenceStream(hash)).find((event) => !event.void);
    if (!filed) throw new Error(`evidence ${hash} is filed and has no filing`);
    const { size, mediaType } = filed.data as EvidenceFiled['data'];
    return { hash, size, mediaType, position: filed.position };
  }
}
