// Adding a material to the catalogue.
import { Controller } from '@nestjs/common';
import { Acting, Command, ForLinkedPersons, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { assertNameIsFree } from '#web/kit/typed-name.ts';
import { Pages } from '#web/pages.ts';
import { safeRedirectPath } from '#web/pages/community/people/account.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { loadNamesForNewMaterial } from '../names/known-names.ts';
import { mayEditCatalogue } from './inline-registration.ts';
import { FilledNewMaterial, toRegisterMaterialCommand } from './intake.form.ts';
import { NewMaterialPage } from './intake.page.tsx';
import { loadProtectedMaterialsHint } from './protected.ts';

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
      alone: true,
      main: NewMaterialPage({ visit, hint: await loadProtectedMaterialsHint(visit) }),
    });
  }

  @Form('materials', 'material')
  @ForLinkedPersons()
  async enter(
    @Command(FilledNewMaterial) filled: FilledNewMaterial,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const known = await loadNamesForNewMaterial(visit);
    if (mayEditCatalogue(visit) && !this.forms.isRepeat(acting)) assertNameIsFree(visit, known, filled.name);
    return this.forms.carryOut(
      toRegisterMaterialCommand(filled, known.entries),
      acting,
      safeRedirectPath(filled.to ?? '/materials'),
    );
  }
}
