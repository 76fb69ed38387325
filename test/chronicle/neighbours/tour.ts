// A tour of every route for neighbours. The events are public, which test/web/pages/chronicle/neighbours/neighbours.test.ts checks.
import { openOtherTown } from './other-town.ts';
import type { YardTour } from '../../tours/tour.ts';

export const neighbours: YardTour = {
  sight: {},
  checkedElsewhere: [
    'NeighbourAdded',
    'NeighbourRemoved',
    'NeighbourNewsRead',
    'NeighbourWitnessed',
    'NeighbourHistoryChanged',
    'NeighbourMissed',
    'NeighbourReachedAgain',
  ],
  async walk(town) {
    const { zara, does, reads } = town;
    const at = town.in({});
    const other = await openOtherTown({
      rules: [{ id: 'copper-stays', title: 'Copper stays', at }],
      rallies: [{ title: 'Hold the gate', place: 'North Gate', until: at }],
    });
    const { body } = await does(zara, 'POST /neighbours', { address: other.url });
    const path = `/neighbours/${body['neighbour'] as string}`;
    for (const read of ['/bulletin', '/neighbours', path]) await reads(zara, read);
    await does(zara, `DELETE ${path}`);
    await other.close();
  },
};
