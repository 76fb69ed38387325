// Joining by invitation, from opening the link or QR code to being signed in.
import { Controller, Inject, Optional, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { communityView, readOpenInvitation, type InvitationEvent, type InvitationShown } from '#community';
import { AcceptCharter } from '#community/founding/founding.commands.ts';
import { EnterContact } from '#community/people/contact.commands.ts';
import { SignIn } from '#community/people/sign-in.commands.ts';
import { protocolStatusView } from '#governance';
import {
  Acting,
  Command,
  Commands,
  LocalIssuer,
  LogReader,
  NOBODY,
  Obligations,
  OpenIdIssuer,
  Public,
  SeeOther,
  Views,
  type Html,
} from '#http';
import { Acceptances } from '#community/people/acceptances.service.ts';
import { derivedId, personIdOf } from '#kernel';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { Join } from './joining.commands.ts';
import { readPublicFigures, listJoiningSteps, type Offer } from './joining.ts';
import { ClosedInvitationPage, JoinPage, AlreadyJoinedPage } from './joining.page.tsx';
import { asNewIdentity, BrowserSignIns } from '../phones/browser-sign-ins.ts';

/** Where somebody goes after accepting an invitation. An applicant's own page says how the application stands. */
const FIRST_PAGES = { founder: '/founding', member: '/my-page', representative: '/' };

type Accepted = Extract<InvitationEvent, { type: 'InvitationAccepted' }>;

@Controller()
export class JoiningPages {
  constructor(
    private readonly commands: Commands,
    private readonly obligations: Obligations,
    private readonly log: LogReader,
    private readonly issuer: LocalIssuer,
    private readonly signIns: BrowserSignIns,
    private readonly pages: Pages,
    private readonly visits: Visits,
    private readonly views: Views,
    private readonly acceptances: Acceptances,
    @Optional() @Inject(OpenIdIssuer) private readonly account?: OpenIdIssuer,
  ) {}

  @Page('join/:invitation')
  async join(@Visiting() visit: Visit): Promise<Html> {
    const { join } = visit.words.joining;
    const row = readOpenInvitation(visit.people, visit.params['invitation'] ?? '');
    // The `inviter` script fetches the name of the person who issued the invitation. A poster does not need it.
    const scripts = row?.several ? ['code'] : ['code', 'inviter'];
    const renderPage = (main: Parameters<Pages['show']>[1]['main'], status = 200): Promise<Html> =>
      this.pages.show(visit, {
        title: join.title,
        alone: true,
        follows: 'none',
        scripts,
        status: visit.refused?.rejection.status ?? status,
        main,
      });
    if (!row || row.expiresAt <= visit.now) return renderPage(ClosedInvitationPage({ visit }), 410);
    const { person, linked } = visit.viewer;
    // A reader who is signed in with an external account but has not joined yet has no name here.
    const name = person === undefined || !linked ? undefined : (visit.plainNameOf(person) ?? '');
    if (name !== undefined && row.purpose !== 'representative') return renderPage(AlreadyJoinedPage({ visit, name }));
    const offer = await this.readOffer(row);
    const deeds = readPublicFigures(await visit.read(protocolStatusView));
    return renderPage(
      JoinPage({
        visit,
        offer,
        deeds,
        steps: listJoiningSteps(visit, offer.purpose),
        as: name,
        isPosted: visit.sendsEmail,
        account: person === undefined ? this.account?.name : undefined,
      }),
    );
  }

  /** Whoever is invited to act for a party learns its name, which a visit would keep from them. */
  private async readOffer({ invitation, purpose, party, expiresAt }: InvitationShown): Promise<Offer> {
    const { tables } = await this.views.read(communityView);
    return { invitation, purpose, party: party === null ? undefined : tables.party.get(party)?.name, expiresAt };
  }

  @Form('join/:invitation', 'join')
  @Public()
  async accept(
    @Command(Join) { address, ...said }: Join,
    @Acting() asking: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    const command = await this.acceptances.toCommand(said, asking, request);
    const isNew = asking.actor === NOBODY && this.issuer.enabled;
    const acting = isNew
      ? asNewIdentity(asking, personIdOf(this.issuer.issuer, `invitation:${command.invitation}`))
      : asking;
    if (isNew) this.signIns.assertCanSignIn(request);
    const accepted = await this.acceptances.accept(command, acting);
    const { purpose, ...terms } = accepted.dataOf<Accepted>('InvitationAccepted');
    // The form sends several commands. Each gets its own derived id, which stays the same if the form is submitted
    // again.
    const actingForStep = (what: string): Acting => ({ ...acting, commandId: derivedId(acting.commandId, what) });
    const to = 'sale' in terms ? `/sales/${terms.sale}` : FIRST_PAGES[purpose];
    const signIn = Object.assign(new SignIn(), { person: acting.actor });
    const next = isNew ? await this.signIns.signIn(signIn, actingForStep('sign-in'), request, to) : new SeeOther(to);
    // A form that is sent again gets no cookie on a shared phone, where anybody may have changed its address.
    if (address !== undefined && (!isNew || next.cookie))
      await this.commands.run(Object.assign(new EnterContact(), { address }), actingForStep('address'));
    // The form shows the charter above its button, so a founder who submits it also accepts the charter.
    if (purpose === 'founder')
      await this.obligations.settled((await this.commands.run(new AcceptCharter(), actingForStep('charter'))).position);
    await this.visits.waitForViews(this.log.head());
    return next;
  }
}
