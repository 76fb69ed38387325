// Routes for listing, adding and viewing places.
import { Controller } from '@nestjs/common';
import { RegisterPlace } from '../../commands/index.ts';
import { lotsAt } from '../../counts/index.ts';
import { seesPlace } from '../index.ts';
import { gathering, materialCustody } from '#custody';
import { membersOnly } from '#governance';
import { Acting, Command, ForLinkedPersons, inTurns, notFound, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { pageOf } from '../../ledger/pages/links.tsx';
import { askedIn, listing, ROWS } from '../../lots/pages/stock.ts';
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
    const { material } = askedIn(visit);
    const { rows, sums } = await inTurns(gathering(lotsAt(tables, place), visit.viewer, { material }));
    const page = pageOf(
      visit,
      rows.toSorted((a, b) => b.since - a.since),
      ROWS,
    );
    const main = PlacePage({ ...(await listing(visit, tables, { material, place: id }, page, sums)), place });
    return this.pages.show(visit, { title: place.name, section: 'materials', main });
  }
}
