// A tour of every route and event for splitting, merging and writing off lots.
import { kg } from '../../support/yard.ts';
import type { Tour } from '../../tours/tour.ts';

const ENDS = ['owner', 'custodian'];

export const heaps: Tour = {
  sight: { LotSplit: ENDS, LotMerged: ENDS, QuantityBooked: ENDS, LotMoved: ENDS },
  async walk(yard) {
    const { does, makes, kim, loom } = yard;
    const heap = await yard.lot(await yard.material(), 100, { custodian: loom });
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
    await yard.reads(kim, '/thefts');
  },
};
