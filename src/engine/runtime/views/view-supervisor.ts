// Supervises the view files: hands them to the projection worker, starts rebuilds, and chooses which file serves reads.
import { once } from 'node:events';
import { Worker } from 'node:worker_threads';
import { followWithRetry, type EventLog, type Following } from '#event-log';
import { errorMessageOf, moduleUrlOf } from '#kernel';
import type { BuildProgress } from './build.ts';
import { startBuild, type FailedBuild, type RunningBuild } from './build-thread.ts';
import { OWN_HEAP, type OwnFile } from './own/file.ts';
import { Pace } from './pace.ts';
import {
  SharedPositions,
  SLOT_COUNT,
  type FromProjection,
  type OpenedFile,
  type ProjectionWorkerData,
  type ToProjection,
} from './protocol.ts';
import { viewsOf, type Registry } from './registry.ts';
import { ServingView } from './serving.ts';
import type { ViewDirectory } from './view-directory.ts';
import { ViewFileUnusable } from './view-file.ts';

export interface ViewSupervisorParts {
  readonly log: EventLog;
  readonly registry: Registry;
  /** The URL of a module that exports a Registry, for workers to load. */
  readonly registryUrl: string;
  /** Set if the only view is an operator's own projection. */
  readonly own?: OwnFile;
  /** The names of views that are built in a pass of their own at startup, so that they are ready before the rest. */
  readonly buildFirst?: readonly string[];
  /** Called when a view fails. Its status also shows the failure. */
  readonly onFailed?: (view: string, reason: string) => void;
}

/** Rebuilding these views failed. Their previous files stay in use. */
export class RebuildFailed extends Error {
  readonly failures: readonly FailedBuild[];

  constructor(failures: readonly FailedBuild[]) {
    super(failures.map(({ view, reason }) => `${view}: ${reason}`).join('; '));
    this.name = 'RebuildFailed';
    this.failures = failures;
  }
}

/** The outcome of handing a file to the projection worker. */
type HandoverResult = 'serving' | { readonly unusable: string } | { readonly paused: string };

/** A log of up to this many events is projected live from the start, which is faster than starting a build thread. */
const SHORT_LOG_EVENTS = 2_000;
/** The delay before retrying a failed build of a missing view, in ms. */
const RETRY_BUILD = 5_000;
/** The timers or loops of an operator's file may keep its thread from stopping. */
const OWN_STOPS_WITHIN_MS = 1_000;
const CLOSING = 'the views are closing';

export class ViewSupervisor {
  /** Resolves once all existing view files have been checked. */
  readonly opened: Promise<void>;
  /** Each view's serving state, by name. */
  readonly serving: ReadonlyMap<string, ServingView>;
  /** Set while no view can be projected at all. */
  trouble: { readonly reason: string; readonly lasting: boolean } | undefined;
  private readonly parts: ViewSupervisorParts;
  private readonly directory: ViewDirectory;
  private readonly positions = new SharedPositions();
  private readonly pace = new Pace((head) => {
    if (this.positions.setHead(head)) this.send({ kind: 'wake' });
  });
  private readonly freeSlots = Array.from({ length: SLOT_COUNT }, (_, i) => SLOT_COUNT - 1 - i);
  private readonly worker: Worker;
  private readonly following: Following;
  /** The files handed to the projection worker that await its reply, by path. */
  private readonly given = new Map<string, OpenedFile & { readonly settle: (given: HandoverResult) => void }>();
  /** For each view, the file that is known or suspected to be damaged. */
  private readonly condemned = new Map<string, string>();
  private readonly timers = new Set<NodeJS.Timeout>();
  private builds: Promise<unknown> = Promise.resolve();
  private building: RunningBuild | undefined;
  private closing = false;

