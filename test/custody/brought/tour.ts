// A tour of the routes and events for who brought a load.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';
import { brl, correct, OWN, sell } from '../trade/selling.ts';

export const brought: YardTour = {
  sight: { BringerCorrected: MEMBERS },
  async walk(town) {
    const { kim, lee, mara, community, meridian, place, does, makes, reads } = town;
    const load = {
      material: await town.material(),
      quantity: kg(21),
      owner: community,
      custodian: community,
      place,
      broughtBy: mara.id,
    };
    const heap = await makes(kim, 'POST /intakes', load);
    const lot = await makes(kim, 'POST /intakes', { ...load, into: heap });
    await does(kim, 'POST /intakes', { ...load, owner: meridian });
    await does(kim, `POST /lots/${lot}/corrections`, { quantity: kg(12) });
    await does(kim, `PUT /lots/${lot}/source`, { provenance: 'The quay' });
    for (const body of [{ member: lee.id }, {}, { member: mara.id }]) await does(kim, `PUT /lots/${lot}/bringer`, body);
    const dealer = await town.party('external', 'Alder Metals');
    const sold = await makes(kim, 'POST /intakes', load);
    const sale = await sell(town, dealer, { lot: sold, price: brl('42', 'line') });
    await does(kim, `POST /lots/${sold}/handovers`, { to: community, passes: OWN, place, quantity: kg(1) });
    await correct(town, sale, { lot: sold, price: brl('40', 'line') });
    for (const path of ['/brought', '/brought/loads']) await reads(mara, path);
  },
};
