// Pages of places.
import { Controller } from '@nestjs/common';
import { RegisterPlace } from '../../../custody/commands/index.ts';
import { seesPlace } from '../../../custody/heaps/index.ts';
import { materialCustody } from '../../../custody/index.ts';
import { membersOnly } from '../../../governance/index.ts';
import { Acting, Command, ForLinkedPersons, notFound, type Html, type SeeOther } from '../../../http/index.ts';
import { Forms } from '../../forms.ts';
import { Pages } from '../../pages.ts';
import { Form, Page, Visiting } from '../../routing.ts';
import type { Visit } from '../../visit.ts';
import { askedIn, listed } from '../stock.ts';
import { PlacePage, PlacesPage } from './places.page.tsx';

@Controller()
export class PlacePages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('places')
  async places(@Visiting() visit: Visit): Promise<Html> {
    if (visit.viewer.person === undefined) membersOnly(visit.viewer);
    const main = PlacesPage({ visit, tables: await visit.read(materialCustody) });
    return this.pages.show(visit, { title: visit.words.custody.heaps.places.title, section: 'materials', main });
  }

  @Form('places', 'places')
  @ForLinkedPersons()
  add(@Command(RegisterPlace) command: RegisterPlace, @Acting() acting: Acting): Promise<SeeOther> {
    return this.forms.carryOut(command, acting, '/places');
  }

  @Page('places/:place')
  async place(@Visiting() visit: Visit): Promise<Html> {
    const id = visit.params['place'] ?? '';
    const tables = await visit.read(materialCustody);
    const place = tables.place.get(id);
    if (!place || !seesPlace(visit.viewer, place)) return notFound('place', id);
    const main = PlacePage({ ...await listed(visit, tables, { material: askedIn(visit).material, place: id }), place });
    return this.pages.show(visit, { title: place.name, section: 'materials', main });
  }
}
