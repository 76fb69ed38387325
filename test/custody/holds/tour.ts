// A tour of the routes for holds. Repeating one takes a vote: see test/web/pages/defence/response/response.test.ts.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const holds: YardTour = {
  sight: {
    HoldOrdered: MEMBERS,
    HoldLifted: MEMBERS,
  },
  checkedElsewhere: ['HoldRepeated'],
  async walk(town) {
    const { community, kim, zara, does, makes, reads } = town;
    const site = await makes(kim, 'POST /places', { name: 'Copper shed', party: community });
    const lot = await town.lot(await town.material(), 100, { location: 'Copper shed' });
    const incident = await makes(kim, 'POST /incidents', { site, kind: 'break-in' });
    const hold = await makes(kim, `POST /incidents/${incident}/holds`, { hours: 72 });
    await town.tries(kim, `POST /lots/${lot}/offers`, { to: town.loom, passes: 'custody' });
    await does(kim, `POST /lots/${lot}/moves`, { place: town.place });
    await reads(zara, `/holds/${hold}`);
    await does(zara, `POST /holds/${hold}/lifting`);
    await reads(zara, `/holds?incident=${incident}`);
    await does(kim, `POST /incidents/${incident}/closure`, { cause: 'A cut padlock.' });
  },
};
