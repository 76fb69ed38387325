// A tour of every route and event for taking loads in.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const intake: YardTour = {
  sight: {
    LoadTakenIn: { ...MEMBERS, parties: ['owner', 'custodian'] },
    LoadBrought: MEMBERS,
    TareRecorded: MEMBERS,
    TareRemoved: MEMBERS,
    MatterOpened: MEMBERS,
    MatterResolved: MEMBERS,
  },
  async walk(town) {
    const { kim, lee, community, meridian, place, does, makes, reads } = town;
    const material = await town.material();
    const tare = await makes(kim, 'POST /tares', { name: 'Cart 4', mass: kg(1840) });
    await reads(kim, '/tares');
    const load = { material, quantity: kg(2400), owner: community, custodian: community, provenance: 'Door to door' };
    const lot = await makes(kim, 'POST /intakes', { ...load, place });
    await does(kim, 'POST /intakes', { ...load, tare: kg(1840), into: lot, broughtBy: lee.id });
    await does(kim, 'POST /intakes', { ...load, place, isOpeningStock: true });
    await does(kim, `POST /tares/${tare}/removal`);
    const entry = { kind: 'offer', material, quantity: kg(5000), lot, party: meridian, refusal: 'NotEnoughInLot' };
    const matter = await makes(kim, 'POST /open-matters', entry);
    await reads(lee, '/open-matters');
    await does(lee, `POST /open-matters/${matter}/resolution`, { resolution: 'The lorry brought it back.' });
  },
};
