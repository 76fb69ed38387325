// Routes for facilities: their descriptions, stock and production runs.
import { Controller } from '@nestjs/common';
import { materialCustody } from '#custody';
import { facilitiesShown, facilityById, production, RetireRecipe, runsShown } from '../../index.ts';
import { Acting, Command, ForLinkedPersons, notFound, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { byName } from '#web/kit/order.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { Adding } from '#custody/lots/pages/adding.ts';
import { DescriptionPage } from './description.page.tsx';
import { descriptionOf, FilledFacility } from './facility.form.ts';
import { FacilitiesPage, FacilityPage, type FacilitySeen } from './facility.page.tsx';

export async function facilitySeen(visit: Visit): Promise<FacilitySeen> {
  const id = visit.params['facility'] ?? '';
  const facility =
    facilityById(await visit.read(production), visit.people, visit.viewer, id) ?? notFound('facility', id);
  return { visit, facility, custody: await visit.read(materialCustody) };
}

@Controller('facilities')
export class FacilityPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: Adding,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const facilities = byName(facilitiesShown(await visit.read(production), visit.people, visit.viewer));
    const main = FacilitiesPage({ visit, facilities, custody: await visit.read(materialCustody) });
    return this.pages.show(visit, { title: visit.words.custody.runs.facilities.title, section: 'materials', main });
  }

  @Page(':facility')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const seen = await facilitySeen(visit);
    const { facility, name } = seen.facility;
    const runs = runsShown(
      await visit.read(production),
      visit.viewer,
      { facility },
      { after: visit.query['cursor'], limit: 20 },
    );
    return this.pages.show(visit, { title: name, section: 'materials', main: FacilityPage({ ...seen, runs }) });
  }

  @Page(':facility/description')
  async description(@Visiting() visit: Visit): Promise<Html> {
    const main = DescriptionPage(await facilitySeen(visit));
    return this.pages.show(visit, {
      title: visit.words.custody.runs.facilities.edit,
      section: 'materials',
      alone: true,
      main,
    });
  }

  @Form(':facility/description', 'description')
  @ForLinkedPersons()
  async describe(
    @Command(FilledFacility) filled: FilledFacility,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    const { facility, place = facility } = filled;
    const command = descriptionOf(visit, filled);
    if (place !== facility)
      Object.assign(command, { place: await this.adding.chosenPlace(visit, acting, { ...filled, place }, facility) });
    const saved = (await facilitySeen(visit)).facility.description;
    return this.forms.edit(command, acting, `/facilities/${facility}`, { visit, saved });
  }

  @Form(':facility/recipes/:recipe/retirement', 'one')
  @ForLinkedPersons()
  retire(@Command(RetireRecipe) command: RetireRecipe, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/facilities/${command.facility}`);
  }
}
