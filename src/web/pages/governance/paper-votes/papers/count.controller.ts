// Officers enter and correct their counts, each with a scan of the papers.
import { createHash } from 'node:crypto';
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { EvidenceFiles } from '#community/evidence/evidence.service.ts';
import {
  Acting,
  ForLinkedPersons,
  SeeOther,
  SentFile,
  applyFormToRequest,
  submittedFieldsOf,
  toValidatedCommand,
  type FileContent,
  type Html,
} from '#http';
import { derivedId, Rejection } from '#kernel';
import type { TypedValues } from '#web/command-form/fields.tsx';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { FileForm, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { CorrectBatch, EnterBatch } from '#governance/paper-votes/paper-votes.commands.ts';
import { pollingRejections } from '#governance/paper-votes/rejections.ts';
import { loadStationBatches, hasOtherOfficersScan, type BatchOnPage } from './batches.ts';
import { parsePaperCount, countPiles } from './count.form.ts';
import { BatchCountPage, MORE_PILES } from './count.page.tsx';
import { pollingPhaseOf, loadStationSubject } from './station.ts';
import { electionOf } from '#governance/protocol-status/protocol-status.queries.ts';

const PILES_AT_A_TIME = 3;

/**
 * Loads the batch named in the URL, which may be a new one.
 * @throws Rejection unless the reader is an officer of the station
 */
async function loadBatch(visit: Visit) {
  const at = await loadStationSubject(visit);
  if (!at.station.isMine) throw pollingRejections.NotAnOfficer();
  const { batch: code = '' } = visit.params;
  const batch: BatchOnPage = (await loadStationBatches(visit, at)).find((one) => one.code === code) ?? {
    code,
    enteredBy: [],
  };
  return { at, batch, isCorrection: visit.path.endsWith(`/batches/${code}/correction`) };
}

/** The SHA-256 of an uploaded file. Returns undefined for the empty file that a browser sends when none was chosen. */
async function hashUploadedFile({ content }: FileContent): Promise<string | undefined> {
  const hash = createHash('sha256');
  let size = 0;
  for await (const chunk of content as AsyncIterable<Buffer>) {
    hash.update(chunk);
    size += chunk.length;
  }
  return size === 0 ? undefined : hash.digest('hex');
}

@Controller('proposals/:proposal/stations/:station/batches/:batch')
export class BatchPages {
  constructor(
    private readonly evidence: EvidenceFiles,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  count(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showCountForm(visit);
  }

  @Page('correction')
  correction(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.showCountForm(visit);
  }

  @FileForm('', 'count')
  @ForLinkedPersons()
  enter(
    @Visiting() visit: Visit,
    @Req() request: FastifyRequest,
    @SentFile() file: FileContent | undefined,
    @Acting() acting: Acting,
  ) {
    return this.submitCount(visit, request, file, acting);
  }

  @FileForm('correction', 'correction')
  @ForLinkedPersons()
  correct(
    @Visiting() visit: Visit,
    @Req() request: FastifyRequest,
    @SentFile() file: FileContent | undefined,
    @Acting() acting: Acting,
  ) {
    return this.submitCount(visit, request, file, acting);
  }

  private async showCountForm(
    visit: Visit,
    sent: TypedValues | undefined = visit.refused?.typed,
  ): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    if (visit.isPast) return new SeeOther(visit.to((await loadStationSubject(visit)).href));
    const { at, batch, isCorrection } = await loadBatch(visit);
    // Redirect if the batch cannot be counted or corrected now. Never redirect a submitted form, because the typed
    // figures would be lost.
    if (!sent && (pollingPhaseOf(at.row) !== 'counting' || isCorrection !== (batch.agreed !== undefined)))
      return new SeeOther(at.href);
    const typed = sent ?? new Map<string, string>();
    const piles = countPiles(typed) + (!sent || typed.has(MORE_PILES) ? PILES_AT_A_TIME : 0);
    return this.pages.show(visit, {
      title: visit.words.polling.count.title({ batch: batch.code }),
      alone: true,
      main: BatchCountPage({ visit, typed, at, batch, isCorrection, piles }),
    });
  }

  private async submitCount(visit: Visit, request: FastifyRequest, file: FileContent | undefined, acting: Acting) {
    const { at, batch, isCorrection } = await loadBatch(visit);
    const uploaded =
      file && (at.row.privacy === 'secret' ? await hashUploadedFile(file) : await this.storeScan(file, acting, visit));
    // Keep the scan's hash in the form, so that the officer need not upload it again if the form is refused.
    if (uploaded) applyFormToRequest(request, [...submittedFieldsOf(request), ['scan', uploaded]]);
    const typed = new Map(submittedFieldsOf(request).filter(([name, value]) => name !== 'scan' || value !== ''));
    if (typed.has(MORE_PILES)) return this.showCountForm(visit, typed);
    const scan = hasOtherOfficersScan(visit, batch) ? batch.scan : (typed.get('scan') ?? batch.scan);
    const body = { ...visit.params, ...parsePaperCount(visit, typed, electionOf(at.row)), scan };
    const command = isCorrection
      ? await toValidatedCommand(CorrectBatch, { ...body, reason: typed.get('reason') || undefined })
      : await toValidatedCommand(EnterBatch, body);
    return this.forms.carryOut(command, acting, at.href);
  }

  private async storeScan(file: FileContent, acting: Acting, { viewer }: Visit): Promise<string | undefined> {
    try {
      return (
        await this.evidence.fileEvidence(file, { ...acting, commandId: derivedId(acting.commandId, 'scan') }, viewer)
      ).hash;
    } catch (error) {
      if (error instanceof Rejection && error.name === 'EvidenceEmpty') return undefined;
      throw error;
    }
  }
}
