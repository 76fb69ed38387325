// The page where anybody can verify a case file, even one from another community. The upload is not stored.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { withUploadBytes } from '#runtime';
import { caseFileCheck, caseFileRejections, MAX_FILE_BYTES, rejectIfUnreadable } from '#history/case-files';
import { HourlyLimits, Inquiries, Public, SentFile, type FileContent, type Html } from '#http';
import { formatPublicKey } from '#history/proofs';
import { Proofs } from '#history/proofs/proofs.service.ts';
import { Pages } from '#web/pages.ts';
import { FileForm, Page, Visiting } from '#web/routing.ts';
import { Visit } from '#web/visit.ts';
import { recogniseOtherFile } from '#history/case-files/other-files.ts';
import { buildCaseFileReport } from './report.ts';
import { VerifiedPage, VerifyForm } from './verify.page.tsx';

const CHECKS_AN_HOUR = 60;

const UPLOAD = {
  bytes: MAX_FILE_BYTES,
  tooLarge: caseFileRejections.CaseFileTooLarge,
  incomplete: caseFileRejections.CaseFileCut,
};

@Controller()
export class VerifyPages {
  constructor(
    private readonly pages: Pages,
    private readonly inquiries: Inquiries,
    private readonly proofs: Proofs,
    private readonly limits: HourlyLimits,
  ) {}

  @Page('verify')
  form(@Visiting() visit: Visit): Promise<Html> {
    const main = VerifyForm({ visit, ownKey: this.communityPublicKey(visit) });
    return this.pages.show(visit, { title: visit.words.caseFiles.verify.title, main });
  }

  @FileForm('verify', 'form')
  @Public()
  async check(
    @Visiting() visit: Visit,
    @SentFile() sent: FileContent | undefined,
    @Req() request: FastifyRequest,
  ): Promise<Html> {
    this.limits.take('case-file-check', request, CHECKS_AN_HOUR);
    if (!sent) throw caseFileRejections.NotACaseFile();
    const ownKey = this.communityPublicKey(visit);
    const key = visit.submittedField('key')?.replaceAll(/\s/g, '') || (ownKey ?? '');
    const summary = await withUploadBytes(sent.content, UPLOAD, (file) => {
      const other = recogniseOtherFile(file);
      if (other) throw other;
      return this.inquiries.answer(caseFileCheck, { file, key }, { by: 'verify', asOf: visit.position });
    });
    const report = rejectIfUnreadable(() => buildCaseFileReport(summary, visit.say.language));
    const main = VerifiedPage({ visit, report, otherKey: key === ownKey ? undefined : key });
    return this.pages.show(visit, { title: visit.words.caseFiles.verify.title, main, refreshesItself: true });
  }

  private communityPublicKey({ community }: Visit): string | undefined {
    return community && formatPublicKey(this.proofs.publicKey());
  }
}
