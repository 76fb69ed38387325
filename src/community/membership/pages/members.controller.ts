// Serves the pages for members and applications.
import { Controller, Req } from '@nestjs/common';
import { ModuleRef } from '@nestjs/core';
import type { FastifyRequest } from 'fastify';
import { availableMemberActions, SELF } from '#community';
import { AdmitMember } from '../membership.commands.ts';
import { RefuseApplication } from '../standing.commands.ts';
import { MemberController } from '../membership.controller.ts';
import { Acting, callerOf, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { derivedId, Rejection } from '#kernel';
import { Forms } from '#web/forms.ts';
import { searchQueryOf } from '#web/kit/find.tsx';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { AdmissionPage } from './admission.page.tsx';
import { AdmitSeveral } from './members.commands.ts';
import { loadFormerMembers, loadMembersOverview, loadPeopleSearchResults } from './members.ts';
import { MembersOnlyNotice, MembersPage } from './members.page.tsx';
import { FormerMembersPage, PeopleSearchPage } from './members.lists.tsx';

const PATH = '/members';

@Controller()
export class MemberPages {
  constructor(
    private readonly forms: Forms,
    private readonly modules: ModuleRef,
    private readonly pages: Pages,
    private readonly visits: Visits,
  ) {}

  @Page('members')
  async members(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.people.community.get(SELF)?.status !== 'in-force' && !visit.isPast) return new SeeOther('/founding');
    const { viewer, query } = visit;
    const renderPage = (main: Parameters<Pages['show']>[1]['main']): Promise<Html> =>
      this.pages.show(visit, { title: visit.words.joining.members.title, main });
    if (!viewer.member && !viewer.roles.includes('auditor')) return renderPage(MembersOnlyNotice({ visit }));
    if (searchQueryOf(visit) !== '')
      return renderPage(PeopleSearchPage({ visit, page: await loadPeopleSearchResults(visit) }));
    if (query['status'] === 'left')
      return renderPage(FormerMembersPage({ visit, page: await loadFormerMembers(visit) }));
    return renderPage(MembersPage({ visit, shown: await loadMembersOverview(visit) }));
  }

  /** If there is nothing to ask, the list of members shows why, with the refusal if there was one. */
  @Page('members/:person/admission')
  async admission(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const {
      people,
      viewer,
      isPast,
      refused,
      params: { person = '' },
    } = visit;
    if (isPast || !availableMemberActions(people, viewer, person, undefined).admit)
      return refused ? this.members(visit) : new SeeOther(visit.to(PATH));
    const title = visit.words.joining.members.admit({ name: visit.name(person) });
    return this.pages.show(visit, { title, main: AdmissionPage({ visit, person }) });
  }

  /**
   * Admits an applicant through the API's controller, which first checks whether a member imported from a register has
   * the same name.
   */
  @Form('members/:person/admission', 'admission')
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
}
