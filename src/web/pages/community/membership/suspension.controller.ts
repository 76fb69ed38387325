// The page for a member's suspension, and its forms: propose a suspension, confirm it, lift it, and judge an appeal.
import { Controller } from '@nestjs/common';
import { readMember, availableMemberActions, availableSuspensionActions, readMemberSuspension } from '#community';
import { assertMembersOnly } from '#community/directory/viewer.ts';
import {
  ConfirmSuspension,
  JudgeSuspension,
  LiftSuspension,
  MoveSuspension,
} from '#community/membership/standing.commands.ts';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { NotSuspendedPage, SuspensionPage } from './suspension.page.tsx';

const suspensionPagePath = ({ person }: { readonly person: string }): string => `/members/${person}/suspension`;

@Controller('members/:person/suspension')
export class SuspensionPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly disclosures: Disclosures,
  ) {}

  @Page('')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const { people, viewer, open, now, params } = visit;
    const id = params['person'] ?? '';
    if (viewer.person !== id) assertMembersOnly(viewer);
    const member = readMember(people, viewer, open, id) ?? notFound('member', id);
    const shown = readMemberSuspension(people, viewer, open, id);
    const renderPage = (main: Parameters<Pages['show']>[1]['main']): Promise<Html> =>
      this.pages.show(visit, { title: visit.words.standing.suspension.title, main });
    if (!shown)
      return renderPage(
        NotSuspendedPage({ visit, member, possible: availableMemberActions(people, viewer, id, undefined) }),
      );
    // These details are confidential, so record who reads them, as the API does.
    if (shown.state === 'moved' || shown.reasons !== null || shown.statement !== null)
      await this.disclosures.record(viewer, 'suspension', [id]);
    return renderPage(SuspensionPage({ visit, shown, possible: availableSuspensionActions(viewer, shown, now) }));
  }

  @Form('', 'one')
  @ForLinkedPersons()
  move(@Command(MoveSuspension) command: MoveSuspension, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, suspensionPagePath(command));
  }

  @Form('confirmation', 'one')
  @ForLinkedPersons()
  confirm(@Command(ConfirmSuspension) command: ConfirmSuspension, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, suspensionPagePath(command));
  }

  @Form('end', 'one')
  @ForLinkedPersons()
  lift(@Command(LiftSuspension) command: LiftSuspension, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, suspensionPagePath(command));
  }

  @Form('opinions', 'one')
  @ForLinkedPersons()
  judge(@Command(JudgeSuspension) command: JudgeSuspension, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, suspensionPagePath(command));
  }
}
