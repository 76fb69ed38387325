// Serves the pages for writing a new proposal and previewing its effect.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { previewInquiry } from '#custody';
import {
  Acting,
  Commands,
  ForLinkedPersons,
  Inquiries,
  notFound,
  toValidatedCommand,
  type Html,
  type SeeOther,
} from '#http';
import { after, derivedId, readsCommunity } from '#kernel';
import { Forms } from '#web/forms.ts';
import { shortenToExcerpt } from '#web/kit/excerpt.ts';
import { Pages } from '#web/pages.ts';
import { describeHoldLocation } from '#web/kit/hold-words.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { renderMotionOffer } from '../../room/on-proposal.page.tsx';
import { sessionsView } from '#governance/sessions/sessions.view.ts';
import { proposalActionsFor } from '#governance/proposals/possible.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { DraftProposal, SubmitProposal } from '#governance/proposals/proposal.commands.ts';
import { renderAttachments } from '../../deliberation/attachments.tsx';
import { proposalHeadlineOf, describeMeasureEffects } from '../effect.ts';
import { findTextToRepeat } from './again.tsx';
import { CouncilStepsPage } from './council-steps.page.tsx';
import type { Entry, Sheet } from './fields/sheet.ts';
import { mayPropose } from './links.ts';
import { ProposePage, ChooseProposalKindPage } from './propose.page.tsx';
import { fieldsFromResolution } from './resolution.fields.tsx';
import { openSheet, Sheets } from './sheets.ts';
import { initialFieldsFromQuery } from './starts.tsx';
import { proposalTextForm } from './text.fields.tsx';
import { ProposalPreviewPage } from './preview.page.tsx';
import { skipsPreview, urgentFieldsFromQuery } from './urgent.ts';
import { bodyFieldsFromQuery } from './council.fields.tsx';

const DRY_RUN_DAYS = 90;

const form = proposalTextForm('open');

/** **Make it a protocol** starts from the agreement's words. */
async function fieldsFromAgreement(visit: Visit): Promise<Entry[]> {
  const { agreement: id } = visit.query;
  const row = id && visit.viewer.member ? (await visit.read(sessionsView)).agreement.get(id) : undefined;
  if (!row) return [];
  const prose = visit.words.minutes.asProtocol({ day: visit.say.dayAndYear(row.agreedAt), text: row.text });
  return Object.entries({ title: shortenToExcerpt(row.text, 120), prose });
}

@Controller('proposals')
export class WritingPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly inquiries: Inquiries,
    private readonly pages: Pages,
    private readonly sheets: Sheets,
  ) {}

  @Page('new')
  async fresh(@Visiting() visit: Visit): Promise<Html> {
    if (visit.query['steps'] === 'council' && mayPropose(visit)) {
      const main = CouncilStepsPage(visit, await visit.read(protocolStatusView));
      return this.pages.show(visit, { title: visit.words.decisions.propose, alone: true, main });
    }
    const fields = [...initialFieldsFromQuery(visit), ...urgentFieldsFromQuery(visit), ...bodyFieldsFromQuery(visit)];
    const quoted = [...(await fieldsFromAgreement(visit)), ...(await fieldsFromResolution(visit))];
    const sheet = await openSheet(visit, [...fields, ...quoted]);
    return this.render(
      proposalTextForm('open', findTextToRepeat(sheet)).filled(sheet, [['again', visit.query['again'] ?? '']]),
    );
  }

  @Form('', 'fresh')
  @ForLinkedPersons()
  async draft(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.readSubmitted(request, acting);
    if (sheet.isEdit) return this.render(sheet);
    const forItem = sheet.get('forItem') || undefined;
    const command = await toValidatedCommand(DraftProposal, { ...form.read(sheet), ...sheet.writtenAgainst, forItem });
    if (!skipsPreview(sheet))
      return this.forms.carryOut(command, acting, ({ id }) => `/proposals/${id as string}/preview`);
    const { id: proposal } = await this.commands.run(command, acting);
    const submission = await toValidatedCommand(SubmitProposal, { proposal });
    const commandId = derivedId(acting.commandId, 'submits it');
    return this.forms.carryOut(submission, { ...acting, commandId }, `/proposals/${submission.proposal}`);
  }

  @Page(':proposal/preview')
  async tried(@Visiting() visit: Visit): Promise<Html> {
    const tables = await visit.read(protocolStatusView);
    const { viewer, now, position } = visit;
    const { proposal = '' } = visit.params;
    const row = findVisibleProposal(tables, viewer, proposal) ?? notFound('proposal', proposal);
    const tried =
      readsCommunity(viewer) && viewer.person !== undefined && row.kind === 'adopt-protocol'
        ? await this.inquiries.answer(
            previewInquiry,
            { proposal: row.key, since: after(now, { days: -DRY_RUN_DAYS }), until: now },
            { by: viewer.person, asOf: position },
          )
        : undefined;
    const { measure } = row;
    const possible = proposalActionsFor(tables, viewer, row, visit);
    return this.pages.show(visit, {
      title: row.title,
      alone: true,
      main: ProposalPreviewPage({
        visit,
        row,
        headline: proposalHeadlineOf(visit, tables, row),
        says: [...describeMeasureEffects(visit, measure, tables), ...(await describeHoldLocation(visit, measure))],
        tables,
        tried,
        attachments: await renderAttachments(visit, row.key, possible),
        motion: await renderMotionOffer(visit, row),
        possible,
      }),
    });
  }

  private render(sheet: Sheet): Promise<Html> {
    const { visit } = sheet;
    const isWriting = visit.viewer.member && !visit.isPast && (sheet.get('kind') !== '' || visit.refused);
    return this.pages.show(visit, {
      title: visit.words.decisions.propose,
      alone: true,
      main: isWriting ? ProposePage({ sheet, form }) : ChooseProposalKindPage({ sheet }),
    });
  }
}
