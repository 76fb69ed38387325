// Routes for the yard, where keepers take in and hand over loads.
import { Controller, Req } from '@nestjs/common';
import type { FastifyRequest } from 'fastify';
import { intakeRejections } from '#custody/intake/rejections.ts';
import {
  Acting,
  Command,
  Commands,
  edgeRejections,
  ForLinkedPersons,
  FormRoute,
  ForRoles,
  SeeOther,
  submittedFieldsOf,
  Views,
  type Html,
} from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { InlineRegistration } from '../lots/inline-registration.ts';
import { SentEntry } from './entry.form.ts';
import { processEntry } from './outcome.ts';
import { recordEntry, type RecordingContext } from './entry.ts';
import { checkIntake, createYardFormats, type EntryResult } from './screens/index.ts';
import { YardMembersOnlyNotice, YardPage, type ScreenName } from './yard.page.tsx';
import { loadYard } from './yard.queries.ts';
import { describeNamesPage } from '#web/pages/community/phones/names.page.tsx';
import { loadRuleRefusal } from '../enforcement/refusal.ts';

@Controller()
export class YardPages {
  constructor(
    private readonly commands: Commands,
    private readonly visits: Visits,
    private readonly views: Views,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
    private readonly forms: Forms,
  ) {}

  @Page('yard')
  home(@Visiting() visit: Visit): Promise<Html> {
    return this.showYardScreen(visit, 'home');
  }

  @Page('yard/take-in')
  takeIn(@Visiting() visit: Visit): Promise<Html> {
    return this.showYardScreen(visit, 'takeIn');
  }

  @Page('yard/hand-over')
  handOver(@Visiting() visit: Visit): Promise<Html> {
    return this.showYardScreen(visit, 'offer');
  }

  @Page('yard/scan')
  scan(@Visiting() visit: Visit): Promise<Html> {
    return this.showYardScreen(visit, 'scan');
  }

  @Page('lots/new')
  newLot(@Visiting() visit: Visit): SeeOther {
    const { material } = visit.query;
    return new SeeOther(
      visit.to(material === undefined ? '/yard/take-in' : `/yard/take-in?${new URLSearchParams({ material })}`),
    );
  }

  /** Handles the intake form when scripts are off. */
  @Form('intakes', 'takeIn')
  @ForRoles('member')
  async post(@Req() request: FastifyRequest, @Visiting() visit: Visit, @Acting() acting: Acting): Promise<SeeOther> {
    const yard = await loadYard(visit);
    if (!yard) throw edgeRejections.RoleRequired({ roles: ['member'] });
    const { draft, faults } = checkIntake(
      { yard, say: createYardFormats(yard, { ...visit.words.custody.intake, locale: visit.say.locale }) },
      Object.fromEntries(submittedFieldsOf(request)),
    );
    if (faults['confirmed']) throw intakeRejections.ImprobableLoad();
    const problems = Object.entries(faults).flatMap(([property, problem]) => (problem ? { property, problem } : []));
    if (!draft) throw edgeRejections.MalformedRequest({ problems });
    const { id } = await recordEntry(draft, this.recordingContext(visit, acting));
    // The load's own page says who brought it, and leads on to their next one.
    return new SeeOther(`/lots/${draft.body['broughtBy'] ? id : (draft.lot ?? id)}`);
  }

  /**
   * Records an entry from a phone's outbox. Only its keeper may send it: idempotency keys are per user, so another
   * user's resend would record it twice, unless they take it over.
   */
  @FormRoute('yard/entries')
  @ForLinkedPersons()
  enter(
    @Command(SentEntry) entry: SentEntry,
    @Visiting() visit: Visit,
    @Acting() acting: Acting,
  ): Promise<EntryResult> {
    if (entry.keeper !== acting.actor) throw edgeRejections.TokenRequired();
    return processEntry(entry, {
      ...this.recordingContext(visit, acting),
      answer: entry.isOnline ? entry.meant : (entry.meant ?? null),
      earlierKeepers: entry.earlierKeepers,
    });
  }

  private recordingContext(visit: Visit, acting: Acting): RecordingContext {
    const { commands, visits, views, adding, forms } = this;
    return { visit, acting, commands, visits, views, adding, forms };
  }

  private async showYardScreen(visit: Visit, screen: ScreenName): Promise<Html> {
    const yard = await loadYard(visit);
    const { title } = visit.words.custody.intake;
    if (visit.phone && !visit.phone.active)
      return this.pages.show(visit, describeNamesPage(visit, visit.phone, visit.url));
    if (!yard) return this.pages.show(visit, { title, main: YardMembersOnlyNotice({ visit, title }) });
    const script = visit.refused
      ? {}
      : { scripts: [`yard-${visit.say.language}`, 'alarm-copy'], refreshesItself: true };
    const main = YardPage({ visit, yard, screen, refusal: await loadRuleRefusal(visit) });
    return this.pages.show(visit, { title, main, manifest: 'yard', ...script });
  }
}
