// Serves the pages for members, applications and invitations.
import { Controller, Req } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import type { FastifyRequest } from 'fastify';
import { readOpenInvitation, INVITATION_KEY, joinPath, SELF, type InvitationEvent } from '#community';
import { AdmitMember } from '../membership.commands.ts';
import { InviteMember, RevokeInvitation } from '../../people/invitation.commands.ts';
import { RefuseApplication } from '../standing.commands.ts';
import { MemberController } from '../membership.controller.ts';
import {
  Acting,
  callerOf,
  Command,
  ForLinkedPersons,
  notFound,
  Post,
  PublicUrl,
  Secrets,
  SeeOther,
  type Html,
} from '#http';
import { derivedId, Rejection } from '#kernel';
import { shouldWarnOfNoMail } from '#personal/notices';
import { Forms } from '#web/forms.ts';
import { searchQueryOf } from '#web/kit/find.tsx';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import {
  MemberInvitationPage,
  InvitationPosterPage,
  RepresentativeInvitationPage,
} from '../../people/pages/invitation.page.tsx';
import { AdmitSeveral } from './members.commands.ts';
import { loadFormerMembers, loadMembersOverview, loadPeopleSearchResults } from './members.ts';
import { MembersOnlyNotice, MembersPage } from './members.page.tsx';
import { FormerMembersPage, PeopleSearchPage } from './members.lists.tsx';
import { shareableOriginOf } from '../../people/pages/shareable-origin.ts';

type Issued = Extract<InvitationEvent, { type: 'InvitationIssued' }>;

const PATH = '/members';

@Controller()
export class MemberPages {
  constructor(
    private readonly forms: Forms,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
    private readonly modules: ModuleRef,
    private readonly pages: Pages,
    private readonly visits: Visits,
    private readonly post: Post,
  ) {}

  @Page('members')
  async members(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.people.community.get(SELF)?.status !== 'in-force' && !visit.isPast) return new SeeOther('/founding');
    const { viewer, query } = visit;
    const renderPage = (main: Parameters<Pages['show']>[1]['main']): Html =>
      this.pages.show(visit, { title: visit.words.frame.people, main });
    if (!viewer.member && !viewer.roles.includes('auditor')) return renderPage(MembersOnlyNotice({ visit }));
    if (searchQueryOf(visit) !== '')
      return renderPage(PeopleSearchPage({ visit, page: await loadPeopleSearchResults(visit) }));
    if (query['status'] === 'left')
      return renderPage(FormerMembersPage({ visit, page: await loadFormerMembers(visit) }));
    const noLetters = shouldWarnOfNoMail(this.post.means, viewer) && !visit.isPast;
    return renderPage(MembersPage({ visit, shown: await loadMembersOverview(visit), noLetters }));
  }

  /**
   * Admits an applicant through the API's controller, which first checks whether a member imported from a register has
   * the same name.
   */
  @Form('members/:person/admission', 'members')
  @ForLinkedPersons()
  async admit(
    @Command(AdmitMember) command: AdmitMember,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    const members = this.modules.get(MemberController, { strict: false });
    await this.visits.waitForViews(await members.admit(command, acting, callerOf(request).viewer));
    return new SeeOther(PATH);
  }

  /** If one applicant cannot be admitted, the others still are. The page then shows the first rejection. */
  @Form('members/admissions', 'members')
  @ForLinkedPersons()
  async admitSeveral(
    @Command(AdmitSeveral) { persons }: AdmitSeveral,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    let refusal: Rejection | undefined;
    for (const person of persons) {
      const each = { ...acting, commandId: derivedId(acting.commandId, person) };
      try {
        await this.admit(Object.assign(new AdmitMember(), { person }), each, request);
      } catch (error) {
        if (!(error instanceof Rejection) || error.status >= 500) throw error;
        refusal ??= error;
      }
    }
    if (refusal) throw refusal;
    return new SeeOther(PATH);
  }

  @Form('members/:person/refusal', 'members')
  @ForLinkedPersons()
  async refuse(@Command(RefuseApplication) command: RefuseApplication, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PATH);
  }

  @Form('invitations', 'members')
  @ForLinkedPersons()
  async invite(@Command(InviteMember) command: InviteMember, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(
      command,
      acting,
      (done) => `/invitations/${done.dataOf<Issued>('InvitationIssued').invitation}`,
    );
  }

  /** Only the steward who issued an invitation may see its code. */
  @Page('invitations/:invitation')
  async invitation(@Visiting() visit: Visit): Promise<Html> {
    const { invitation = '' } = visit.params;
    const shown = readOpenInvitation(visit.people, invitation);
    if (
      !shown ||
      shown.purpose === 'founder' ||
      shown.issuedBy !== visit.viewer.person ||
      !visit.viewer.roles.includes('steward')
    )
      return notFound('invitation', invitation);
    const url = shareableOriginOf(visit.origin, this.site) + joinPath(this.secrets.key(INVITATION_KEY), invitation);
    return this.pages.show(visit, {
      title: visit.words.joining.join.title,
      alone: true,
      scripts: ['share'],
      main: (shown.several
        ? InvitationPosterPage
        : shown.party === null
          ? MemberInvitationPage
          : RepresentativeInvitationPage)({ visit, shown, url }),
    });
  }

  @Form('invitations/:invitation/revocation', 'invitation')
  @ForLinkedPersons()
  async revoke(
    @Command(RevokeInvitation) command: RevokeInvitation,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const party = readOpenInvitation(visit.people, command.invitation)?.party ?? null;
    return this.forms.carryOut(command, acting, party === null ? PATH : `/parties/${party}`);
  }
}
