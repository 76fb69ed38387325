// Keeps view files up to date with the log. The files furthest ahead go first, so a lagging or broken one does not
// delay the others.
import { LogError, type LogReader } from '#event-log';
import { errorMessageOf, type Event, type EventCatalogue, type Recorded } from '#kernel';
import { toProjectedEvent } from '../recorded.ts';
import type { View } from '../view.ts';
import { layoutOf } from './layout.ts';
import { isDamage, LiveViewFile, ViewFileUnusable } from './view-file.ts';
import { isSqliteError, ProjectionFailed } from './view-writer.ts';
import type { FromProjection, OpenedFile } from './protocol.ts';

const PAGE = 1024;
/**
 * One step in this many goes to the file that is furthest behind. That step uses a small page, so that the other files
 * do not wait long.
 */
const HINDMOST_EVERY = 4;
const HINDMOST_PAGE = 128;
/** A file saves its checkpoint after this many events, even if none of them changed it. */
const NOTED_EVERY = 8192;
/** How long to wait before retrying a file after an error such as a full disk, in ms. */
const RETRY_AFTER = 1000;
/** The cache size at which a view starts a new cache generation, in kilobytes. */
const MEMORY = 2048;

interface Projected extends OpenedFile {
  readonly definition: View;
  file: LiveViewFile | undefined;
  position: number;
  /** The position saved in the file's checkpoint. */
  noted: number;
  /** A rebuilt file, which replaces the view's current one once it has caught up with it. */
  candidate: boolean;
  /** A paused file is retried at `retryAt`. */
  state: 'running' | 'paused' | 'stopped';
  retryAt: number;
}

export interface LiveProjectionParts {
  readonly log: Pick<LogReader, 'readAll' | 'chainAt'>;
  readonly catalogue: EventCatalogue;
  readonly views: readonly View[];
  readonly tell: (message: FromProjection) => void;
  readonly advance: (slot: number, position: number) => void;
  readonly monotonic: () => number;
}

export class LiveProjection {
  private readonly parts: LiveProjectionParts;
  private files: Projected[] = [];
  private steps = 0;

  constructor(parts: LiveProjectionParts) {
    this.parts = parts;
  }

  /** Opens a built file, or creates an empty one. Problems with the file are reported as messages, not thrown. */
  addFile(opened: OpenedFile, how: 'adopt' | 'create'): void {
    const { log, views, tell } = this.parts;
    const definition = views.find(({ name }) => name === opened.view);
    if (!definition) throw new Error(`there is no view ${opened.view}`);
    const layout = layoutOf(definition);
    const candidate = this.files.some(({ view }) => view === opened.view);
    const projected: Projected = {
      ...opened,
      definition,
      file: undefined,
      position: 0,
      noted: 0,
      candidate,
      state: 'running',
      retryAt: 0,
    };
    try {
      if (how === 'adopt') this.openFile(projected);
      else
        projected.file = LiveViewFile.create(opened.path, definition, layout, {
          position: 0,
          chain: log.chainAt(0) as string,
        });
      this.files.push(projected);
      this.parts.advance(opened.slot, projected.position);
      this.serveIfCaughtUp(projected);
    } catch (error) {
      if (error instanceof ViewFileUnusable) tell({ ...opened, kind: 'unusable', reason: error.message });
      else if (isSqliteError(error) || error instanceof LogError) {
        // The error may be temporary, so pause the file and retry it later.
        this.files.push(projected);
        this.pause(projected, error);
      } else throw error;
    }
  }

  /**
   * Applies one page of events to the files that are furthest ahead. Every few steps it picks the file furthest behind
   * instead, so that a busy log cannot starve a new build.
   * Returns 'unseen' if this thread's log reader cannot see the new events yet.
   */
  projectOnePage(head: number): 'applied' | 'nothing' | 'unseen' {
    this.retryPaused();
    const running = this.files
      .filter(({ state, position }) => state === 'running' && position < head)
      .map(({ position }) => position);
    if (running.length === 0) return 'nothing';
    this.steps += 1;
    const hindmost = Math.min(...running);
    const foremost = Math.max(...running);
    const front = this.steps % HINDMOST_EVERY === 0 ? hindmost : foremost;
    const { log, catalogue } = this.parts;
    const page = log.readAll(front, front < foremost ? HINDMOST_PAGE : PAGE);
    const end = page.at(-1)?.position;
    if (end === undefined) return 'unseen';
    const events = page.flatMap((stored) => toProjectedEvent(catalogue, stored) ?? []);
    for (const projected of this.files)
      if (projected.state === 'running' && projected.position === front) this.applyEvents(projected, events, end);
    this.parts.tell({ kind: 'applied' });
    return 'applied';
  }

  /** The monotonic time of the next retry, or undefined if no file is paused. */
  nextRetry(): number | undefined {
    const paused = this.files.filter(({ state }) => state === 'paused');
    return paused.length === 0 ? undefined : Math.min(...paused.map(({ retryAt }) => retryAt));
  }

