// A tour of what happens to the lots of somebody who leaves, and comes back.
import { expect } from '@jest/globals';
import { MEMBERS } from '../../tours/sight.ts';
import type { CastTour } from '../../tours/tour.ts';

export const trust: CastTour = {
  sight: {
    CustodyEntrusted: { ...MEMBERS, parties: ['owner'], persons: ['person'] },
    CustodyReturned: { ...MEMBERS, parties: ['owner'], persons: ['person'] },
    TrustSettled: { ...MEMBERS, parties: ['owner', 'custodian'], persons: ['person'] },
    OwnershipGivenUp: { ...MEMBERS, parties: ['custodian'], persons: ['person'] },
    HoldingsListed: { ...MEMBERS, persons: ['person'] },
  },

  async walk(town) {
    const { zara, carla, works, carts, lot, does, refuses } = town;
    await town.addsMaterial('reeds');
    const tilda = await town.member('Tilda');
    await lot('reeds', works, tilda.id);
    await town.offer(carla, await lot('reeds', works, carts), tilda.id);
    const kept = await town.ownLot('reeds', tilda);
    const lent = await lot('reeds', tilda.id, carts);

    await does(tilda, 'POST /membership/resignation');
    expect(await town.reads(zara, `/lots/${kept}`)).toMatchObject({ inTrustFor: tilda.id });
    await refuses('NotYourLot', zara, `POST /lots/${kept}/relinquishment`);
    for (const own of [kept, lent]) await does(tilda, `POST /lots/${own}/relinquishment`);
    await town.passes({});

    await does(tilda, 'POST /membership/application');
    await does(zara, `POST /members/${tilda.id}/admission`, {});
    await town.passes({});
    await does(tilda, 'POST /membership/resignation');
    await town.watches('tilda', tilda);
  },
};
