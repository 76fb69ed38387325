// Serves the page on which a steward adds a member by name.
import { Controller } from '@nestjs/common';
import { findPendingImport } from '#community';
import { Acting, Command, ForLinkedPersons, SeeOther, type Html } from '#http';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Visits } from '#web/visits.ts';
import { assertSteward } from '../../directory/viewer.ts';
import { RegisterImports } from '../register-imports.service.ts';
import { AddByName } from '../register.commands.ts';
import { ByNamePage } from './by-name.page.tsx';

@Controller('register/persons')
export class ByNamePages {
  constructor(
    private readonly imports: RegisterImports,
    private readonly pages: Pages,
    private readonly visits: Visits,
  ) {}

  @Page('')
  async form(@Visiting() visit: Visit): Promise<Html | SeeOther> {
    if (visit.viewer.person === undefined) return new SeeOther(visit.signInPath);
    assertSteward(visit.viewer);
    const underWay = findPendingImport(visit.people);
    if (underWay && !visit.refused) return new SeeOther(visit.to(`/register/imports/${underWay.import}/persons`));
    return this.pages.show(visit, { title: visit.words.register.byName.title, main: ByNamePage({ visit }) });
  }

  @Form('', 'form')
  @ForLinkedPersons()
  async add(
    @Command(AddByName) asked: AddByName,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const done = await this.imports.addByName(asked, acting, visit.viewer);
    await this.visits.waitForViews(done);
    return new SeeOther(`/register/imports/${done.id}/persons`);
  }
}
