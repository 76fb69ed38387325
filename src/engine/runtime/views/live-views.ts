// The service's entry point for reading views as of any position, from each view's current file.
import { mayReadWithdrawn, patience, type Rejection } from '#kernel';
import { runtimeRejections } from '../rejections.ts';
import { PRESENT, type ReadAt, type Snapshot, type Tables, type View, type Views } from '../view.ts';
import type { BuildProgress } from './build.ts';
import { obligationsView, listOpenObligations } from './obligations-view.ts';
import { RowsDamaged } from './rows-damaged.ts';
import type { ServingView, ViewStatus } from './serving.ts';
import { ViewSupervisor, type ViewSupervisorParts } from './view-supervisor.ts';
import { ViewDirectory } from './view-directory.ts';
import { isDamage } from './view-file.ts';
import { tablesAt } from './view-reader.ts';
import type { OpenObligation } from '../to-do-list.ts';

export interface ViewsParts extends ViewSupervisorParts {
  /** Files are in `<directory>/views`. */
  readonly directory: string;
  /** How long a read waits for its view, ms. Default 5000. */
  readonly patience?: number;
  /** How long a read waits for a position beyond the log's head, ms. Default 1000. */
  readonly patienceBeyondHead?: number;
}

export interface OpenObligationsAt {
  readonly position: number;
  readonly owed: Iterable<OpenObligation>;
}

/** How often to check again while waiting for a view that is being built, in ms. */
const BUILD_POLL_MS = 1_000;

/** How long a read waits for a view that is only slightly behind (at most `NEAR` events), in ms. */
const FRESHEN = 250;
const NEAR = 1_024;

/** The most distinct row errors to remember. */
const MAX_REMEMBERED_ERRORS = 100;

/**
 * @throws ViewsLocked if another process has these views open, or Error (`EACCES`, …) if the directory cannot be
 * created
 */
export async function openViews(parts: ViewsParts): Promise<LiveViews> {
  const supervisor = new ViewSupervisor(parts, new ViewDirectory(parts.directory));
  try {
    await supervisor.opened;
    return new LiveViews(parts, supervisor);
  } catch (error) {
    await supervisor.close();
    throw error;
  }
}

export class LiveViews implements Views {
  private readonly parts: ViewsParts;
  private readonly supervisor: ViewSupervisor;
  /** For each view and error message, the file in which that row error was first seen. */
  private readonly nonsense = new Map<string, string>();
  private closing: Promise<void> | undefined;

  /** Use `openViews`. */
  constructor(parts: ViewsParts, supervisor: ViewSupervisor) {
    this.parts = parts;
    this.supervisor = supervisor;
  }

  async read<T extends Tables>(view: View<T>, at: ReadAt = {}): Promise<Snapshot<T>> {
    const { asOf, waitFor, catchUpFor, reader } = at;
    const serving = this.supervisor.getServingView(view.name);
    if (catchUpFor !== undefined)
      await this.supervisor.waitForView(serving, this.parts.log.head().position, patience(catchUpFor));
    else if (asOf === undefined) await this.catchUpIfClose(serving);
    const wanted = Math.max(asOf ?? 0, waitFor ?? 0);
    if ((serving.position ?? -1) < wanted) await this.waitForPosition(serving, wanted);
    const position = asOf ?? serving.position ?? wanted;
    const tables = tablesAt(
      view,
      position,
      () => serving.reader,
      (error) => this.handleReadError(serving, error),
    );
    if (!view.withoutWithdrawn || !reader || mayReadWithdrawn(reader)) return { position, tables };
    const present = await this.readUnlessBuilding(view, PRESENT);
    return { position, tables: { ...tables, ...view.withoutWithdrawn(tables, present.tables, reader) } };
  }

  /**
   * Like `read`, but does not wait for a view that is being built, which can take minutes. An older version's file
   * still answers what it can.
   * @throws Rejection ViewLagging
   */
  async readUnlessBuilding<T extends Tables>(view: View<T>, at: ReadAt = {}): Promise<Snapshot<T>> {
    const { asOf = 0, waitFor = 0, catchUpFor } = at;
    this.assertNotBuilding(
      view.name,
      catchUpFor === undefined ? Math.max(asOf, waitFor) : this.parts.log.head().position,
    );
    return this.read(view, at);
  }

  /** @throws Rejection ViewLagging if the view can reach the position only once it has been built */
  assertNotBuilding(name: string, wanted: number): void {
    const serving = this.supervisor.getServingView(name);
    if (!serving.servesCurrentVersion && (serving.position ?? -1) < wanted)
      throw this.viewLaggingError(serving, wanted);
  }

