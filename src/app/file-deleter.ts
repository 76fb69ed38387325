// Deletes the files that an erasure leaves unused, and withdrawn media. The log says first that a file must go, so the
// next start, or another replica, finishes what a crash or a restore has left undone.
import { randomUUID } from 'node:crypto';
import { mediaEvents, mediaView, type MediumEvent } from '#chronicle/media';
import { evidenceEvents, type EvidenceEvent } from '#community';
import { fileUsesView } from '#defence/defence-log';
import { followWithRetry, type Following, type StoredEvent } from '#event-log';
import { rejectionOf } from '#http';
import { Rejection, SYSTEM_ACTOR } from '#kernel';
import { catalogue } from '#registry.ts';
import type { Snapshot, Tables, View } from '#runtime';
import type { SendingParts } from './mail-runner.ts';
import { retryWhileUnavailable } from './retry.ts';

/** After these, a file may have neither an uploader nor a use. */
const ABANDONING = new Set(
  ['PersonErased', 'AttachmentRemoved', 'ProposalWithdrawn', 'ProposalExpired'].map(
    (type) => catalogue.describe(type).wire,
  ),
);

/** Another replica was faster, or somebody else has just uploaded the file. */
function ignoreNothingToDo(error: unknown): void {
  if (!(error instanceof Rejection && error.name === 'NothingToDo')) throw error;
}

export class FileDeleter {
  private following: Following | undefined;
  private isStopped = false;

  constructor(private readonly parts: SendingParts) {}

  start(): void {
    const { log, logger } = this.parts;
    const logFailure = (error: unknown): void => {
      if (!this.isStopped) logger.error({ err: error }, 'a file that must be deleted is still on the disk');
    };
    this.following = followWithRetry(log, log.head().position, (events) => this.handle(events), logFailure);
    this.catchUpWithMedia().catch(logFailure);
    this.catchUpWithEvidence().catch(logFailure);
  }

  stop(): void {
    this.isStopped = true;
    this.following?.close();
  }

  private async handle(events: readonly StoredEvent[]): Promise<void> {
    const { blobs, published } = this.parts;
    const inEffect = events.filter((event) => !event.void);
    for (const { type, data } of inEffect) {
      if (type === evidenceEvents.EvidenceDeleted.wire) await blobs.remove((data as EvidenceEvent['data']).hash);
      if (type === mediaEvents.MediumWithdrawn.wire) await published.remove((data as MediumEvent['data']).medium);
    }
    if (inEffect.some(({ type }) => ABANDONING.has(type))) await this.recordDeletions();
  }

  private async catchUpWithMedia(): Promise<void> {
    const { tables } = await this.readLatest(mediaView);
    const withdrawn = Array.from(tables.medium.scan({ isWithdrawn: true }), ({ key }) => key);
    for (const medium of withdrawn) await this.parts.published.remove(medium);
  }

  private async catchUpWithEvidence(): Promise<void> {
    const { tables } = await this.readLatest(fileUsesView);
    const deleted = Array.from(tables.file.scan({ state: 'deleted' }), ({ key }) => key);
    for (const hash of deleted) await this.parts.blobs.remove(hash);
    await this.recordDeletions();
  }

  private async recordDeletions(): Promise<void> {
    const { executor, log } = this.parts;
    if ((await this.readLatest(fileUsesView)).tables.file.count({ state: 'abandoned' }) === 0) return;
    // A replica that is still behind could take a file for unused that a later event cites.
    await this.retry(() => log.catchUp().catch((error: unknown) => Promise.reject(rejectionOf(error) ?? error)));
    const { position: unusedAt, tables } = await this.readLatest(fileUsesView);
    const abandoned = Array.from(tables.file.scan({ state: 'abandoned' }), ({ key }) => key);
    for (const hash of abandoned) {
      const command = executor.commandNamed('DeleteEvidence', { hash, unusedAt });
      const submission = { command, actor: SYSTEM_ACTOR, commandId: randomUUID() };
      await this.retry(() => executor.execute(submission)).catch(ignoreNothingToDo);
    }
  }

  private readLatest<T extends Tables>(view: View<T>): Promise<Snapshot<T>> {
    const { log, views } = this.parts;
    return this.retry(() => views.read(view, { waitFor: log.head().position }));
  }

  /** A view takes a while to build after a restore or an upgrade. */
  private retry<T>(attempt: () => Promise<T>): Promise<T> {
    return retryWhileUnavailable(attempt, () => this.isStopped);
  }
}
