// Routes for listing, adding and viewing places.
import { Controller } from '@nestjs/common';
import { assertMembersOnly } from '#community';
import { paginate } from '#web/kit/pager.tsx';
import { assertNameIsFree } from '#web/kit/typed-name.ts';
import { RegisterPlace } from '#custody/movements/place.commands.ts';
import { lotsAt } from '#custody/counts';
import { loadPlaceNames } from '../names/known-names.ts';
import { maySeePlace, type PlaceRow } from '#custody/heaps';
import { filterAndSumLots, materialCustodyView } from '#custody';
import { Acting, Command, ForLinkedPersons, runInSteps, notFound, type Html, type SeeOther } from '#http';
import { Forms } from '#web/forms.ts';
import { Pages } from '#web/pages.ts';
import { Form, Page, Visiting } from '#web/routing.ts';
import type { Visit } from '#web/visit.ts';
import { parseLotFilters, buildStockList, LOTS_PER_PAGE } from '../lots/stock.ts';
import { partiesReaderActsFor } from '../lots/handled-parties.ts';
import { loadEmptiedHeaps } from './emptied.ts';
import { PlacePage, PlacesPage } from './places.page.tsx';
import { withSpoilageWarning } from '../holds/spoilage.tsx';

/** Only those that the reader can enter something on. */
async function loadEmptiedHeapsAt(visit: Visit, { key, name }: PlaceRow, material: string | undefined) {
  const heaps = await loadEmptiedHeaps(visit, [...partiesReaderActsFor(visit), visit.viewer.person ?? '']);
  return heaps
    .filter(({ place, location }) => (place === null ? location === name : place === key))
    .filter((heap) => material === undefined || heap.material === material);
}

@Controller()
export class PlacePages {
  constructor(
    private readonly forms: Forms,
    private readonly pages: Pages,
  ) {}

  @Page('places')
  async places(@Visiting() visit: Visit): Promise<Html> {
    if (visit.viewer.person === undefined) assertMembersOnly(visit.viewer);
    const main = PlacesPage({ visit, tables: await visit.read(materialCustodyView) });
    return this.pages.show(visit, { title: visit.words.custody.heaps.places.title, main });
  }

  @Form('places', 'places')
  @ForLinkedPersons()
  async add(
    @Command(RegisterPlace) command: RegisterPlace,
    @Acting() acting: Acting,
    @Visiting() visit: Visit,
  ): Promise<SeeOther> {
    if (!this.forms.isRepeat(acting)) assertNameIsFree(visit, await loadPlaceNames(visit, command.party), command.name);
    return this.forms.carryOut(command, acting, '/places');
  }

  @Page('places/:place')
  async place(@Visiting() visit: Visit): Promise<Html> {
    const id = visit.params['place'] ?? '';
    const tables = await visit.read(materialCustodyView);
    const place = tables.place.get(id);
    if (!place || !maySeePlace(visit.viewer, place)) return notFound('place', id);
    const { material } = parseLotFilters(visit);
    const { rows, sums } = await runInSteps(
      filterAndSumLots(tables, lotsAt(tables, place), visit.viewer, { material }),
    );
    const page = paginate(
      visit,
      rows.toSorted((a, b) => b.since - a.since),
      LOTS_PER_PAGE,
    );
    const stock = await buildStockList(visit, tables, { material, place: id }, page, sums);
    const main = PlacePage({ ...stock, place, emptied: await loadEmptiedHeapsAt(visit, place, material) });
    return this.pages.show(visit, { title: place.name, main: await withSpoilageWarning(visit, rows, main) });
  }
}
