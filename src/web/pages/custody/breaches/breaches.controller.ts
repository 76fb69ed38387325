// Routes for a report's page, and the forms on it.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { Acting, Command, ForLinkedPersons, notFound, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import {
  ConfirmBreachReport,
  DeclineBreachReport,
  ExplainBreach,
  WithdrawBreachReport,
} from '#custody/breaches/breach.commands.ts';
import { findBreach } from '#custody/breaches/breaches.queries.ts';
import { BreachPage } from './breach.page.tsx';
import { loadBreachSources } from './sources.ts';
import { describeBreach } from './wording.ts';

@Controller('breaches')
export class BreachPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page(':breach')
  async one(@Visiting() visit: Visit): Promise<Html> {
    assertMembersOnly(visit.viewer);
    const id = visit.params['breach'] ?? '';
    const sources = await loadBreachSources(visit);
    const breach = findBreach(sources, id) ?? notFound('breach', id);
    return this.pages.show(visit, { title: describeBreach(sources, breach), main: BreachPage({ ...sources, breach }) });
  }

  @Form(':breach/explanation', 'one')
  @ForLinkedPersons()
  explain(@Command(ExplainBreach) command: ExplainBreach, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/breaches/${command.breach}`);
  }

  @Form(':breach/confirmation', 'one')
  @ForLinkedPersons()
  confirm(@Command(ConfirmBreachReport) command: ConfirmBreachReport, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/breaches/${command.breach}`);
  }

  @Form(':breach/refusal', 'one')
  @ForLinkedPersons()
  decline(@Command(DeclineBreachReport) command: DeclineBreachReport, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/breaches/${command.breach}`);
  }

  @Form(':breach/withdrawal', 'one')
  @ForLinkedPersons()
  withdraw(@Command(WithdrawBreachReport) command: WithdrawBreachReport, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/breaches/${command.breach}`);
  }
}
