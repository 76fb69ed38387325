// A tour of the routes for sales to somebody without an account.
import { kg } from '../../support/yard.ts';
import type { Tour } from '../../tours/tour.ts';

export const sales: Tour = {
  sight: {},
  async walk(yard) {
    const { kim, community, place, does, makes, reads } = yard;
    const to = await makes(kim, 'POST /parties', { kind: 'external', name: 'Scrap dealer' });
    const lot = await yard.lot(await yard.material(), 100);
    const passes = 'ownership-and-custody';
    await does(kim, `POST /lots/${lot}/handovers`, { to, passes, quantity: kg(40) });
    const transfer = await makes(kim, `POST /lots/${lot}/offers`, { to, passes });
    await does(kim, `POST /lots/${lot}/offers/${transfer}/collection`);
    await does(kim, `POST /lots/${lot}/handovers`, { to: community, passes, place });
    await reads(kim, `/transfers/${transfer}`);
  },
};
