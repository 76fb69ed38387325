// One view's serving state: the file that reads use, its position, and the reads that are waiting for it.
import type { LogReader } from '#event-log';
import type { View } from '../view.ts';
import type { BuildProgress } from './build.ts';
import type { SharedPositions } from './protocol.ts';
import { ViewReader } from './view-reader.ts';

export interface ViewStatus {
  readonly name: string;
  readonly version: number;
  /**
   * While 'building', reads use the previous file or wait. When 'failed', the view stops advancing but still serves
   * what it has.
   */
  readonly state: 'live' | 'building' | 'failed';
  /** Why it failed. */
  readonly reason?: string;
  /** The position that reads without `asOf` get, or 0 if there is nothing to read. */
  readonly position: number;
  /** How many events the view is behind the log. */
  readonly lag: number;
  /** Set while a build is running, including a rebuild of a live view. */
  readonly progress?: BuildProgress;
}

interface Waiting {
  readonly position: number;
  readonly settle: () => void;
}

interface Source {
  readonly reader: ViewReader;
  /**
   * The file's slot in `SharedPositions`. It is undefined for a file of an older version of the view, which is not kept
   * up to date.
   */
  readonly slot: number | undefined;
  readonly position: number;
}

export class ServingView {
  readonly view: View;
  progress: BuildProgress | undefined;
  private readonly positions: SharedPositions;
  private source: Source | undefined;
  private failure: { readonly reason: string; readonly lasting: boolean } | undefined;
  private readonly waiting = new Set<Waiting>();

  constructor(view: View, positions: SharedPositions) {
    this.view = view;
    this.positions = positions;
  }

  /** The position that reads can see, or undefined while the view has no file. */
  get position(): number | undefined {
    if (!this.source) return undefined;
    return this.source.slot === undefined ? this.source.position : this.positions.position(this.source.slot);
  }

  get path(): string | undefined {
    return this.source?.reader.path;
  }

  get slot(): number | undefined {
    return this.source?.slot;
  }

  /** Whether reads use a file of the view's current version. */
  get servesCurrentVersion(): boolean {
    return this.source?.slot !== undefined;
  }

  get reader(): ViewReader {
    if (!this.source) throw new Error(`the view ${this.view.name} is closed`);
    return this.source.reader;
  }

  get reason(): string | undefined {
    return this.failure?.reason;
  }

  /** Whether the view has stopped until its code is fixed and the service is restarted. */
  get isStoppedForGood(): boolean {
    return this.failure?.lasting === true;
  }

  /** Switches reads to this file. @throws ViewFileUnusable */
  serve(path: string, slot: number | undefined, log: Pick<LogReader, 'chainAt'>): void {
    const reader = new ViewReader(path, this.view, log);
    this.source?.reader.close();
    this.source = { reader, slot, position: reader.checkpoint().position };
    if (slot !== undefined) this.failure = undefined;
    this.releaseWaitingReads();
  }

  fail(reason: string, lasting: boolean): void {
    this.failure = { reason, lasting };
    // A stopped view will never advance, so release the waiting reads.
    if (lasting) for (const { settle } of this.waiting) settle();
  }

  recover(): void {
    this.failure = undefined;
  }

  /** Stops reading from a file that is about to be deleted. */
  stopReadingFrom(path: string): void {
    if (this.path !== path) return;
    this.source?.reader.close();
    this.source = undefined;
  }

  /** Resolves to true once the view reaches the position, or to false if it stops or `ms` pass. */
  async waitForPosition(position: number, ms: number): Promise<boolean> {
    const hasReached = (): boolean => (this.position ?? -1) >= position;
    if (hasReached()) return true;
    if (this.isStoppedForGood) return false;
    await new Promise<void>((resolve) => {
      const settle = (): void => {
        clearTimeout(timer);
        this.waiting.delete(waiting);
        resolve();
      };
      const waiting = { position, settle };
      const timer = setTimeout(settle, ms);
      this.waiting.add(waiting);
    });
    return hasReached();
  }

  /** Releases the reads whose position has now been reached. */
  releaseWaitingReads(): void {
    if (this.waiting.size === 0) return;
    const { position = -1 } = this;
    for (const waiting of this.waiting) if (waiting.position <= position) waiting.settle();
  }

  status(head: number): ViewStatus {
    const { name, version } = this.view;
    const position = this.position ?? 0;
    const base = {
      name,
      version,
      position,
      lag: Math.max(0, head - position),
      ...(this.progress ? { progress: this.progress } : {}),
    };
    if (this.failure) return { ...base, state: 'failed', reason: this.failure.reason };
    return { ...base, state: this.servesCurrentVersion ? 'live' : 'building' };
  }

  close(): void {
    this.fail('the views are closed', true);
    this.source?.reader.close();
    this.source = undefined;
  }
}
