// Adding a material to the catalogue.
import { Controller } from '@nestjs/common';
import { Acting, Command, ForLinkedPersons, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { ownPage } from '#community/people/pages/account.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { catalogueIn } from './adding.ts';
import { FilledNewMaterial, materialOf } from './intake.form.ts';
import { NewMaterialPage } from './intake.page.tsx';
import { protectedHint } from './protected.ts';

@Controller()
export class IntakePages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('materials/new')
  async material(@Visiting() visit: Visit): Promise<Html> {
    return this.pages.show(visit, {
      title: visit.words.materials.intake.newMaterial,
      section: 'materials',
      alone: true,
      main: NewMaterialPage({ visit, hint: await protectedHint(visit) }),
    });
  }

  @Form('materials', 'material')
  @ForLinkedPersons()
  async enter(
    @Command(FilledNewMaterial) filled: FilledNewMaterial,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    return this.forms.carryOut(
      materialOf(filled, await catalogueIn(visit)),
      acting,
      ownPage(filled.to ?? '/materials'),
    );
  }
}