  constructor(parts: ViewSupervisorParts, directory: ViewDirectory) {
    this.parts = parts;
    this.directory = directory;
    this.serving = new Map(viewsOf(parts.registry).map((view) => [view.name, new ServingView(view, this.positions)]));
    const head = parts.log.head().position;
    this.positions.setHead(head);
    this.worker = this.startWorker();
    this.following = followWithRetry(parts.log, head, (events) => {
      const last = events.at(-1);
      if (last) this.pace.noteNewHead(last.position);
    });
    this.opened = this.openAllViews(head);
  }

  getServingView(name: string): ServingView {
    const serving = this.serving.get(name);
    if (!serving) throw new Error(`there is no view ${name}`);
    return serving;
  }

  /** Resolves to true once the view reaches the position, or to false if it stops or `ms` pass. */
  waitForView(serving: ServingView, position: number, ms: number): Promise<boolean> {
    return this.pace.withoutBatching(serving.waitForPosition(position, ms));
  }

  /** Resolves once no build is running. */
  async settled(): Promise<void> {
    for (let builds; builds !== this.builds;) await (builds = this.builds);
  }

  /**
   * Rebuilds views in one pass while the current ones keep serving, and swaps each in once it has caught up.
   * @throws RebuildFailed for the views that could not be built; the others are still swapped in
   */
  rebuild(
    names: readonly string[] = [...this.serving.keys()],
    onProgress?: (progress: BuildProgress) => void,
  ): Promise<void> {
    const chosen = names.map((name) => this.getServingView(name));
    const built = this.builds.then(async () => {
      const failures = await this.build(chosen, onProgress);
      if (failures.length > 0) throw new RebuildFailed(failures);
    });
    this.builds = built.catch(() => undefined);
    return built;
  }

  /** Rebuilds a view whose file a read has found to be damaged. */
  rebuildDamaged(serving: ServingView, reason: string): void {
    const { view, path } = serving;
    if (path === undefined || this.condemned.get(view.name) === path) return;
    this.condemned.set(view.name, path);
    this.markViewFailed(view.name, reason, false);
    this.buildWithRetries([serving]);
  }

  /** Marks every view as failed, and ends the threads. */
  giveUp(why: string): void {
    this.trouble = { reason: `the projection has ended: ${why}`, lasting: true };
    for (const { view } of this.serving.values()) this.markViewFailed(view.name, this.trouble.reason, true);
    for (const { settle } of this.given.values()) settle({ paused: this.trouble.reason });
    void Promise.all([this.worker.terminate(), this.building?.stop()]);
  }

  /** Stops any build, lets the worker save its checkpoints, and closes. */
  async close(): Promise<void> {
    this.closing = true;
    this.following.close();
    for (const timer of this.timers) clearTimeout(timer);
    // A file that still awaits the worker's reply is checked again at the next start.
    for (const { settle } of this.given.values()) settle({ paused: CLOSING });
    await this.building?.stop();
    await this.builds;
    await this.opened.catch(() => undefined);
    // Close the readers first, so that the worker's connections close last and remove the write-ahead logs.
    for (const serving of this.serving.values()) serving.close();
    if (this.worker.threadId !== -1) {
      const exited = once(this.worker, 'exit');
      this.send({ kind: 'stop' });
      const timer = this.parts.own && setTimeout(() => void this.worker.terminate(), OWN_STOPS_WITHIN_MS);
      await exited.finally(() => clearTimeout(timer));
    }
    this.directory.release();
  }

  private startWorker(): Worker {
    const { log, registryUrl, own } = this.parts;
    const shared = this.positions.buffer;
    const workerData: ProjectionWorkerData = { logFile: log.location.file, registryUrl, own, shared };
    const worker = new Worker(moduleUrlOf('./projection-worker', import.meta.url), {
      workerData,
      resourceLimits: own ? OWN_HEAP : {},
    });
    worker.on('message', (message: FromProjection) => this.handleMessage(message));
    // The worker crashed, from an engine bug or a registry that cannot be loaded.
    worker.on('error', (error) => this.giveUp(errorMessageOf(error)));
    return worker;
  }

  private send(message: ToProjection): void {
    this.worker.postMessage(message);
  }

