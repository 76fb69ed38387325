// Serves the pages for writing a new proposal and previewing its effect.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { preview } from '#custody';
import { possibleWithProposal, proposalFor, protocolStatus, type Measure } from '#governance';
import { DraftProposal } from '#governance/commands';
import { Acting, ForLinkedPersons, Inquiries, notFound, type Html, type SeeOther } from '#http';
import { after } from '#kernel';
import { headlineOf, saysOf } from '../effect.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { placeOfHold } from '#defence/response/pages/hold-words.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import type { Sheet } from './fields/sheet.ts';
import { ProposePage, QuestionPage } from './propose.page.tsx';
import { commandOf, openSheet, Sheets } from './sheets.ts';
import { fieldsAsked } from './starts.tsx';
import { textForm } from './text.fields.tsx';
import { TriedPage } from './tried.page.tsx';

const TRIED_DAYS = 90;

const form = textForm('open');

@Controller('proposals')
export class WritingPages {
  constructor(
    private readonly forms: Forms,
    private readonly inquiries: Inquiries,
    private readonly pages: Pages,
    private readonly sheets: Sheets,
  ) {}

  @Page('new')
  async fresh(@Visiting() visit: Visit): Promise<Html> {
    return this.shown(await openSheet(visit, fieldsAsked(visit.query)));
  }

  @Form('', 'fresh')
  @ForLinkedPersons()
  async draft(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.sent(request, acting);
    if (sheet.isEdit) return this.shown(sheet);
    const command = await commandOf(DraftProposal, { ...form.read(sheet), ...sheet.writtenAgainst });
    return this.forms.carryOut(command, acting, ({ id }) => `/proposals/${id as string}/preview`);
  }

  @Page(':proposal/preview')
  async tried(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(protocolStatus);
    const {
      viewer,
      now,
      position,
      params: { proposal = '' },
    } = visit;
    const row = proposalFor(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const tried =
      viewer.member && row.kind === 'adopt-protocol'
        ? await this.inquiries.answer(
            preview,
            { proposal: row.key, since: after(now, { days: -TRIED_DAYS }), until: now },
            { by: viewer.person as string, asOf: position },
          )
        : undefined;
    const measure = row.measure as Measure;
    const possible = possibleWithProposal(tables, viewer, row, [], now);
    return this.pages.show(visit, {
      title: row.title,
      section: 'decisions',
      alone: true,
      main: TriedPage({
        visit,
        row,
        headline: headlineOf(visit, tables, row),
        says: [...saysOf(visit, measure, tables), ...(await placeOfHold(visit, measure))],
        tried,
        possible,
      }),
    });
  }

  private shown(sheet: Sheet): Html {
    const { visit } = sheet;
    const isWriting = visit.viewer.member && !visit.isPast && (sheet.get('kind') !== '' || visit.refused);
    return this.pages.show(visit, {
      title: visit.words.decisions.propose,
      section: 'decisions',
      alone: true,
      main: isWriting ? ProposePage({ sheet, form }) : QuestionPage({ sheet }),
    });
  }
}
