// Pages on which trustees offer and release their keys.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { Acting, Command, edgeRejections, ForLinkedPersons, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { BringTrusteeKey, ReleaseTrusteeKey } from '#governance/privacy/privacy.commands.ts';
import { trusteeRejections } from '#governance/privacy/trustee.ts';
import { loadProposalSubject } from '../proposals/subjects.ts';
import { MakeKeyPage, ReleaseKeyPage } from './key.page.tsx';
import { loadOfferedKeys, loadVoteTrustees } from './keys.ts';

@Controller('proposals/:proposal/trustee-keys')
export class TrusteePages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async make(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    const of = await loadProposalSubject(visit);
    if (!visit.refused && (visit.isPast || of.row.state !== 'deliberation')) return new SeeOther(visit.to(of.href));
    // The page's script would save the private key as a file.
    if (visit.phone) throw edgeRejections.NoFilesOnSharedPhone();
    const hasKey = (await loadOfferedKeys(visit, of.row)).some(({ trustee }) => trustee === visit.viewer.person);
    return this.pages.show(visit, {
      title: visit.words.polling.trustees.make.title,
      scripts: ['trustee'],
      main: MakeKeyPage({ visit, of, hasKey }),
    });
  }

  @Form('', 'make')
  @ForLinkedPersons()
  bring(@Command(BringTrusteeKey) command: BringTrusteeKey, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}`);
  }

  @Page('release')
  async choose(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const of = await loadProposalSubject(visit);
    const own = (await loadVoteTrustees(visit, of.row)).find(({ trustee }) => trustee === visit.viewer.person);
    if (!own) throw trusteeRejections.NotTheTrustee();
    // The form is not shown until the vote closes, so that nobody releases a key early by mistake.
    const isAwaited = !visit.isPast && of.row.state === 'unsealing' && !own.hasReleased;
    if (!isAwaited && !visit.refused) return new SeeOther(visit.to(of.href));
    return this.pages.show(visit, {
      title: visit.words.polling.trustees.release.title,
      scripts: ['trustee'],
      main: ReleaseKeyPage({ visit, of, publicKey: own.key }),
    });
  }

  @Form('release', 'choose')
  @ForLinkedPersons()
  release(@Command(ReleaseTrusteeKey) command: ReleaseTrusteeKey, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/proposals/${command.proposal}`);
  }
}
