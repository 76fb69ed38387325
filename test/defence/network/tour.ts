// A tour of every route and event for the network of places.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const network: YardTour = {
  sight: { GateMarked: MEMBERS },
  async walk(town) {
    const { kim, mara, community, does, makes, reads } = town;
    const gate = await makes(kim, 'POST /places', { name: 'River gate', party: community });
    await does(kim, `PUT /places/${gate}/gate`, { gate: true });
    const lot = await town.lot(await town.material('Slate'), 5);
    await does(kim, `POST /lots/${lot}/moves`, { place: gate });
    await reads(mara, '/network');
    await reads(mara, `/network/gate?label=${lot}`);
  },
};
