// A tour of every route and event for counting stock.
import { kg } from '../../support/town-builders.ts';
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const counts: YardTour = {
  sight: {
    PlaceCounted: { ...MEMBERS, persons: ['countedBy'] },
    LotCounted: { ...MEMBERS, parties: ['owner', 'custodian'] },
    CountReopened: { ...MEMBERS, parties: ['owner', 'custodian'] },
    CountedLotReviewed: { ...MEMBERS, parties: ['owner', 'custodian'] },
  },
  async walk(town) {
    const { kim, lee, community, material, lot, makes, does, reads } = town;
    const glass = await material();
    const location = 'Counted shed';
    const place = await makes(kim, 'POST /places', { name: location, party: community });
    const lots = [await lot(glass, 2000, { location }), await lot(glass, 3000, { location })];
    const before = town.in({ minutes: 1 });
    await town.passes({ minutes: 2 });
    const occurredAt = town.in({});
    const count = await makes(kim, 'POST /counts', {
      place,
      occurredAt,
      lots: lots.map((id) => ({ lot: id, quantity: kg(1000) })),
    });
    await does(lee, `POST /counts/${count}/lots/${lots[0]}/confirmation`);
    await does(lee, `POST /counts/${count}/lots/${lots[1]}/dismissal`);
    await does(kim, `POST /lots/${lots[0]}/finds`, {
      quantity: kg(600),
      reason: 'Behind the door.',
      occurredAt: before,
    });
    await does(lee, `POST /counts/${count}/lots/${lots[0]}/confirmation`);
    const again = await makes(kim, 'POST /counts', { place, occurredAt, lots: [{ lot: lots[0], quantity: kg(1100) }] });
    await does(lee, `POST /counts/${again}/lots/${lots[0]}/confirmation`);
    await reads(kim, '/counts');
    await reads(kim, `/counts/${count}`);
  },
};