  /** Saves every file's checkpoint, and closes the files. */
  close(): void {
    for (const projected of this.files) {
      if (projected.state === 'running') this.runHandlingErrors(projected, () => this.saveCheckpoint(projected));
      this.closeFile(projected);
    }
    this.files = [];
  }

  private applyEvents(projected: Projected, events: readonly Recorded<Event>[], end: number): void {
    this.runHandlingErrors(
      projected,
      () => {
        const file = projected.file as LiveViewFile;
        const { writer } = file;
        const wrote = events.some(({ type }) => writer.handles(type));
        if (wrote) {
          file.begin();
          writer.applyAll(events, this.parts.catalogue);
        }
        projected.position = end;
        if (wrote || end - projected.noted >= NOTED_EVERY) this.saveCheckpoint(projected);
        if (writer.weight > MEMORY) writer.retire();
        this.parts.advance(projected.slot, end);
        if (projected.candidate) this.serveIfCaughtUp(projected);
      },
      events,
    );
  }

  /**
   * Runs work on a file and handles its errors. A projection bug stops the view, damage discards the file, and anything
   * else pauses it.
   */
  private runHandlingErrors(projected: Projected, work: () => void, events: readonly Recorded<Event>[] = []): void {
    try {
      work();
    } catch (error) {
      if (error instanceof ProjectionFailed) this.stopAtFailedEvent(projected, error, events);
      else if (isDamage(error)) this.discardFile(projected, `${projected.path} is damaged: ${error.message}`);
      else this.pause(projected, error);
    }
  }

  private saveCheckpoint(projected: Projected): void {
    const { position } = projected;
    if (position === projected.noted) return;
    projected.file?.commit({ position, chain: this.parts.log.chainAt(position) as string });
    projected.noted = position;
  }

  /** Stops the view, keeping its rows as they were just before the event that failed. */
  private stopAtFailedEvent(projected: Projected, failed: ProjectionFailed, events: readonly Recorded<Event>[]): void {
    const before = failed.position - 1;
    this.runHandlingErrors(projected, () => {
      const file = projected.file as LiveViewFile;
      file.rollback();
      for (const event of events) {
        if (event.position >= failed.position || !file.writer.handles(event.type)) continue;
        file.begin();
        file.writer.apply(event, this.parts.catalogue);
      }
      projected.position = Math.max(before, projected.noted);
      this.saveCheckpoint(projected);
      this.parts.advance(projected.slot, projected.position);
      projected.state = 'stopped';
    });
    if (projected.state === 'stopped')
      this.parts.tell({
        kind: 'failed',
        view: projected.view,
        path: projected.path,
        reason: failed.message,
        lasting: true,
      });
  }

  private pause(projected: Projected, error: unknown): void {
    this.closeFile(projected);
    projected.state = 'paused';
    projected.retryAt = this.parts.monotonic() + RETRY_AFTER;
    this.parts.tell({
      kind: 'failed',
      view: projected.view,
      path: projected.path,
      reason: errorMessageOf(error),
      lasting: false,
    });
  }

  private retryPaused(): void {
    const now = this.parts.monotonic();
    for (const projected of this.files.filter(({ state, retryAt }) => state === 'paused' && retryAt <= now)) {
      const { view, slot } = projected;
      try {
        this.openFile(projected);
        // Rewrite the checkpoint to test whether the file is writable again.
        projected.file?.commit({ position: projected.noted, chain: this.parts.log.chainAt(projected.noted) as string });
        projected.state = 'running';
        this.parts.tell({ kind: 'recovered', view });
        this.parts.advance(slot, projected.position);
        this.serveIfCaughtUp(projected);
      } catch (error) {
        if (error instanceof ViewFileUnusable) this.discardFile(projected, error.message);
        else this.pause(projected, error);
      }
    }
  }

  private openFile(projected: Projected): void {
    const { definition, path } = projected;
    const { file, checkpoint } = LiveViewFile.open(path, definition, layoutOf(definition), this.parts.log);
    projected.file = file;
    projected.position = checkpoint.position;
    projected.noted = checkpoint.position;
  }

  /** Discards a file that retrying cannot fix. */
  private discardFile(projected: Projected, reason: string): void {
    const { view, path, slot } = projected;
    this.closeFile(projected);
    this.files = this.files.filter((one) => one !== projected);
    this.parts.tell({ kind: 'unusable', reason, view, path, slot });
  }

  /** Starts serving reads from a file, unless it is a rebuilt one that has not yet caught up with the current file. */
  private serveIfCaughtUp(candidate: Projected): void {
    const before = candidate.candidate
      ? this.files.find((one) => one.view === candidate.view && one !== candidate)
      : undefined;
    if (before && before.position > candidate.position) return;
    candidate.candidate = false;
    if (before) {
      this.closeFile(before);
      this.files = this.files.filter((one) => one !== before);
    }
    this.announceServing(candidate);
  }

  private announceServing({ view, path, slot }: Projected): void {
    this.parts.tell({ kind: 'serving', view, path, slot });
  }

  private closeFile(projected: Projected): void {
    try {
      projected.file?.close();
    } catch (error) {
      if (!isSqliteError(error)) throw error;
    }
    projected.file = undefined;
  }
}
