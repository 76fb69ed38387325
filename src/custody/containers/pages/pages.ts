// The pages for packing lots.
import { containerById, containersView } from '../index.ts';
import type { CustodyPages } from '../../lots/pages/custody-pages.ts';
import { ContainerPages } from './container.controller.ts';
import { PackedIn } from './containers.page.tsx';
import { containerOfferTasks } from './offers.ts';
import { mayPack } from './pack.page.tsx';

export const containersPages: CustodyPages = {
  routes: [ContainerPages],

  links: (visit) =>
    visit.viewer.person === undefined
      ? []
      : [{ href: visit.to('/containers'), text: visit.words.custody.containers.title, isRare: true }],

  tasks: containerOfferTasks,

  async onLot(visit, lot) {
    if (mayPack(visit, lot))
      return { acts: [{ href: `/containers/new?lot=${lot.key}`, text: visit.words.custody.containers.pack.act }] };
    const row =
      lot.container === null ? undefined : containerById(await visit.read(containersView), visit.viewer, lot.container);
    return { notice: row && PackedIn({ visit, row }) };
  },
};
