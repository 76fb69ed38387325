// Serves the pages for members and applications.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { availableMemberActions, communityRejections, NOT_A_NAMESAKE, SELF } from '#community';
import { Namesakes } from '#community/register/namesakes.ts';
import { AdmitMember } from '#community/membership/membership.commands.ts';
import { RefuseApplication } from '#community/membership/standing.commands.ts';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { derivedId, Rejection, readsCommunity } from '#kernel';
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
import { TermsPage } from './terms.page.tsx';

const PATH = '/members';

@Controller()
export class MemberPages {
  constructor(
    private readonly forms: Forms,
    private readonly namesakes: Namesakes,
    private readonly pages: Pages,
    private readonly visits: Visits,
  ) {}

  @Page('members')
  async members(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.people.community.get(SELF)?.status !== 'in-force' && !visit.isPast) return new SeeOther('/founding');
    const { viewer, query } = visit;
    const renderPage = (main: Parameters<Pages['show']>[1]['main']): Promise<Html> =>
      this.pages.show(visit, { title: visit.words.joining.members.title, main });
    if (!readsCommunity(viewer)) return renderPage(MembersOnlyNotice({ visit }));
    if (searchQueryOf(visit) !== '')
      return renderPage(PeopleSearchPage({ visit, page: await loadPeopleSearchResults(visit) }));
    if (query['status'] === 'left')
      return renderPage(FormerMembersPage({ visit, page: await loadFormerMembers(visit) }));
    return renderPage(MembersPage({ visit, shown: await loadMembersOverview(visit) }));
  }

  /** The list of members shows who holds an office now. This page has the ended terms too. */
  @Page('roles')
  async terms(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.query['terms'] !== 'all' || !readsCommunity(visit.viewer)) return new SeeOther(visit.to(PATH));
    return this.pages.show(visit, {
      title: visit.words.membership.terms.title,
      tab: 'members',
      main: TermsPage({ visit }),
    });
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
    return this.pages.show(visit, {
      title,
      main: AdmissionPage({ visit, person, namesakes: await this.findNamesakes(visit, person) }),
    });
  }

  /** Unlike the API, which asks only about imported members, this asks about every namesake. */
  @Form('members/:person/admission', 'admission')
  @ForLinkedPersons()
  admit(
    @Command(AdmitMember) command: AdmitMember,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    // An unticked box sends nothing, which would agree to the first steward's roles.
    return this.agree(Object.assign(command, { roles: command.roles ?? [] }), acting, visit);
  }

  private async agree(command: AdmitMember, acting: Acting, visit: Visit): Promise<SeeOther> {
    const mayAdmit = availableMemberActions(visit.people, visit.viewer, command.person, undefined).admit;
    const isUnanswered = mayAdmit && command.member !== NOT_A_NAMESAKE && !this.forms.isRepeat(acting);
    const persons = isUnanswered ? await this.findNamesakes(visit, command.person) : [];
    if (persons.length > 0) throw communityRejections.NamedAsRegistered({ persons });
    return this.forms.carryOut(command, acting, PATH);
  }

  /** If one applicant cannot be admitted, the others still are. The first of them is then asked about or explained. */
  @Form('members/admissions', 'members')
  @ForLinkedPersons()
  async admitSeveral(
    @Command(AdmitSeveral) { persons }: AdmitSeveral,
    @Acting() acting: Acting,
    @Req() request: FastifyRequest,
  ): Promise<SeeOther> {
    let refusal: Rejection | undefined;
    let namesake: string | undefined;
    for (const person of persons) {
      const each = { ...acting, commandId: derivedId(acting.commandId, person) };
      try {
        // Each gets a new visit, which knows those who were admitted before them.
        await this.agree(Object.assign(new AdmitMember(), { person }), each, await this.visits.begin(request));
      } catch (error) {
        if (!(error instanceof Rejection) || error.status >= 500) throw error;
        if (error.name === 'NamedAsRegistered') namesake ??= person;
        else refusal ??= error;
      }
    }
    if (refusal) throw refusal;
    return new SeeOther(namesake === undefined ? PATH : `/members/${namesake}/admission`);
  }

  @Form('members/:person/refusal', 'members')
  @ForLinkedPersons()
  async refuse(@Command(RefuseApplication) command: RefuseApplication, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, PATH);
  }

  private findNamesakes({ position, people }: Visit, applicant: string): Promise<readonly string[]> {
    return this.namesakes.findNamesakesOfApplicant(applicant, { position, tables: people });
  }
}
