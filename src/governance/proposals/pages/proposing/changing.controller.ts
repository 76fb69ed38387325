// Pages for proposing to change or repeal a protocol that is in force.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import type { Clause } from '#community';
import type { ProposedText } from '#governance';
import { DraftProposal } from '#governance/commands';
import { Acting, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ChangingPage } from './changing.page.tsx';
import type { Sheet } from './fields/sheet.ts';
import { commandOf, openSheet, Sheets } from './sheets.ts';
import { textForm } from './text.fields.tsx';

/**
 * Loads the protocol named in the URL, as the text of a proposal that would enact it.
 * @throws NotFound if it is not in force
 */
function inForce({ visit, choices }: Sheet): ProposedText {
  const { protocol = '' } = visit.params;
  const { title, prose, clauses, until } = choices.governance.protocol.get(protocol) ?? notFound('protocol', protocol);
  const ending = until === null ? {} : { until };
  return {
    title,
    prose,
    measure: { kind: 'adopt-protocol', protocol, clauses: clauses as readonly Clause[], ...ending },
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
    return this.shown(visit.refused ? sheet : textForm('settled', inForce(sheet)).filled(sheet));
  }

  @Form('change', 'otherwise')
  @ForLinkedPersons()
  async change(@Req() request: FastifyRequest, @Acting() acting: Acting): Promise<Html | SeeOther> {
    const sheet = await this.sheets.sent(request, acting);
    if (sheet.isEdit) return this.shown(sheet);
    const text = textForm('settled', inForce(sheet)).read(sheet);
    const command = await commandOf(DraftProposal, { ...text, ...sheet.writtenAgainst });
    return this.forms.carryOut(command, acting, ({ id }) => `/proposals/${id as string}/preview`);
  }

  @Page('end')
  end(@Visiting() visit: Visit): SeeOther {
    const protocol = encodeURIComponent(visit.params['protocol'] ?? '');
    return new SeeOther(visit.to(`/proposals/new?kind=repeal-protocol&protocol=${protocol}`));
  }

  private shown(sheet: Sheet): Html {
    const before = inForce(sheet);
    return this.pages.show(sheet.visit, {
      title: before.title,
      section: 'decisions',
      alone: true,
      main: ChangingPage({ sheet, title: before.title, form: textForm('settled', before) }),
    });
  }
}
