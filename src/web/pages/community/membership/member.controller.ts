// Serves a member's page, and the forms that confirm or stop striking them off.
import { Controller } from '@nestjs/common';
import {
  listAppointments,
  listLostDeviceRelinkings,
  readMember,
  availableMemberActions,
  listRoleHolders,
  readStrikingOff,
  readMemberSuspension,
  hasLeft,
} from '#community';
import { assertMembersOnly } from '#community/directory/viewer.ts';
import { ConfirmStriking, StopStriking } from '#community/membership/standing.commands.ts';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { Disclosures } from '#community/people/disclosures.service.ts';
import { renderLoansOf } from '#web/pages/custody/loans/loan-section.tsx';
import { renderOutstandingPay } from '#web/pages/custody/paydays/outstanding.tsx';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { MemberPage } from './member.page.tsx';
import { isRelinkingPending } from '../people/pending-claim.ts';
import { renderWonTermsOf } from '#web/pages/governance/proposals/won-terms.tsx';

const memberPagePath = ({ person }: { readonly person: string }): string => `/members/${person}`;

@Controller()
export class MemberStandingPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly disclosures: Disclosures,
  ) {}

  @Page('members/:person')
  async one(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { people, viewer, open, now, params } = visit;
    const id = params['person'] ?? '';
    if (viewer.person !== id) assertMembersOnly(viewer);
    // An outside auditor is named like any officer, but only her party has a page.
    const appointed = !people.member.get(id) && people.sentBy.get(id);
    if (appointed) return new SeeOther(visit.to(`/parties/${appointed.party}`));
    const member = readMember(people, viewer, open, id) ?? notFound('member', id);
    const striking = readStrikingOff(people, viewer, id);
    const suspension = readMemberSuspension(people, viewer, () => undefined, id);
    const isLost = listLostDeviceRelinkings(people, viewer, 200).some(
      (lost) => lost.person === id && isRelinkingPending(lost, now),
    );
    // A proposed suspension and a lost device are confidential, so record who views them, as the API does.
    if (suspension?.state === 'moved') await this.disclosures.record(viewer, 'suspension', [id]);
    if (isLost) await this.disclosures.record(viewer, 'relinking', [id]);
    const main = MemberPage({
      visit,
      member,
      striking,
      suspension,
      isLost,
      wonTerms: await renderWonTermsOf(visit, id),
      pay: striking || hasLeft(people, id) ? await renderOutstandingPay(visit, id, 'leaving') : null,
      loans: await renderLoansOf(visit, id),
      roles: listRoleHolders(people, viewer, open, { person: id }).rows,
      parties: listAppointments(people, viewer, id, now),
      possible: availableMemberActions(people, viewer, id, striking),
    });
    return this.pages.show(visit, { title: visit.name(id), main });
  }

  @Form('members/:person/striking/confirmation', 'one')
  @ForLinkedPersons()
  confirm(@Command(ConfirmStriking) command: ConfirmStriking, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, memberPagePath(command));
  }

  @Form('members/:person/striking/end', 'one')
  @ForLinkedPersons()
  stop(@Command(StopStriking) command: StopStriking, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, memberPagePath(command));
  }
}
