// Serves the page on which an idea's author makes it a proposal.
import { Controller } from '@nestjs/common';
import { SeeOther, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { proposalActionsFor } from '#governance/proposals/possible.ts';
import { openSheet } from '../proposing/sheets.ts';
import { loadProposalSubject } from '../subjects.ts';
import { isOnlyWords } from './shared.ts';
import { SubmissionPage } from './submission.page.tsx';

@Controller('proposals/:proposal')
export class IdeaPages {
  constructor(private readonly pages: Pages) {}

  @Page('submission')
  async submission(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { row, href } = await loadProposalSubject(visit);
    const sheet = await openSheet(visit);
    const { submit } = proposalActionsFor(sheet.choices.governance, visit.viewer, row, visit);
    if (!submit || visit.isPast || !isOnlyWords(row)) return new SeeOther(visit.to(href));
    return this.pages.show(visit, { title: row.title, alone: true, main: SubmissionPage({ sheet, row }) });
  }
}
