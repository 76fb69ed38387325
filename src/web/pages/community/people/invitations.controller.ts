// Serves the stewards' pages for inviting people.
import { Controller } from '@nestjs/common';
import { readOpenInvitation, INVITATION_KEY, joinPath, SELF, type InvitationEvent } from '#community';
import { InviteMember, RevokeInvitation } from '#community/people/invitation.commands.ts';
import { Acting, Command, ForLinkedPersons, notFound, PublicUrl, Secrets, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { MemberInvitationPage, InvitationPosterPage, RepresentativeInvitationPage } from './invitation.page.tsx';
import { InvitationsPage } from './invitations.page.tsx';
import { shareableOriginOf } from './shareable-origin.ts';

type Issued = Extract<InvitationEvent, { type: 'InvitationIssued' }>;

const PATH = '/invitations';

@Controller('invitations')
export class InvitationPages {
  constructor(
    private readonly forms: Forms,
    private readonly secrets: Secrets,
    private readonly site: PublicUrl,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    const { viewer, people, words } = visit;
    const mayInvite = viewer.roles.includes('steward') && people.community.get(SELF)?.status === 'in-force';
    if (!mayInvite && !visit.refused) return new SeeOther(visit.to('/members'));
    return this.pages.show(visit, {
      title: words.joining.invitations.title,
      main: InvitationsPage({ visit }),
    });
  }

  @Form('', 'all')
  @ForLinkedPersons()
  async invite(@Command(InviteMember) command: InviteMember, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(
      command,
      acting,
      (done) => `/invitations/${done.dataOf<Issued>('InvitationIssued').invitation}`,
    );
  }

  /** Only the steward who issued an invitation may see its code. */
  @Page(':invitation')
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

  @Form(':invitation/revocation', 'invitation')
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
