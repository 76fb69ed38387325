// The founding pages. The first founder starts the community and invites the other founders. The community comes into
// force when the last of them accepts the charter.
import { Body, Controller, Inject, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import {
  applyRulesChange,
  communityRejections,
  readFoundingProgress,
  INVITATION_KEY,
  joinPath,
  USUAL_COUNCIL,
} from '#community';
import { AcceptCharter, FoundCommunity, ReplaceFounderInvitation } from '#community/founding/founding.commands.ts';
import {
  Acting,
  Command,
  Commands,
  ForIdentified,
  ForLinkedPersons,
  LogReader,
  Obligations,
  LocalIssuer,
  OpenIdIssuer,
  PendingSignIns,
  PublicUrl,
  Secrets,
  SeeOther,
  submittedFieldsOf,
  toValidatedCommand,
  type Html,
} from '#http';
import { defined, derivedId } from '#kernel';
import { readSettings } from '../charter/settings.tsx';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import {
  FoundingFormPage,
  FoundingCompletePage,
  FoundingProgressPage,
  NoCommunityPage,
  type Seat,
} from './founding.page.tsx';
import { PRESETS, WITH_COUNCIL } from './presets.ts';
import { shareableOriginOf } from '#web/pages/community/people/shareable-origin.ts';

const PATH = '/founding';

@Controller()
export class FoundingPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly obligations: Obligations,
    private readonly log: LogReader,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
    private readonly pages: Pages,
    private readonly visits: Visits,
    private readonly issuer: LocalIssuer,
    private readonly pendingSignIns: PendingSignIns,
    @Optional() @Inject(OpenIdIssuer) private readonly account?: OpenIdIssuer,
  ) {}

  @Page('founding')
  async founding(@Visiting() visit: Visit, @Req() request?: FastifyRequest): Promise<Html | SeeOther> {
    const { founding } = visit.words;
    const title = founding.start;
    const shown = readFoundingProgress(visit.people, visit.viewer);
    if (shown)
      return this.pages.show(visit, {
        title: '',
        alone: true,
        scripts: ['share'],
        main: FoundingProgressPage({ visit, shown, seats: this.listOpenInvitationLinks(visit) }),
      });
    const { founders = [] } = visit.community ?? {};
    if (visit.viewer.person !== undefined && founders.includes(visit.viewer.person))
      return this.pages.show(visit, {
        title: '',
        main: FoundingCompletePage({ visit, founders: founders.length }),
      });
    if (visit.community) return new SeeOther('/');
    // A refused form is shown again without its request.
    if (visit.viewer.person === undefined || (request && !(await this.mayFound(request))))
      return this.pages.show(visit, {
        title: '',
        main: NoCommunityPage({ visit, isByAccount: this.account !== undefined }),
      });
    return this.pages.show(visit, {
      title,
      alone: true,
      scripts: ['zone'],
      main: FoundingFormPage({ visit, timeZone: Intl.DateTimeFormat().resolvedOptions().timeZone }),
    });
  }

  @Form('founding', 'founding')
  @ForIdentified()
  async found(
    @Visiting() visit: Visit,
    @Req() request: FastifyRequest,
    @Body() { preset, publicity, small: _small, town: _town, ...fields }: Record<string, unknown> = {},
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    if (!(await this.mayFound(request))) throw communityRejections.FoundingCodeRequired();
    const form = PRESETS.find(({ name }) => name === preset);
    const typed = new Map(submittedFieldsOf(request));
    const chosen = form && applyRulesChange(form.rules, readSettings(form, typed, visit.say.language));
    const council = typed.has(WITH_COUNCIL) ? USUAL_COUNCIL : undefined;
    const rules = { ...chosen, ...defined({ publicity, council }) };
    await this.commands.run(await toValidatedCommand(FoundCommunity, { ...fields, rules }), acting);
    // The author of the charter accepts it automatically.
    return this.acceptCharterAndRedirect({ ...acting, commandId: derivedId(acting.commandId, 'acceptance') });
  }

  @Form('founding/acceptance', 'founding')
  @ForLinkedPersons()
  accept(@Command(AcceptCharter) _: AcceptCharter, @Acting() acting: Acting): Promise<SeeOther> {
    return this.acceptCharterAndRedirect(acting);
  }

  @Form('founding/invitations/:invitation/replacement', 'founding')
  @ForLinkedPersons()
  replace(
    @Command(ReplaceFounderInvitation) command: ReplaceFounderInvitation,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PATH);
  }

  /** With an external issuer, the browser must have opened the printed link. Otherwise only that link signs anybody in. */
  private async mayFound(request: FastifyRequest): Promise<boolean> {
    return this.issuer.enabled || (await this.pendingSignIns.readFromCookie(request))?.founds === true;
  }

  private async acceptCharterAndRedirect(acting: Acting): Promise<SeeOther> {
    const { position } = await this.commands.run(new AcceptCharter(), acting);
    // Wait for the follow-up work: the last acceptance turns the founders into members.
    await this.obligations.settled(position);
    await this.visits.waitForViews(this.log.head());
    return new SeeOther(PATH);
  }

  private listOpenInvitationLinks(visit: Visit): Seat[] {
    const open = readFoundingProgress(visit.people, visit.viewer)?.open ?? [];
    const site = shareableOriginOf(visit.origin, this.site);
    return open.map(({ invitation, expiresAt }) => ({
      invitation,
      expiresAt,
      url: site + joinPath(this.secrets.key(INVITATION_KEY), invitation),
    }));
  }
}
