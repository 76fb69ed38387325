// A tour of every route and event for splitting, merging and writing off lots.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const heaps: YardTour = {
  sight: {
    LotSplit: { ...MEMBERS, parties: ['owner', 'custodian'] },
    LotMerged: { ...MEMBERS, parties: ['owner', 'custodian'] },
    QuantityBooked: { ...MEMBERS, parties: ['owner', 'custodian'] },
    LotMoved: { ...MEMBERS, parties: ['owner', 'custodian'] },
  },
  async walk(town) {
    const { does, makes, kim, loom } = town;
    const heap = await town.lot(await town.material(), 100, { custodian: loom });
    const part = await makes(kim, `POST /lots/${heap}/splits`, { parts: [kg(10), kg(20)] });
    await does(kim, `POST /lots/${heap}/merges`, { lots: [part] });
    await does(kim, `POST /lots/${heap}/moves`, {
      place: await makes(kim, 'POST /places', { name: 'Bay 2', party: loom }),
    });
    await does(kim, `POST /lots/${heap}/finds`, { quantity: kg(2), reason: 'Behind the press' });
    const taken = await makes(kim, `POST /lots/${heap}/write-offs`, {
      cause: 'taken',
      quantity: kg(5),
      reason: 'The fence was cut',
    });
    await does(kim, `POST /lots/${taken}/recoveries`, { quantity: kg(3) });
    await town.reads(kim, '/thefts');
  },
};
