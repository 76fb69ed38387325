// Serves an amendment's page. The proposal's proposer can accept or reject the amendment, and its author can withdraw
// it.
import { Controller } from '@nestjs/common';
import { Acting, Command, ForLinkedPersons, notFound, Secrets, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { findAmendment } from '#governance/deliberation/amendments.queries.ts';
import { amendmentsView } from '#governance/deliberation/amendments.view.ts';
import { findVisibleRevision } from '#governance/deliberation/texts.queries.ts';
import { findVisibleProposal } from '#governance/protocol-status/protocol-status.queries.ts';
import { AcceptAmendment, RejectAmendment, WithdrawAmendment } from '#governance/deliberation/amendment.commands.ts';
import { readFieldSources } from '../proposals/text-fields.ts';
import { renderRevisionWarning } from '../sessions/emergency-offer.page.tsx';
import { AmendmentPage } from './amendment.page.tsx';

const amendmentPagePath = ({ proposal, amendment }: AcceptAmendment): string =>
  `/proposals/${proposal}/amendments/${amendment}`;

@Controller('proposals/:proposal/amendments/:amendment')
export class AmendmentPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly secrets: Secrets,
  ) {}

  @Page('')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const { viewer } = visit;
    const { proposal = '', amendment: id = '' } = visit.params;
    const [sources, amendments] = await Promise.all([readFieldSources(visit), visit.read(amendmentsView)]);
    const { tables, texts } = sources;
    const row = findVisibleProposal(tables, viewer, proposal);
    const amendment = findAmendment(amendments, tables, this.secrets, { proposal, amendment: id });
    const before = amendment && findVisibleRevision(texts, viewer, proposal, amendment.against);
    if (!row || !amendment || !before) notFound('amendment', id);
    const warning = amendment.state === 'open' && (await renderRevisionWarning(visit, row));
    return this.pages.show(visit, {
      title: row.title,
      alone: true,
      main: AmendmentPage({ visit, sources, row, amendment, before, warning }),
    });
  }

  @Form('acceptance', 'one')
  @ForLinkedPersons()
  accept(@Command(AcceptAmendment) command: AcceptAmendment, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}`);
  }

  @Form('rejection', 'one')
  @ForLinkedPersons()
  reject(@Command(RejectAmendment) command: RejectAmendment, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, amendmentPagePath(command));
  }

  @Form('withdrawal', 'one')
  @ForLinkedPersons()
  withdraw(@Command(WithdrawAmendment) command: WithdrawAmendment, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, amendmentPagePath(command));
  }
}
