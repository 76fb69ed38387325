// A tour of the routes for places. The tour of heaps moves lots between them.
import { MEMBERS } from '../../tours/sight.ts';
import type { YardTour } from '../../tours/tour.ts';

export const movements: YardTour = {
  sight: { PlaceRegistered: { ...MEMBERS, parties: ['party'] } },
  async walk({ does, reads, rana, meridian }) {
    await does(rana, 'POST /places', { name: 'Depot', party: meridian });
    await reads(rana, '/places');
  },
};
