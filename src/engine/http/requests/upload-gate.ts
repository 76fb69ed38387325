// Passes an upload's bytes on as the queue allows. While it waits, the rest stays with the sender.
import { finished, Transform, type Readable, type TransformCallback } from 'node:stream';
import { edgeRejections } from '../problems/rejections.ts';
import type { Upload, UploadQueue } from './upload-queue.ts';

/** This much is read without admission, so a small file never waits for a large one to arrive. */
const FREE_BYTES = 512 * 1024;
/** An admitted upload that is slower than this gives way if others are waiting. A phone with poor reception is twice as fast. */
const MIN_PROGRESS = { bytes: 240 * 1024, ms: 15_000 };

export class UploadGate extends Transform {
  private readonly queue: UploadQueue;
  private readonly upload: Upload;
  private readonly payload: Readable;
  private received = 0;
  private heldBack: Buffer | undefined;
  private watch: NodeJS.Timeout | undefined;
  private isReleased = false;

  /** @throws Rejection TooManyUploads */
  constructor(queue: UploadQueue, upload: Upload, payload: Readable) {
    super();
    this.queue = queue;
    this.upload = upload;
    this.payload = payload;
    queue.open(upload);
    // The route may not be reading yet. It finds the error when it does.
    this.on('error', () => {});
    finished(payload, (error) => error && this.destroy(error));
    payload.pipe(this);
  }

  /** Leaves the queue, and lets the rest of the upload through. */
  release(): void {
    this.isReleased = true;
    clearInterval(this.watch);
    this.queue.close(this.upload);
  }

  /** Discards what the route did not read. A browser shows the response only when it has sent everything. */
  discardRest(): void {
    this.release();
    this.payload.unpipe(this).resume();
  }

  override _transform(chunk: Buffer, _encoding: BufferEncoding, done: TransformCallback): void {
    this.received += chunk.length;
    // Hold the last chunk back, since a form's file ends before the request does.
    // Without a length, any chunk may be the last, so each one waits for the next.
    let passed: Buffer | undefined = chunk;
    if (this.upload.length === undefined) [passed, this.heldBack] = [this.heldBack, chunk];
    this.waitForQueue(this.received === this.upload.length).then(() => done(null, passed), done);
  }

  override _flush(done: TransformCallback): void {
    this.waitForQueue(true).then(() => done(null, this.heldBack), done);
  }

  private async waitForQueue(isComplete: boolean): Promise<void> {
    const isLarge = this.received > FREE_BYTES;
    if (isLarge) await this.queue.admit(this.upload);
    if (isComplete) {
      clearInterval(this.watch);
      await this.queue.takeTurn(this.upload);
    } else if (isLarge && !this.isReleased) this.watch ??= this.watchProgress();
  }

  private watchProgress(): NodeJS.Timeout {
    let before = this.received;
    return setInterval(() => {
      if (this.received - before < MIN_PROGRESS.bytes && this.queue.isCrowded) this.destroy(edgeRejections.TooSlow());
      before = this.received;
    }, MIN_PROGRESS.ms);
  }
}
