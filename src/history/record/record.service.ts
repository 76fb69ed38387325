// Reads pages of the record, using the viewer's current roles. An officer's access to confidential entries is itself
// logged.
import { Injectable } from '@nestjs/common';
import { LogDisclosures, LogReader, Views } from '#http';
import { defined, EventCatalogue, isUuid, maySee, type Recorded, type Viewer } from '#kernel';
import { CommandExecutor, currentAudienceOf, redactEvent, toRecordedEvent } from '#runtime';
import {
  findBallotRuns,
  findNextEntryPosition,
  findPositions,
  type BallotRun,
  type RecordQuery,
  type RecordTables,
} from './record.queries.ts';
import { recordView } from './record.view.ts';

export interface RecordPage {
  /** The page's events, newest first. Their secret (`withheld`) properties are removed. */
  readonly entries: readonly Recorded[];
  readonly runs: readonly BallotRun[];
  /** The cursor for older entries: the position of the last entry on this page. Omitted if there are no more. */
  readonly before?: number;
}

/** How far to look back past the service's own steps, such as sealing a roll and opening the vote. */
const LATEST_IN_STREAM = 20;

@Injectable()
export class RecordReader {
  constructor(
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly catalogue: EventCatalogue,
    private readonly disclosures: LogDisclosures,
    private readonly executor: CommandExecutor,
  ) {}

  async readPage(viewer: Viewer, asked: RecordQuery): Promise<RecordPage> {
    const found = findPositions(await this.tablesAt(asked.upTo), viewer, asked);
    const entries = await this.readVisibleEntries(viewer, found.positions);
    const runs = await findBallotRuns(this.tablesAt, viewer, asked, found);
    return { entries, runs, ...defined({ before: found.before }) };
  }

  /** The position of the next entry about a subject, searching up to the present. */
  async findNextPosition(viewer: Viewer, about: string, position: number): Promise<number | undefined> {
    return findNextEntryPosition((await this.views.read(recordView)).tables, viewer, about, position);
  }

  /** What the viewer may see of the latest command that a person sent to a stream, up to a position. */
  async readLatestCommand(viewer: Viewer, stream: string, upTo: number): Promise<Recorded[]> {
    const from = Math.max(0, (this.log.streamHead(stream)?.revision ?? 0) - LATEST_IN_STREAM);
    const byPeople = this.log
      .readStream(stream, { from, upTo })
      .filter((one) => !one.void && isUuid(one.metadata.actor));
    const latest = byPeople.filter(({ commandId }) => commandId === byPeople.at(-1)?.commandId);
    return this.readVisibleEntries(
      viewer,
      latest.map(({ position }) => position),
    );
  }

  private readonly tablesAt = async (position: number): Promise<RecordTables> =>
    (await this.views.read(recordView, { asOf: position, waitFor: position })).tables;

  private async readVisibleEntries(viewer: Viewer, positions: readonly number[]): Promise<Recorded[]> {
    const { log, catalogue } = this;
    const events = positions
      .flatMap((position) => log.readAll(position - 1, 1))
      .flatMap((stored) => toRecordedEvent(catalogue, stored) ?? [])
      // The index has already filtered by audience, but it does not know what has been withdrawn since.
      .map((event) => ({ event, audience: currentAudienceOf(catalogue, log, event) }))
      .filter(({ audience }) => maySee(viewer, audience));
    const outOfOffice = { ...viewer, roles: [] };
    if (events.some(({ audience }) => !maySee(outOfOffice, audience))) await this.disclosures.record(viewer, 'log');
    return events
      .map(({ event }) => redactEvent(catalogue, this.executor.folds, event, viewer))
      .map((event) => ({ ...event, data: catalogue.visibleDataOf(event, viewer) }));
  }
}
