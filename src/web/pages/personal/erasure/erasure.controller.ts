// The page for requesting an erasure, and for carrying it out or dropping it.
import { Controller } from '@nestjs/common';
import { communityRejections } from '#community';
import { DropErasureRequest, ErasePerson, RequestErasure } from '#personal/erasure/erasure.commands.ts';
import { erasuresView } from '#personal/erasure';
import { Acting, Command, Commands, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { renderLoansOf } from '#web/pages/custody/loans/loan-section.tsx';
import { renderOutstandingPay } from '#web/pages/custody/paydays/outstanding.tsx';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { ErasurePage } from './erasure.page.tsx';

const erasurePagePath = ({ person }: { readonly person: string }): string => `/persons/${person}/erasure`;

@Controller('persons/:person')
export class ErasurePages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('erasure')
  async show(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, people, params } = visit;
    const { person = '' } = params;
    if (viewer.person === undefined) return new SeeOther(visit.signInPath);
    const isOwn = viewer.person === person;
    if (!isOwn && !viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
    if (!people.person.get(person)) notFound('person', person);
    const erasure = (await visit.read(erasuresView)).erasure.get(person);
    const next = erasure?.state === 'requested' ? new ErasePerson() : new RequestErasure();
    const obstacle = await this.commands.previewRejection(Object.assign(next, { person }), viewer.person);
    const { ownTitle, title } = visit.words.erasure;
    const loans = await renderLoansOf(visit, person, visit.words.custody.loans.list.erasure);
    const pay = erasure?.state === 'erased' ? null : await renderOutstandingPay(visit, person, 'erasure');
    const main = ErasurePage({ visit, person, erasure, obstacle, loans, pay });
    return this.pages.show(visit, { title: isOwn ? ownTitle : title, main });
  }

  @Form('erasure-request', 'show')
  @ForLinkedPersons()
  request(@Command(RequestErasure) command: RequestErasure, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, erasurePagePath(command));
  }

  @Form('erasure-request/end', 'show')
  @ForLinkedPersons()
  drop(@Command(DropErasureRequest) command: DropErasureRequest, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, erasurePagePath(command));
  }

  @Form('erasure', 'show')
  @ForLinkedPersons()
  erase(@Command(ErasePerson) command: ErasePerson, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, erasurePagePath(command));
  }
}
