// Pages for the network of places, and for the check at a gate.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { ANY_OUTSIDER, containersView, loansView, materialCustodyView } from '#custody';
import { mandatesView, protocolStatusView } from '#governance';
import { Acting, Command, ForLinkedPersons, Inquiries, type Html, type SeeOther } from '#http';
import { isUuid, Rejection } from '#kernel';
import { MarkGate } from '#defence/network/gate.commands.ts';
import { checkAtGate } from '#defence/network';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { GateCheckPage, type GateCheckDetails } from './check.page.tsx';
import { NetworkPage } from './network.page.tsx';
import { loadNetworkPage } from './page-data.ts';

/** Returns a 4xx rejection instead of throwing it, so that a mistyped label is reported next to the form. */
function catchClientError(error: unknown): Rejection {
  if (error instanceof Rejection && error.status < 500) return error;
  throw error;
}

@Controller('network')
export class NetworkPages {
  constructor(
    private readonly forms: Forms,
    private readonly inquiries: Inquiries,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async map(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const main = NetworkPage({ seen: await loadNetworkPage(visit) });
    return this.pages.show(visit, { title: visit.words.network.title, main });
  }

  @Form('gates', 'map')
  @ForLinkedPersons()
  mark(@Command(MarkGate) command: MarkGate, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, '/network');
  }

  @Page('gate')
  async gate(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const label = visit.query['label']?.trim();
    const result = label ? await this.checkLabel(visit, label).catch(catchClientError) : undefined;
    return this.pages.show(visit, {
      title: visit.words.network.check.title,
      main: GateCheckPage({ visit, result }),
      scripts: ['gate'],
      ...(result instanceof Rejection && { status: result.status }),
    });
  }

  private async checkLabel(visit: Visit, label: string): Promise<GateCheckDetails> {
    const { position, now, viewer, query } = visit;
    const [custody, containers, governance, mandates] = await Promise.all([
      visit.read(materialCustodyView),
      visit.read(containersView),
      visit.read(protocolStatusView),
      visit.read(mandatesView),
    ]);
    const to = [query['to']].find((id) => id === ANY_OUTSIDER || isUuid(id));
    const asked = { label, to, by: viewer.person as string };
    const check = await checkAtGate({ custody, containers, inquiries: this.inquiries, position, now }, asked);
    const containerName = check.container === null ? undefined : containers.container.get(check.container)?.name;
    return { ...check, containerName, custody, loans: await visit.read(loansView), governance, mandates };
  }
}
