// Serves the page on which stewards enter and confirm the ballot of a member without a sign-in.
import { Controller } from '@nestjs/common';
import { IsUUID } from 'class-validator';
import { assertMembersOnly } from '#community';
import { Acting, Command, ForLinkedPersons, notFound, SeeOther, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadProposalSubject } from '../../proposals/subjects.ts';
import { protocolStatusView } from '#governance/protocol-status/protocol-status.view.ts';
import { FilledBallot } from '../../voting/ballot.form.ts';
import { encodeChoice } from '#web/kit/choice.ts';
import { EnterBallot } from '#governance/paper-votes/paper-votes.commands.ts';
import { EntryPage } from './entering.page.tsx';
import { dependsOnStewards, mayEnterBallots } from './entering.ts';

class FilledEntry extends FilledBallot {
  @IsUUID()
  readonly voter!: string;
}

@Controller('proposals/:proposal/ballot-entries/:voter')
export class EnteringPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('')
  async entry(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    const { row, href } = await loadProposalSubject(visit);
    const tables = await visit.read(protocolStatusView);
    const { voter = '' } = visit.params;
    if (!visit.people.member.get(voter)) notFound('member', voter);
    if (!visit.refused && !(mayEnterBallots(visit, row) && dependsOnStewards(visit, tables, row, voter)))
      return new SeeOther(visit.to(href));
    return this.pages.show(visit, {
      title: visit.words.polling.entering.ballotOf({ name: visit.name(voter) }),
      main: EntryPage({ visit, row, voter }),
    });
  }

  @Form('', 'entry')
  @ForLinkedPersons()
  enter(@Command(FilledEntry) filled: FilledEntry, @Acting() acting: Acting): Promise<SeeOther> {
    const { proposal, voter } = filled;
    const command = Object.assign(new EnterBallot(), { proposal, voter, choice: encodeChoice(filled) });
    return this.forms.choose(command, acting, `/proposals/${proposal}#entered`);
  }
}
