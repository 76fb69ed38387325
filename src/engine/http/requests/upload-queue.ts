// Decides when an upload may be read into memory, and when it may be processed.
import { edgeRejections } from '../problems/rejections.ts';
import { WaitingLine } from '../waiting-line.ts';

/** How many bytes all admitted uploads may hold together. */
const BUDGET = 64 * 1024 * 1024;
/** The most that one person may hold, or all visitors together, so that nobody can lock the others out. */
const SHARE = BUDGET / 2;
/** How many uploads one sender may have open, admitted or not. */
const MAX_OPEN = 32;

export interface Upload {
  /** A person's id, or a visitor's IP address. */
  readonly sender: string;
  readonly isVisitor: boolean;
  /** The Content-Length, if there is one. */
  readonly length: number | undefined;
  /** Uploads of the same kind are processed one at a time. */
  readonly kind: unknown;
}

interface Waiter {
  readonly upload: Upload;
  readonly group: ReadonlySet<Upload>;
  /** Takes what the upload is waiting for, if it is free. */
  readonly take: () => boolean;
}

const weightOf = ({ length = SHARE }: Upload): number => Math.min(length, SHARE);

const haveOneShare = (a: Upload, b: Upload): boolean => a.sender === b.sender || (a.isVisitor && b.isVisitor);

const sumWeights = (uploads: readonly Upload[]): number => uploads.reduce((sum, one) => sum + weightOf(one), 0);

const busy = () => edgeRejections.TooManyUploads({ retryAfter: 10 });

export class UploadQueue {
  private readonly opened = new Set<Upload>();
  private readonly admitted = new Set<Upload>();
  private readonly processing = new Set<Upload>();
  private readonly line = new WaitingLine<Waiter>(busy);

  /** @throws Rejection TooManyUploads */
  open(upload: Upload): void {
    if ([...this.opened].filter(({ sender }) => sender === upload.sender).length >= MAX_OPEN) throw busy();
    this.opened.add(upload);
  }

  /** Whether any upload is waiting to be admitted. */
  get isCrowded(): boolean {
    return this.line.waiters.some(({ group }) => group === this.admitted);
  }

  /** Waits until the upload fits into the budget. A smaller one may overtake it. @throws Rejection TooManyUploads */
  admit(upload: Upload): Promise<void> {
    return this.join(this.admitted, upload, (others) => {
      const all = [...others, upload];
      return sumWeights(all) <= BUDGET && sumWeights(all.filter((one) => haveOneShare(one, upload))) <= SHARE;
    });
  }

  /**
   * Waits until no other upload of this kind is being processed, because that takes many times a file's size.
   * @throws Rejection TooManyUploads
   */
  takeTurn(upload: Upload): Promise<void> {
    return this.join(this.processing, upload, (others) => others.every(({ kind }) => kind !== upload.kind));
  }

  /** Frees whatever the upload holds. From now on it waits for nothing. */
  close(upload: Upload): void {
    for (const group of [this.opened, this.admitted, this.processing]) group.delete(upload);
    for (const waiter of this.line.waiters) if (waiter.upload === upload || waiter.take()) this.line.wake(waiter);
  }

  private async join(group: Set<Upload>, upload: Upload, fits: (others: readonly Upload[]) => boolean): Promise<void> {
    const take = (): boolean => {
      if (fits([...group])) group.add(upload);
      return group.has(upload);
    };
    if (!this.opened.has(upload) || group.has(upload) || take()) return;
    await this.line.wait({ upload, group, take });
  }
}