  private async openAllViews(head: number): Promise<void> {
    const missing: ServingView[] = [];
    const names = new Set(this.serving.keys());
    await Promise.all(
      [...names].map(async (name) => {
        const serving = this.getServingView(name);
        const own = this.directory.filesOf(name).filter(({ version }) => version === serving.view.version);
        for (const { path } of own) {
          if (serving.servesCurrentVersion || serving.reason !== undefined) break;
          const given = await this.handToWorker(name, path, 'adopt');
          if (given !== 'serving' && 'unusable' in given) this.directory.remove(path);
        }
        if (serving.servesCurrentVersion || serving.reason !== undefined) this.removeOtherFiles(serving);
        else missing.push(serving);
      }),
    );
    if (missing.length === 0) return;
    if (head <= SHORT_LOG_EVENTS) {
      await Promise.all(
        missing.map((serving) => this.handToWorker(serving.view.name, this.nextBuildPath(serving), 'create')),
      );
      for (const serving of missing) this.removeOtherFiles(serving);
      return;
    }
    for (const serving of missing) this.serveOlderVersion(serving);
    const { first, later } = Object.groupBy(missing, ({ view }) =>
      this.parts.buildFirst?.includes(view.name) ? 'first' : 'later',
    );
    for (const group of [first, later]) if (group) this.buildWithRetries(group);
  }

  /** Serves reads from an older version's file, if one is compatible, until the new one is built. */
  private serveOlderVersion(serving: ServingView): void {
    for (const { path } of this.directory.filesOf(serving.view.name)) {
      try {
        serving.serve(path, undefined, this.parts.log);
        return;
      } catch (error) {
        if (!(error instanceof ViewFileUnusable)) throw error;
      }
    }
  }

  /** Builds missing views, and retries until they succeed or fail because of a bug. */
  private buildWithRetries(missing: readonly ServingView[]): void {
    this.builds = this.builds.then(async () => {
      if (this.closing) return;
      const failures = await this.build(missing);
      if (failures.length === 0 || this.closing) return;
      for (const { view, reason, lasting = false } of failures) this.markViewFailed(view, reason, lasting);
      const again = missing.filter(({ view }) =>
        failures.some((failed) => failed.view === view.name && !failed.lasting),
      );
      if (again.length === 0) return;
      const timer = setTimeout(() => {
        this.timers.delete(timer);
        this.buildWithRetries(again);
      }, RETRY_BUILD);
      this.timers.add(timer);
    });
  }

  private async build(
    chosen: readonly ServingView[],
    onProgress?: (progress: BuildProgress) => void,
  ): Promise<FailedBuild[]> {
    if (this.closing) return chosen.map(({ view }) => ({ view: view.name, reason: CLOSING }));
    const requests = chosen.map((serving) => ({ view: serving.view.name, path: this.nextBuildPath(serving) }));
    const { log, registry, registryUrl, own } = this.parts;
    // While a view cannot be read at all, building it matters more than a core for requests.
    const coresLeft = chosen.every(({ servesCurrentVersion }) => servesCurrentVersion) ? 1 : 0;
    this.building = startBuild(
      { log, logFile: log.location.file, registry, registryUrl, own, coresLeft, requests },
      (progress) => {
        for (const serving of chosen) serving.progress = progress;
        onProgress?.(progress);
      },
    );
    const failures: FailedBuild[] = [];
    for (const outcome of await this.building.outcomes) {
      const { view } = outcome;
      if ('reason' in outcome) {
        failures.push(outcome);
        continue;
      }
      const given = await this.handToWorker(view, outcome.path, 'adopt');
      if (given === 'serving') this.removeOtherFiles(this.getServingView(view));
      else failures.push({ view, reason: 'paused' in given ? given.paused : given.unusable });
    }
    this.building = undefined;
    for (const serving of chosen) serving.progress = undefined;
    return failures;
  }

