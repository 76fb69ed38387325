// Routes for facilities: their descriptions, stock and production runs.
import { Controller } from '@nestjs/common';
import { materialCustodyView } from '#custody';
import { facilityById, listVisibleFacilities, listVisibleRuns, productionView } from '#custody/runs';
import { RetireRecipe } from '#custody/runs/facilities/facility.commands.ts';
import { Acting, Command, ForLinkedPersons, notFound, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { sortByName } from '#web/kit/order.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { InlineRegistration } from '#web/pages/custody/lots/inline-registration.ts';
import { DescriptionPage } from './description.page.tsx';
import { toDescribeFacilityCommand, FilledFacility } from './facility.form.ts';
import { FacilitiesPage, FacilityPage, type FacilityPageProps } from './facility.page.tsx';

export async function loadFacilityPageData(visit: Visit): Promise<FacilityPageProps> {
  const id = visit.params['facility'] ?? '';
  const facility =
    facilityById(await visit.read(productionView), visit.people, visit.viewer, id) ?? notFound('facility', id);
  return { visit, facility, custody: await visit.read(materialCustodyView) };
}

@Controller('facilities')
export class FacilityPages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
    private readonly adding: InlineRegistration,
  ) {}

  @Page('')
  async all(@Visiting() visit: Visit): Promise<Html> {
    const facilities = sortByName(listVisibleFacilities(await visit.read(productionView), visit.people, visit.viewer));
    const main = FacilitiesPage({ visit, facilities, custody: await visit.read(materialCustodyView) });
    return this.pages.show(visit, { title: visit.words.custody.runs.facilities.title, main });
  }

  @Page(':facility')
  async one(@Visiting() visit: Visit): Promise<Html> {
    const seen = await loadFacilityPageData(visit);
    const { facility, name } = seen.facility;
    const runs = listVisibleRuns(
      await visit.read(productionView),
      visit.viewer,
      { facility },
      { after: visit.query['cursor'], limit: 10 },
    );
    return this.pages.show(visit, { title: name, main: FacilityPage({ ...seen, runs }) });
  }

  @Page(':facility/description')
  async description(@Visiting() visit: Visit): Promise<Html> {
    const main = DescriptionPage(await loadFacilityPageData(visit));
    return this.pages.show(visit, {
      title: visit.words.custody.runs.facilities.edit,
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
    const command = toDescribeFacilityCommand(visit, filled);
    if (place !== facility)
      Object.assign(command, { place: await this.adding.resolvePlace(visit, acting, { ...filled, place }, facility) });
    const saved = (await loadFacilityPageData(visit)).facility.description;
    return this.forms.edit(command, acting, `/facilities/${facility}`, { visit, saved });
  }

  @Form(':facility/recipes/:recipe/retirement', 'one')
  @ForLinkedPersons()
  retire(@Command(RetireRecipe) command: RetireRecipe, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, `/facilities/${command.facility}`);
  }
}