  /** The open obligations of all processes, as of position `atLeast` or later. */
  async readOpenObligations(atLeast: number): Promise<OpenObligationsAt> {
    const { processes } = this.parts.registry;
    if (processes.length === 0) return { position: atLeast, owed: [] };
    const view = obligationsView(processes);
    const serving = this.supervisor.getServingView(view.name);
    // The view may need building first, which is slow on a long log, so there is no timeout here.
    while (
      !this.closing &&
      !serving.isStoppedForGood &&
      !(await this.supervisor.waitForView(serving, atLeast, BUILD_POLL_MS))
    );
    const { position, tables } = await this.read(view, { waitFor: atLeast });
    return { position, owed: listOpenObligations(tables) };
  }

  status(): ViewStatus[] {
    const head = this.parts.log.head().position;
    const { serving, trouble } = this.supervisor;
    return [...serving.values()].map((one) => {
      const status = one.status(head);
      return trouble && status.state !== 'failed' ? { ...status, state: 'failed', reason: trouble.reason } : status;
    });
  }

  /** Resolves once no build is running. */
  settled(): Promise<void> {
    return this.supervisor.settled();
  }

  /**
   * Rebuilds views in one pass while the current ones keep serving, and swaps each in once it has caught up.
   * @throws RebuildFailed for the views that could not be built; the others are still swapped in
   */
  rebuild(names?: readonly string[], onProgress?: (progress: BuildProgress) => void): Promise<void> {
    return this.supervisor.rebuild(names, onProgress);
  }

  /** Stops any build, lets the worker save its checkpoints, and closes. Idempotent. */
  close(): Promise<void> {
    const views = [...this.supervisor.serving.values()];
    this.closing ??= Promise.all(views.map((serving) => this.catchUpIfClose(serving))).then(() =>
      this.supervisor.close(),
    );
    return this.closing;
  }

  /**
   * Waits briefly for a view to apply the events that batching has delayed. Does not wait for a failed view, or one
   * that is far behind, except in tests.
   */
  private async catchUpIfClose(serving: ServingView): Promise<void> {
    const head = this.parts.log.head().position;
    const { state, lag } = serving.status(head);
    if (state !== 'live' || lag <= 0) return;
    const wait = patience(lag <= NEAR ? FRESHEN : 0);
    if (wait > 0) await this.supervisor.waitForView(serving, head, wait);
  }

  /** If a read finds the file damaged, starts a rebuild and returns ViewLagging, so that the caller retries. */
  private handleReadError(serving: ServingView, error: unknown): unknown {
    // The view has no file right now: the old one was discarded, and its replacement is not ready.
    if (serving.position === undefined) return this.viewLaggingError(serving, 0);
    if (!isDamage(error) && !this.isRowDamage(serving, error)) return error;
    this.supervisor.rebuildDamaged(serving, `the file is damaged: ${error.message}`);
    return this.viewLaggingError(serving, serving.position ?? 0);
  }

  /**
   * Whether a malformed row should be treated as file damage. If the same error recurs after the file has been rebuilt,
   * it is treated as a bug instead, so that the view is not rebuilt forever.
   */
  private isRowDamage({ view, path }: ServingView, error: unknown): error is RowsDamaged {
    if (!(error instanceof RowsDamaged) || path === undefined) return false;
    const said = `${view.name}: ${error.message}`;
    if (!this.nonsense.has(said) && this.nonsense.size < MAX_REMEMBERED_ERRORS) this.nonsense.set(said, path);
    return this.nonsense.get(said) === path;
  }

  private viewLaggingError(serving: ServingView, wanted: number): Rejection {
    const { state, position, reason } = serving.status(this.parts.log.head().position);
    return runtimeRejections.ViewLagging({
      view: serving.view.name,
      wanted,
      position,
      state,
      ...(reason === undefined ? {} : { reason }),
      retryAfter: 1,
    });
  }

  private async waitForPosition(serving: ServingView, wanted: number): Promise<void> {
    const { log, patience: wait = patience(5_000), patienceBeyondHead = 1_000 } = this.parts;
    const waitForLogToReach = async (): Promise<boolean> => {
      if (wanted <= log.head().position) return true;
      await this.supervisor.waitForView(serving, wanted, patienceBeyondHead);
      return wanted <= log.head().position;
    };
    if (!(await waitForLogToReach()))
      throw runtimeRejections.PositionBeyondHead({ position: wanted, head: log.head().position });
    if (await this.supervisor.waitForView(serving, wanted, wait)) return;
    throw this.viewLaggingError(serving, wanted);
  }
}
