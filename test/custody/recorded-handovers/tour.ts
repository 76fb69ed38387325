// A tour of the routes that record a handover for somebody without an account.
import { kg } from '../../support/town-builders.ts';
import type { YardTour } from '../../tours/tour.ts';

export const recordedHandovers: YardTour = {
  sight: {},
  async walk(town) {
    const { kim, community, place, does, makes, reads } = town;
    const to = await makes(kim, 'POST /parties', { kind: 'external', name: 'Scrap dealer' });
    const lot = await town.lot(await town.material(), 100);
    const passes = 'ownership-and-custody';
    await does(kim, `POST /lots/${lot}/handovers`, { to, passes, quantity: kg(40) });
    const transfer = await makes(kim, `POST /lots/${lot}/offers`, { to, passes });
    await does(kim, `POST /lots/${lot}/offers/${transfer}/collection`);
    await does(kim, `POST /lots/${lot}/handovers`, { to: community, passes, place });
    await reads(kim, `/transfers/${transfer}`);
  },
};