  /** Hands a file to the projection worker. Resolves when it serves reads, or with the reason why it cannot. */
  private handToWorker(view: string, path: string, kind: 'adopt' | 'create'): Promise<HandoverResult> {
    if (this.closing) return Promise.resolve({ paused: CLOSING });
    if (this.trouble?.lasting) return Promise.resolve({ paused: this.trouble.reason });
    const slot = this.freeSlots.pop();
    if (slot === undefined) return Promise.resolve({ paused: 'too many view files are open' });
    this.positions.clear(slot);
    return new Promise((resolve) => {
      const settle = (given: HandoverResult): void => {
        if (!this.given.delete(path)) return;
        if (given !== 'serving' && 'unusable' in given) this.freeSlots.push(slot);
        resolve(given);
      };
      this.given.set(path, { view, path, slot, settle });
      this.send({ kind, view, path, slot });
    });
  }

  private handleMessage(message: FromProjection): void {
    switch (message.kind) {
      case 'applied':
        for (const serving of this.serving.values()) serving.releaseWaitingReads();
        return;
      case 'serving':
        this.swapIn(message);
        return;
      case 'unusable':
        this.discardFile(message, message.reason);
        return;
      case 'failed':
        // If the failed file is a rebuild of a live view, only the rebuild fails.
        if (this.hasNoOtherFile(message)) this.handleViewFailure(message);
        this.given.get(message.path)?.settle({ paused: message.reason });
        return;
      case 'recovered':
        this.getServingView(message.view).recover();
        return;
      case 'log-trouble':
        this.trouble =
          message.reason === undefined
            ? undefined
            : { reason: `the log cannot be read: ${message.reason}`, lasting: false };
    }
  }

  /**
   * Marks a view as failed. If its projection threw, the view is also rebuilt once: that fixes a damaged file, whereas
   * a bug will fail again.
   */
  private handleViewFailure({ view, path, reason, lasting }: Extract<FromProjection, { kind: 'failed' }>): void {
    this.markViewFailed(view, reason, lasting);
    if (!lasting || this.condemned.get(view) === path) return;
    this.condemned.set(view, path);
    this.builds = this.builds.then(() => this.build([this.getServingView(view)]));
  }

  /** Discards an unusable file. If it was already in use, rebuilds the view. */
  private discardFile({ view, path, slot }: OpenedFile, reason: string): void {
    const given = this.given.get(path);
    if (given) {
      given.settle({ unusable: reason });
      return;
    }
    this.freeSlots.push(slot);
    const serving = this.getServingView(view);
    const broken = this.hasNoOtherFile({ view, path });
    serving.stopReadingFrom(path);
    this.directory.remove(path);
    if (!broken) return;
    this.markViewFailed(view, reason, false);
    this.buildWithRetries([serving]);
  }

  /** Whether the view has no other current file to serve reads from. */
  private hasNoOtherFile({ view, path }: Pick<OpenedFile, 'view' | 'path'>): boolean {
    const serving = this.getServingView(view);
    return serving.path === path || !serving.servesCurrentVersion;
  }

  private swapIn({ view, path, slot }: OpenedFile): void {
    const serving = this.getServingView(view);
    const before = serving.slot;
    try {
      serving.serve(path, slot, this.parts.log);
      if (before !== undefined && before !== slot) this.freeSlots.push(before);
      this.given.get(path)?.settle('serving');
    } catch (error) {
      const reason = errorMessageOf(error);
      this.markViewFailed(view, reason, false);
      this.given.get(path)?.settle({ paused: reason });
    }
  }

  private markViewFailed(view: string, reason: string, lasting: boolean): void {
    const serving = this.getServingView(view);
    serving.fail(reason, lasting);
    this.parts.onFailed?.(view, reason);
  }

  private nextBuildPath({ view }: ServingView): string {
    return this.directory.nextFileName(view.name, view.version).path;
  }

  private removeOtherFiles(serving: ServingView): void {
    if (!serving.servesCurrentVersion) return;
    for (const { path } of this.directory.filesOf(serving.view.name))
      if (path !== serving.path) this.directory.remove(path);
  }
}
