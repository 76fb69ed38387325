// What containers add to the reader's tasks and to a lot's page.
import type { StockParts } from '../lots/custody-pages.ts';
import { PackedInContainerNotice } from './containers.page.tsx';
import { readContainer } from './named.ts';
import { containerOfferTasks } from './offers.ts';
import { mayPack } from './pack.page.tsx';

export const containersParts: StockParts = {
  tasks: containerOfferTasks,

  async onLot(visit, lot) {
    if (mayPack(visit, lot))
      return { links: [{ href: `/containers/new?lot=${lot.key}`, text: visit.words.custody.containers.pack.act }] };
    const row = lot.container === null ? undefined : await readContainer(visit, lot.container);
    return { notice: row && PackedInContainerNotice({ visit, row }) };
  },
};
