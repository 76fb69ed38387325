// The page on which stewards review a pending import, and confirm or reject it.
import { Controller } from '@nestjs/common';
import { communityRejections, communityView, findPendingImport, countMissingConfirmations } from '#community';
import { unlessLagging } from '#runtime';
import { ConfirmImport, RejectImport } from '#community/register/register.commands.ts';
import { RegisterImports } from '#community/register/register-imports.service.ts';
import { registerLayoutsView } from '#community/register/layouts.view.ts';
import { Acting, Command, Commands, ForLinkedPersons, LogReader, Obligations, SeeOther, Views, type Html } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { nameBeingAdded } from './by-name.page.tsx';
import { ImportClosedPage, ImportPage } from './changes.page.tsx';
import { ImportSavedPage } from './start.page.tsx';

@Controller('register/imports/:import')
export class ImportPages {
  constructor(
    private readonly commands: Commands,
    private readonly forms: Forms,
    private readonly imports: RegisterImports,
    private readonly obligations: Obligations,
    private readonly log: LogReader,
    private readonly pages: Pages,
    private readonly views: Views,
  ) {}

  @Page('persons')
  async persons(@Visiting() visit: Visit): Promise<Html> {
    const { viewer, people, params, query, position, words } = visit;
    if (!viewer.roles.includes('steward')) throw communityRejections.StewardRequired();
    const shown = findPendingImport(people);
    const renderPage = (main: Parameters<Pages['show']>[1]['main']): Promise<Html> =>
      this.pages.show(visit, { title: nameBeingAdded(visit) ?? words.register.title, main });
    if (shown === undefined || shown.import !== params['import']) return renderPage(ImportClosedPage({ visit }));
    const part = /^\d{1,3}$/.test(query['part'] ?? '') ? Number(query['part']) : 0;
    const names = await this.imports.listAffectedPeople(shown.import, part, viewer, position);
    const skipped = (await visit.read(registerLayoutsView)).skipped.get(shown.import)?.lines ?? 0;
    return renderPage(
      ImportPage({ visit, seen: { shown, skipped, ...names, wanting: countMissingConfirmations(people, shown) } }),
    );
  }

  /**
   * Confirms the import. If that makes it take effect at once, the steward is redirected to the page that creates
   * letters for the new members, or to one that offers a sign-in to those who were added by name.
   */
  @Form('confirmation', 'persons')
  @ForLinkedPersons()
  async confirm(
    @Command(ConfirmImport) command: ConfirmImport,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<Html | SeeOther> {
    const { position } = await this.commands.run(command, acting);
    await this.obligations.settled(position);
    const now = await unlessLagging(this.views.read(communityView, { waitFor: this.log.head().position }));
    if (!now)
      return this.pages.show(visit, {
        title: visit.words.register.title,

        main: ImportSavedPage({ visit }),
      });
    if (findPendingImport(now.tables)) return new SeeOther(`/register/imports/${command.import}/persons`);
    const named = visit.people.import.get(command.import)?.named;
    if (named?.others) return new SeeOther('/register/sign-ins');
    return new SeeOther(named ? `/members/${named.person}` : '/register/letters');
  }

  @Form('rejection', 'persons')
  @ForLinkedPersons()
  reject(
    @Command(RejectImport) command: RejectImport,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const isByName = visit.people.import.get(command.import)?.named;
    return this.forms.carryOut(command, acting, isByName ? '/members' : '/register');
  }
}
