// Pages for proposing to change or repeal a protocol that is in force.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { Acting, ForLinkedPersons, notFound, SeeOther, toValidatedCommand, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import type { ProposedText } from '#governance/proposal-state/measure.ts';
import { DraftProposal } from '#governance/proposals/proposal.commands.ts';
import { findTextToRepeat } from './again.tsx';
import { ChangeProtocolPage } from './changing.page.tsx';
import type { Sheet } from './fields/sheet.ts';
import { quotaFieldsFromQuery } from './quota.fields.tsx';
import { openSheet, Sheets } from './sheets.ts';
import { proposalTextForm } from './text.fields.tsx';

/**
 * Loads the protocol named in the URL, as the text of a proposal that would enact it.
 * @throws NotFound if it is not in force
 */
function protocolAsProposedText({ visit, choices }: Sheet): ProposedText {
  const { protocol = '' } = visit.params;
  const { title, prose, clauses, until, decidedBy } =
    choices.governance.protocol.get(protocol) ?? notFound('protocol', protocol);
  const ending = until === null ? {} : { until };
  return {
    title,
    prose,
    measure: { kind: 'adopt-protocol', protocol, clauses, ...ending },
    ...(decidedBy === 'council' && { decidedBy }),
  };
}

@Controller('protocols/:protocol')
export class ChangingPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly sheets: Sheets,
  ) {}

  @Page('change')
  async otherwise(@Visiting() visit: Visit): Promise<Html> {
    const sheet = await openSheet(visit);
    if (visit.refused) return this.render(sheet);
    const filled = proposalTextForm('settled', findTextToRepeat(sheet) ?? protocolAsProposedText(sheet)).filled(sheet);
    return this.render(filled.edited(quotaFieldsFromQuery(sheet)));
  }

  @Form('change', 'otherwise')
  @ForLinkedPersons()
  async change(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.readSubmitted(request, acting);
    if (sheet.isEdit) return this.render(sheet);
    const text = proposalTextForm('settled', protocolAsProposedText(sheet)).read(sheet);
    const command = await toValidatedCommand(DraftProposal, { ...text, ...sheet.writtenAgainst });
    return this.forms.carryOut(command, acting, ({ id }) => `/proposals/${id as string}/preview`);
  }

  @Page('end')
  end(@Visiting() visit: Visit): SeeOther {
    const protocol = encodeURIComponent(visit.params['protocol'] ?? '');
    return new SeeOther(visit.to(`/proposals/new?kind=repeal-protocol&protocol=${protocol}`));
  }

  private render(sheet: Sheet): Promise<Html> {
    const before = protocolAsProposedText(sheet);
    return this.pages.show(sheet.visit, {
      title: before.title,
      alone: true,
      main: ChangeProtocolPage({ sheet, title: before.title, form: proposalTextForm('settled', before) }),
    });
  }
}
