// Serves the pages for mistakes in the roll: objections before the vote is called, and provisional ballots afterwards.
import { Controller, Req } from '@nestjs/common';
import { IsString } from 'class-validator';
import type { FastifyRequest } from 'fastify';
import { assertMembersOnly } from '#community';
import {
  Acting,
  Command,
  ForLinkedPersons,
  SeeOther,
  applyFormToRequest,
  submittedFieldsOf,
  toValidatedCommand,
  type Html,
} from '#http';
import { Optional } from '#validation';
import { FilledBallot } from '#web/pages/governance/voting/ballot.form.ts';
import { castFromForm } from '#web/pages/governance/voting/casting.ts';
import { encodeChoice } from '#web/kit/choice.ts';
import { loadProposalSubject } from '#web/pages/governance/proposals/subjects.ts';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import { searchQueryOf } from '#web/kit/find.tsx';
import { findPeople } from '#web/kit/members.ts';
import type { Visit } from '#web/visit.ts';
import { CastProvisionalBallot } from '#governance/paper-votes/claim.commands.ts';
import { ObjectionsPage } from './objections.page.tsx';
import { requiresRollInspection, loadOpenRoll } from './open-roll.ts';
import { ProvisionalPage } from './provisional.page.tsx';
import { loadOwnProvisionalClaim } from './provisional.ts';

class FilledProvisionalBallot extends FilledBallot {
  @Optional()
  @IsString()
  readonly grounds?: string;
}

@Controller('proposals/:proposal')
export class RollPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('objections')
  async objections(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    const of = await loadProposalSubject(visit);
    const [roll, people] = await Promise.all([loadOpenRoll(visit, of.row), findPeople(visit, searchQueryOf(visit))]);
    if (!requiresRollInspection(visit, of.row) && roll.objections.length === 0) return new SeeOther(visit.to(of.href));
    return this.pages.show(visit, {
      title: visit.words.polling.roll.title,
      main: ObjectionsPage({ visit, of, roll, people }),
    });
  }

  @Page('provisional-ballot')
  async ballot(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    const of = await loadProposalSubject(visit);
    return this.pages.show(visit, {
      title: visit.words.polling.provisional.title,
      main: ProvisionalPage({ visit, of, ...(await loadOwnProvisionalClaim(visit, of.row)) }),
    });
  }

  @Form('provisional-ballot', 'ballot')
  @ForLinkedPersons()
  async cast(
    @Command(FilledProvisionalBallot) filled: FilledProvisionalBallot,
    @Req() request: FastifyRequest,
    @Acting() acting: Acting,
  ): Promise<SeeOther> {
    const { proposal, grounds } = filled;
    const choice = encodeChoice(filled) || undefined;
    const body = { proposal, choice, grounds };
    const command = await toValidatedCommand(CastProvisionalBallot, body).catch((error: unknown) => {
      // The form is shown again with the same ticks or ranks. Other pages would repeat this field, and its length.
      if (choice) applyFormToRequest(request, [...submittedFieldsOf(request), ['choice', choice]]);
      throw error;
    });
    const page = `/proposals/${proposal}`;
    return castFromForm(this.forms, command, acting, { next: page, sameBallot: page });
  }
}
