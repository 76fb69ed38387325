// Imports a ticket file for both the API and the pages: checks it all, stages it in the log, then records it part by
// part.
import { createHash } from 'node:crypto';
import { setTimeout as sleep } from 'node:timers/promises';
import { Injectable } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import { communityRejections, communityView, openTable, readCommunity, type SheetAnswers } from '#community';
import { Commands, runInSteps, LogReader, ServiceClock, Views, type Acting } from '#http';
import { defined, derivedId, Rejection, type Viewer } from '#kernel';
import { CommandExecutor, runtimeRejections } from '#runtime';
import { stockCountsView } from '../counts/counts.view.ts';
import { yardView } from '../intake/yard.view.ts';
import { materialCustodyView } from '../material-custody/material-custody.view.ts';
import { MAX_LOTS } from '../movements/movement.ts';
import { movementRejections } from '../movements/rejections.ts';
import { checkTicketFile, type CheckedTicketFile } from './check.ts';
import { readImportProgress, type Progress } from './progress.ts';
import { groupByReason } from './reading/findings.ts';
import { TICKET_SHEET, ticketRejections } from './rejections.ts';
import { AcceptTicketFile, RecordTickets, StageTickets, type TicketFileOptions } from './ticket-file.commands.ts';
import type { Destination, TicketsRecorded } from './ticket-file.events.ts';
import { ticketFilesView } from './ticket-files.view.ts';

export interface Upload {
  readonly bytes: Buffer;
  readonly options: TicketFileOptions & Pick<SheetAnswers, 'charset'>;
}

export type CheckedUpload = CheckedTicketFile & {
  readonly to: Destination;
  readonly position: number;
  readonly charset: string | undefined;
};

export type TakenIn = Omit<Progress, 'digest' | 'tickets'> & { readonly file: string };

export function assertKeeper({ roles }: Viewer): void {
  if (!roles.includes('keeper')) throw ticketRejections.MayNotTakeInFile();
}

const hashUpload = ({ bytes, options }: Upload): string =>
  createHash('sha256').update(JSON.stringify(options)).update(bytes).digest('hex');

/**
 * Returns the acting details for one step of an import request. The step gets its own command id, derived from the
 * request's, and the request's `ifPosition` precondition is dropped.
 */
const actingForStep = ({ ifPosition: _precondition, ...acting }: Acting, step: string): Acting => ({
  ...acting,
  commandId: derivedId(acting.commandId, step),
});

function buildAcceptCommand(
  upload: Upload,
  { intakes, findings, matching, to, charset }: CheckedUpload,
  parts: readonly string[],
): AcceptTicketFile {
  const summary = {
    tickets: intakes.length,
    skipped: groupByReason(findings.skipped),
    matches: matching.learned,
    ...defined({
      charset,
      layout: findings.layout,
      wrongSums: findings.wrongSums.length > 0 ? findings.wrongSums : undefined,
    }),
  };
  const samples = [...Map.groupBy(intakes, ({ material }) => material).values()].flatMap((alike) => alike.slice(0, 1));
  return Object.assign(new AcceptTicketFile(), {
    file: { ...to, digest: hashUpload(upload), parts, ...summary },
    samples,
  });
}

@Injectable()
export class TicketUploads {
  constructor(
    private readonly commands: Commands,
    private readonly views: Views,
    private readonly log: LogReader,
    private readonly clock: ServiceClock,
    private readonly modules: ModuleRef,
  ) {}

  /** Checks a file without recording anything. @throws Rejection if one of its intakes would be refused */
  async check(upload: Upload, acting: Acting): Promise<CheckedUpload> {
    const { bytes, options } = upload;
    const { position } = this.log.head();
    const books = await this.readBooksAt(position);
    const place = books.custody.place.get(options.place);
    if (!place) throw movementRejections.NoSuchPlace();
    const to = {
      place: place.key,
      custodian: options.custodian ?? place.party,
      owner: options.owner ?? books.community,
    };
    const table = await openTable(bytes, options, TICKET_SHEET);
    const charset = 'csv' in table ? table.charset : undefined;
    const checked = { ...(await runInSteps(checkTicketFile(table, options, books))), to, position, charset };
    if (!checked.findings.isClear) return checked;
    const executor = this.modules.get(CommandExecutor, { strict: false });
    const { rejection } = await executor.rehearse({
      ...actingForStep(acting, 'check'),
      command: buildAcceptCommand(upload, checked, []),
    });
    if (rejection) throw rejection;
    return checked;
  }

