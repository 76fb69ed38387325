// The messages and shared memory between the main thread and the view workers.

import type { OwnFile } from './own/file.ts';

/** An opened view file. `slot` is the index at which `SharedPositions` holds this file's position. */
export interface OpenedFile {
  readonly view: string;
  readonly path: string;
  readonly slot: number;
}

export interface ProjectionWorkerData {
  readonly logFile: string;
  readonly registryUrl: string;
  readonly own?: OwnFile | undefined;
  readonly shared: SharedArrayBuffer;
}

export type ToProjection =
  /** Keep this file up to date. If the view already has a file, replace it once this one has caught up. */
  | ({ readonly kind: 'adopt' } & OpenedFile)
  /** Create an empty file and keep it up to date. */
  | ({ readonly kind: 'create' } & OpenedFile)
  /** The log has new events. */
  | { readonly kind: 'wake' }
  | { readonly kind: 'stop' };

export type FromProjection =
  /** Reads can now use this file. The view's previous file is closed. */
  | ({ readonly kind: 'serving' } & OpenedFile)
  /** The file cannot be used, so the view must be rebuilt. */
  | ({ readonly kind: 'unusable'; readonly reason: string } & OpenedFile)
  /** Some files have advanced. */
  | { readonly kind: 'applied' }
  /**
   * The file has stopped advancing. If `lasting` is true, the view's code must be fixed. Otherwise the worker retries
   * the file.
   */
  | {
      readonly kind: 'failed';
      readonly view: string;
      readonly path: string;
      readonly reason: string;
      readonly lasting: boolean;
    }
  | { readonly kind: 'recovered'; readonly view: string }
  /** The log cannot be read and will be retried. Without a reason, it is readable again. */
  | { readonly kind: 'log-trouble'; readonly reason: string | undefined };

export interface BuildWorkerData {
  readonly logFile: string;
  readonly registryUrl: string;
  readonly own?: OwnFile | undefined;
  readonly requests: readonly { readonly view: string; readonly path: string }[];
  readonly upTo?: number;
  /** See `BuildOptions`. */
  readonly memory: number;
}

const HEAD = 0;
const IDLE = 1;
const FIRST_SLOT = 2;
const SLOTS = 1024;

/** Shared memory that holds the log's head, whether the worker is asleep, and each file's position. */
export class SharedPositions {
  readonly buffer: SharedArrayBuffer;
  private readonly words: Uint32Array;

  constructor(buffer = new SharedArrayBuffer((FIRST_SLOT + SLOTS) * 4)) {
    this.buffer = buffer;
    this.words = new Uint32Array(buffer);
  }

  head(): number {
    return Atomics.load(this.words, HEAD);
  }

  /**
   * Publishes the log's new head.
   * @returns whether the worker is asleep and must be woken
   */
  setHead(position: number): boolean {
    if (position <= this.head()) return false;
    Atomics.store(this.words, HEAD, position);
    return Atomics.exchange(this.words, IDLE, 0) === 1;
  }

  /** After marking itself idle, the worker must check the head once more. */
  setIdle(idle: boolean): void {
    Atomics.store(this.words, IDLE, idle ? 1 : 0);
  }

  position(slot: number): number {
    return Atomics.load(this.words, FIRST_SLOT + slot);
  }

  /**
   * Moves a file's position forward, and ignores lower positions. A reopened file restarts from its last checkpoint,
   * but the events that it reads again did not affect it, so it is not really behind.
   */
  advance(slot: number, position: number): void {
    if (position > this.position(slot)) Atomics.store(this.words, FIRST_SLOT + slot, position);
  }

  clear(slot: number): void {
    Atomics.store(this.words, FIRST_SLOT + slot, 0);
  }
}

export const SLOT_COUNT = SLOTS;
