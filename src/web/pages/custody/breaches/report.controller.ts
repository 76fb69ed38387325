// Routes of the form for a report. It has the lines of the form for selling.
import { Controller } from '@nestjs/common';
import { IsString } from 'class-validator';
import { assertMembersOnly } from '#community';
import { Acting, Command, ForLinkedPersons, malformedField, SeeOther, toValidatedCommand, type Html } from '#http';
import { derivedId } from '#kernel';
import { IsText, Optional } from '#validation';
import { CommandExecutor } from '#runtime';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { InlineRegistration } from '../lots/inline-registration.ts';
import { FilledSale, parseSale } from '../trade/lines.form.ts';
import { loadSellForm } from '../trade/sell.ts';
import { MAX_ATTEMPTS, MAX_EXPLANATION, ReportBreach } from '#custody/breaches/breach.commands.ts';
import { breachesView } from '#custody/breaches/breaches.view.ts';
import { findAttempts } from './attempts.ts';
import { ReportPage } from './report.page.tsx';

class FilledReport extends FilledSale {
  /** The blocked offers that the form was opened from, with commas between. */
  @Optional()
  @IsString()
  readonly attempts?: string;

  @IsText(MAX_EXPLANATION)
  readonly explanation!: string;
}

@Controller('breaches')
export class ReportBreachPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
    private readonly executor: CommandExecutor,
  ) {}

  @Page('new')
  async reporting(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    assertMembersOnly(visit.viewer);
    if (!visit.actsAs('keeper') && !visit.refused) return new SeeOther(visit.to('/open-matters'));
    return this.pages.show(visit, {
      title: visit.words.custody.breaches.form.title,
      alone: true,
      scripts: ['prices'],
      main: ReportPage(await loadSellForm(visit)),
    });
  }

  /** Opens the form with what was typed so far. */
  @Form('new', 'reporting')
  @ForLinkedPersons()
  open(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    return this.reporting(visit);
  }

  @Form('', 'reporting')
  @ForLinkedPersons()
  async report(
    @Command(FilledReport) filled: FilledReport,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { goods, lines, occurredAt } = await parseSale(visit, filled, this.executor.folds);
    if (occurredAt === undefined) throw malformedField('when', 'when is missing', 'missing');
    const to = await this.adding.resolveRecipient(visit, acting, filled);
    const named = filled.attempts?.split(',', MAX_ATTEMPTS) ?? [];
    // After a double tap, the report exists and its offers are no longer listed.
    const sent = (await visit.read(breachesView)).breach.get(derivedId(acting.commandId));
    const attempts = sent?.attempts ?? (await findAttempts(visit, named, { to, occurredAt, goods }));
    const report = { to, lines, occurredAt, attempts, explanation: filled.explanation };
    return this.forms.carryOut(await toValidatedCommand(ReportBreach, report), acting, ({ id }) => `/breaches/${id}`);
  }
}