  /**
   * Imports a file. If it has faults, open questions or nothing new, returns only the result of the check. A retried
   * request resumes where it stopped.
   * @param timeoutMs After this long, return the progress so far and keep recording in the background.
   */
  async takeIn(upload: Upload, acting: Acting, timeoutMs?: number): Promise<TakenIn | CheckedUpload> {
    const file = derivedId(acting.commandId);
    const isAccepted = (): boolean =>
      this.log.findCommand(acting.commandId)?.events.some((event) => !event.void) ?? false;
    if (!isAccepted()) {
      const checked = await this.check(upload, acting);
      if (!checked.findings.isClear || checked.intakes.length === 0) return checked;
      const parts = await this.stageParts(checked, acting);
      await this.commands.run(buildAcceptCommand(upload, checked, parts), acting).catch((error: unknown) => {
        // After a double submit, the other request may already have accepted the file.
        if (!isAccepted()) throw error;
      });
    }
    const before = await this.readProgress(file);
    if (before?.digest !== hashUpload(upload)) throw runtimeRejections.IdempotencyKeyReused();
    const recording = this.recordRemainingParts(file, before.partsLeft, acting);
    await (timeoutMs === undefined
      ? recording
      : Promise.race([recording, sleep(timeoutMs, undefined, { ref: false })]));
    const { digest: _digest, tickets: _tickets, ...progress } = (await this.readProgress(file)) ?? before;
    return { file, ...progress };
  }

  /** Undefined if there is no such file. */
  readProgress(file: string): Promise<Progress | undefined> {
    return runInSteps(readImportProgress(this.log, file));
  }

  private async readBooksAt(position: number) {
    const at = { asOf: position, waitFor: position };
    const community = readCommunity((await this.views.read(communityView, at)).tables);
    if (!community) throw communityRejections.CommunityNotInForce();
    return {
      community: community.community,
      timeZone: community.timeZone,
      now: this.clock.now(),
      custody: (await this.views.read(materialCustodyView, at)).tables,
      files: (await this.views.read(ticketFilesView, at)).tables,
      yard: (await this.views.read(yardView, at)).tables,
      counts: (await this.views.read(stockCountsView, at)).tables,
    };
  }

  /**
   * Writes the intakes to the log in batches ("parts"), and returns the parts' ids. Each id is derived from the part's
   * content, so a retried request writes only the missing parts.
   */
  private async stageParts(checked: CheckedTicketFile, acting: Acting): Promise<string[]> {
    const parts: string[] = [];
    for (let from = 0; from < checked.intakes.length; from += MAX_LOTS) {
      const intakes = checked.intakes.slice(from, from + MAX_LOTS);
      const step = actingForStep(acting, JSON.stringify(intakes));
      await this.commands.run(Object.assign(new StageTickets(), { intakes }), step);
      parts.push(step.commandId);
    }
    return parts;
  }

  private async recordRemainingParts(file: string, parts: number, acting: Acting): Promise<void> {
    try {
      for (let left = parts; left > 0;) {
        const done = await this.commands.run(
          Object.assign(new RecordTickets(), { file }),
          actingForStep(acting, `record ${left}`),
        );
        left = done.dataOf<TicketsRecorded>('TicketsRecorded').partsLeft;
      }
    } catch (error) {
      // The file is already accepted, so ignore a rejection. The service has finished the import, or will when it is
      // less busy.
      if (!(error instanceof Rejection)) throw error;
    }
  }
}
